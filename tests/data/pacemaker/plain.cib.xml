<!-- SPDX-License-Identifier: Apache-2.0 -->
<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.8" epoch="10" num_updates="0" admin_epoch="0" cib-last-written="Sat Nov 21 16:48:35 2026" update-origin="node3" update-client="ovnha" update-user="root" have-quorum="1" dc-uuid="2">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-dc-deadtime" name="dc-deadtime" value="2s"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="capture-31114"/>
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/>
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
      </cluster_property_set>
      <cluster_property_set id="ovnha-ovndb">
        <nvpair id="ovnha-ovndb-record" name="ovnha-ovndb-record" value="{&quot;active&quot;:&quot;node3&quot;,&quot;attempt&quot;:&quot;&quot;,&quot;attempt-counter&quot;:0,&quot;attempt-node&quot;:&quot;&quot;,&quot;counter&quot;:1,&quot;format&quot;:1,&quot;generation&quot;:&quot;cb837637-0a9f-40f4-8520-4a7759c77fe8&quot;,&quot;in-sync&quot;:{&quot;node1&quot;:&quot;e207f4d5-5576-4fbf-b479-0a71ed675df3&quot;,&quot;node2&quot;:&quot;512a3db1-f6f3-4acf-a458-69d83dab55e7&quot;,&quot;node3&quot;:&quot;&quot;},&quot;leaving&quot;:{},&quot;revision&quot;:2}"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
      <node id="3" uname="node3"/>
    </nodes>
    <resources>
      <clone id="ovndb-clone">
        <primitive id="ovndb" class="ocf" type="ovndb-servers" provider="ovnha">
          <instance_attributes id="ovndb-instance_attributes">
            <nvpair id="ovndb-instance_attributes-manage_northd" name="manage_northd" value="yes"/>
            <nvpair id="ovndb-instance_attributes-master_ip" name="master_ip" value="10.77.0.100"/>
            <nvpair id="ovndb-instance_attributes-synchronous" name="synchronous" value="none"/>
          </instance_attributes>
          <operations>
            <op name="demote" interval="0s" timeout="50s" id="ovndb-demote-interval-0s"/>
            <op name="monitor" interval="2s" timeout="60s" role="Promoted" id="ovndb-monitor-interval-2s"/>
            <op name="monitor" interval="3s" timeout="60s" role="Unpromoted" id="ovndb-monitor-interval-3s"/>
            <op name="notify" interval="0s" timeout="20s" id="ovndb-notify-interval-0s"/>
            <op name="promote" interval="0s" timeout="50s" id="ovndb-promote-interval-0s"/>
            <op name="reload-agent" interval="0s" timeout="20s" id="ovndb-reload-agent-interval-0s"/>
            <op name="start" interval="0s" timeout="60s" id="ovndb-start-interval-0s"/>
            <op name="stop" interval="0s" timeout="60s" id="ovndb-stop-interval-0s"/>
          </operations>
        </primitive>
        <meta_attributes id="ovndb-clone-meta_attributes">
          <nvpair id="ovndb-clone-meta_attributes-notify" name="notify" value="true"/>
          <nvpair id="ovndb-clone-meta_attributes-promotable" name="promotable" value="true"/>
        </meta_attributes>
      </clone>
      <primitive id="vip" class="ocf" type="IPaddr2" provider="heartbeat">
        <instance_attributes id="vip-instance_attributes">
          <nvpair id="vip-instance_attributes-cidr_netmask" name="cidr_netmask" value="24"/>
          <nvpair id="vip-instance_attributes-ip" name="ip" value="10.77.0.100"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="5s" id="vip-monitor-interval-5s"/>
          <op name="start" interval="0s" timeout="20s" id="vip-start-interval-0s"/>
          <op name="stop" interval="0s" timeout="20s" id="vip-stop-interval-0s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation rsc="vip" with-rsc="ovndb-clone" score="INFINITY" rsc-role="Started" with-rsc-role="Promoted" id="colocation-vip-ovndb-clone-INFINITY"/>
      <rsc_order first="ovndb-clone" then="vip" first-action="promote" then-action="start" id="order-ovndb-clone-vip-mandatory"/>
    </constraints>
  </configuration>
</cib>
