<?xml version="1.0" encoding="utf-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<service>
  <short>ovnha-ic-replication</short>
  <description>Replication of OVN's interconnection databases between the nodes of an ovnha cluster. Allow it only from the other nodes, because these ports give read access to all data.</description>
  <port protocol="tcp" port="6647-6648"/>
</service>
