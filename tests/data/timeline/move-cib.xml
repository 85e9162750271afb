<!-- SPDX-License-Identifier: Apache-2.0 -->
<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.8" epoch="22" num_updates="0" admin_epoch="0" cib-last-written="Sat Nov 21 16:54:03 2026" update-origin="node1" update-client="crm_resource" update-user="root" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config/>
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
            <nvpair id="ovndb-instance_attributes-on_crash" name="on_crash" value="move"/>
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
  <status>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
      
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="ovndb" type="ovndb-servers" class="ocf" provider="ovnha">
            <lrm_rsc_op id="ovndb_last_0" operation_key="ovndb_promote_0" operation="promote" crm_feature_set="3.16.1" exit-reason="" on_node="node2" call-id="40" rc-code="0" op-status="0" interval="0" last-rc-change="1795280041" exec-time="151" queue-time="0"/>
            <lrm_rsc_op id="ovndb_last_failure_0" operation_key="ovndb_monitor_3000" operation="monitor" crm_feature_set="3.16.1" exit-reason="nb is dead (its pidfile was left behind), sb backup" on_node="node2" call-id="29" rc-code="1" op-status="0" interval="3000" last-rc-change="1795280034" exec-time="19" queue-time="0"/>
            <lrm_rsc_op id="ovndb_monitor_2000" operation_key="ovndb_monitor_2000" operation="monitor" crm_feature_set="3.16.1" exit-reason="" on_node="node2" call-id="42" rc-code="8" op-status="0" interval="2000" last-rc-change="1795280041" exec-time="130" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="vip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_start_0" operation="start" crm_feature_set="3.16.1" exit-reason="" on_node="node2" call-id="43" rc-code="0" op-status="0" interval="0" last-rc-change="1795280041" exec-time="335" queue-time="0"/>
            <lrm_rsc_op id="vip_monitor_5000" operation_key="vip_monitor_5000" operation="monitor" crm_feature_set="3.16.1" exit-reason="" on_node="node2" call-id="44" rc-code="0" op-status="0" interval="5000" last-rc-change="1795280041" exec-time="40" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="ovndb" type="ovndb-servers" class="ocf" provider="ovnha">
            <lrm_rsc_op id="ovndb_last_0" operation_key="ovndb_demote_0" operation="demote" crm_feature_set="3.16.1" exit-reason="" on_node="node1" call-id="33" rc-code="0" op-status="0" interval="0" last-rc-change="1795280041" exec-time="49" queue-time="0"/>
            <lrm_rsc_op id="ovndb_monitor_3000" operation_key="ovndb_monitor_3000" operation="monitor" crm_feature_set="3.16.1" exit-reason="" on_node="node1" call-id="37" rc-code="0" op-status="0" interval="3000" last-rc-change="1795280041" exec-time="15" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="vip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_stop_0" operation="stop" crm_feature_set="3.16.1" exit-reason="" on_node="node1" call-id="31" rc-code="0" op-status="0" interval="0" last-rc-change="1795280040" exec-time="127" queue-time="0"/>
            <lrm_rsc_op id="vip_monitor_5000" operation_key="vip_monitor_5000" operation="monitor" crm_feature_set="3.16.1" exit-reason="" on_node="node1" call-id="24" rc-code="0" op-status="0" interval="5000" last-rc-change="1795280034" exec-time="142" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="3" uname="node3" in_ccm="true" crmd="online" join="member" expected="member">
      
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="ovndb" type="ovndb-servers" class="ocf" provider="ovnha">
            <lrm_rsc_op id="ovndb_last_0" operation_key="ovndb_start_0" operation="start" crm_feature_set="3.16.1" exit-reason="" on_node="node3" call-id="11" rc-code="0" op-status="0" interval="0" last-rc-change="1795280026" exec-time="1094" queue-time="5"/>
            <lrm_rsc_op id="ovndb_monitor_3000" operation_key="ovndb_monitor_3000" operation="monitor" crm_feature_set="3.16.1" exit-reason="" on_node="node3" call-id="13" rc-code="0" op-status="0" interval="3000" last-rc-change="1795280027" exec-time="115" queue-time="0"/>
          </lrm_resource>
          <lrm_resource id="vip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_monitor_0" operation="monitor" crm_feature_set="3.16.1" exit-reason="" on_node="node3" call-id="10" rc-code="7" op-status="0" interval="0" last-rc-change="1795280026" exec-time="283" queue-time="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
