<!-- SPDX-License-Identifier: Apache-2.0 -->
<pacemaker-result api-version="2.38" request="crm_mon -1 --inactive --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="node1" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Fri Jan  1 03:56:39 2027" origin="node1"/>
    <last_change time="Fri Jan  1 03:56:14 2027" user="root" client="root" origin="node2"/>
    <nodes_configured number="3"/>
    <resources_configured number="5" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node1" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="2" type="member"/>
    <node name="node2" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="2" type="member"/>
    <node name="node3" id="3" online="false" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="true" health="green" shutdown="false" expected_up="true" is_dc="false" resources_running="1" type="member"/>
  </nodes>
  <resources>
    <resource id="fencing" resource_agent="stonith:fence_sandbox" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node1" id="1" cached="true"/>
    </resource>
    <clone id="ovndb-clone" multi_state="true" unique="false" maintenance="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="ovndb" resource_agent="ocf:ovnha:ovndb-servers" role="Promoted" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node2" id="2" cached="true"/>
      </resource>
      <resource id="ovndb" resource_agent="ocf:ovnha:ovndb-servers" role="Unpromoted" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node3" id="3" cached="false"/>
      </resource>
      <resource id="ovndb" resource_agent="ocf:ovnha:ovndb-servers" role="Unpromoted" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1" id="1" cached="true"/>
      </resource>
    </clone>
    <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node2" id="2" cached="true"/>
    </resource>
  </resources>
  <node_attributes>
    <node name="node1">
      <attribute name="master-ovndb" value="50"/>
      <attribute name="ovnha-ovndb-not-served" value="none"/>
    </node>
    <node name="node2">
      <attribute name="master-ovndb" value="100"/>
      <attribute name="ovnha-ovndb-not-served" value="none"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node2">
      <resource_history id="ovndb" orphan="false" migration-threshold="1000000">
        <operation_history call="20" task="promote" rc="0" rc_text="OK" last-rc-change="Fri Jan  1 03:56:07 2027" exec-time="312ms" queue-time="0ms"/>
        <operation_history call="22" task="monitor" rc="8" rc_text="Promoted" interval="2000ms" last-rc-change="Fri Jan  1 03:56:08 2027" exec-time="103ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="1000000">
        <operation_history call="23" task="start" rc="0" rc_text="OK" last-rc-change="Fri Jan  1 03:56:08 2027" exec-time="445ms" queue-time="0ms"/>
        <operation_history call="24" task="monitor" rc="0" rc_text="OK" interval="10000ms" last-rc-change="Fri Jan  1 03:56:08 2027" exec-time="181ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node1">
      <resource_history id="fencing" orphan="false" migration-threshold="1000000">
        <operation_history call="6" task="start" rc="0" rc_text="OK" last-rc-change="Fri Jan  1 03:55:59 2027" exec-time="103ms" queue-time="0ms"/>
        <operation_history call="7" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Fri Jan  1 03:55:59 2027" exec-time="88ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="ovndb" orphan="false" migration-threshold="1000000">
        <operation_history call="17" task="start" rc="0" rc_text="OK" last-rc-change="Fri Jan  1 03:56:04 2027" exec-time="2447ms" queue-time="0ms"/>
        <operation_history call="19" task="monitor" rc="0" rc_text="OK" interval="3000ms" last-rc-change="Fri Jan  1 03:56:07 2027" exec-time="554ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <fence_history>
    <fence_event action="reboot" target="node3" client="pacemaker-controld.121" origin="node1" status="failed" delegate="node1" completed="2027-01-01 03:56:37.846890Z"/>
    <fence_event action="reboot" target="node3" client="pacemaker-controld.121" origin="node1" status="failed" delegate="node1" completed="2027-01-01 03:56:35.618890Z"/>
    <fence_event action="reboot" target="node3" client="pacemaker-controld.121" origin="node1" status="failed" delegate="node1" completed="2027-01-01 03:56:33.306890Z"/>
    <fence_event action="reboot" target="node3" client="pacemaker-controld.121" origin="node1" status="failed" delegate="node1" completed="2027-01-01 03:56:31.110890Z"/>
    <fence_event action="reboot" target="node3" client="pacemaker-controld.121" origin="node1" status="failed" delegate="node1" completed="2027-01-01 03:56:28.902890Z"/>
    <fence_event action="reboot" target="node3" client="pacemaker-controld.121" origin="node1" status="failed" delegate="node1" completed="2027-01-01 03:56:26.726890Z"/>
    <fence_event action="reboot" target="node3" client="pacemaker-controld.121" origin="node1" status="failed" delegate="node1" completed="2027-01-01 03:56:24.570890Z"/>
    <fence_event action="reboot" target="node3" client="pacemaker-controld.121" origin="node1" status="failed" delegate="node1" completed="2027-01-01 03:56:22.426890Z"/>
    <fence_event action="reboot" target="node3" client="pacemaker-controld.121" origin="node1" status="failed" delegate="node1" completed="2027-01-01 03:56:20.306890Z"/>
    <fence_event action="reboot" target="node3" client="pacemaker-controld.121" origin="node1" status="failed" delegate="node1" completed="2027-01-01 03:56:18.202890Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
