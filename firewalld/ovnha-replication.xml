<?xml version="1.0" encoding="utf-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<service>
  <short>ovnha-replication</short>
  <description>Replication of OVN's Northbound and Southbound databases between the nodes of an ovnha cluster. Allow it only from the other nodes, because these ports give read access to all data.</description>
  <port protocol="tcp" port="6643-6644"/>
</service>
