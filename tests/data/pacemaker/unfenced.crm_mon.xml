<!-- SPDX-License-Identifier: Apache-2.0 -->
<pacemaker-result api-version="2.25" request="crm_mon -1 --inactive --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2027-01-01 03:50:46Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node2" id="2" with_quorum="true" mixed_version="false"/>
    <last_update time="Fri Jan  1 03:50:47 2027"/>
    <last_change time="Fri Jan  1 03:49:08 2027" user="root" client="ovnha" origin="node3"/>
    <nodes_configured number="3"/>
    <resources_configured number="5" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node1" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="1" type="member"/>
    <node name="node2" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="1" type="member"/>
    <node name="node3" id="3" online="false" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="true" health="green" shutdown="false" expected_up="true" is_dc="false" resources_running="2" type="member"/>
  </nodes>
  <resources>
    <resource id="fencing" resource_agent="stonith:fence_sandbox" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    <clone id="ovndb-clone" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="ovndb" resource_agent="ocf:ovnha:ovndb-servers" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node2" id="2" cached="true"/>
      </resource>
      <resource id="ovndb" resource_agent="ocf:ovnha:ovndb-servers" role="Promoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node3" id="3" cached="false"/>
      </resource>
      <resource id="ovndb" resource_agent="ocf:ovnha:ovndb-servers" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node1" id="1" cached="true"/>
      </resource>
    </clone>
    <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node3" id="3" cached="false"/>
    </resource>
  </resources>
  <node_attributes>
    <node name="node1">
      <attribute name="master-ovndb" value="60"/>
      <attribute name="ovnha-ovndb-awaits" value="none"/>
      <attribute name="ovnha-ovndb-disk-trouble" value="none"/>
      <attribute name="ovnha-ovndb-in-sync" value="none"/>
      <attribute name="ovnha-ovndb-not-served" value="none"/>
      <attribute name="ovnha-ovndb-set-aside" value="0"/>
    </node>
    <node name="node2">
      <attribute name="master-ovndb" value="-INFINITY"/>
      <attribute name="ovnha-ovndb-awaits" value="none"/>
      <attribute name="ovnha-ovndb-disk-trouble" value="none"/>
      <attribute name="ovnha-ovndb-in-sync" value="none"/>
      <attribute name="ovnha-ovndb-not-served" value="none"/>
      <attribute name="ovnha-ovndb-set-aside" value="0"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node2">
      <resource_history id="fencing" orphan="false" migration-threshold="1000000" fail-count="1000000" last-failure="Fri Jan  1 03:50:41 2027">
        <operation_history call="38" task="start" rc="1" rc_text="error" last-rc-change="Fri Jan  1 03:50:39 2027" exec-time="2057ms" queue-time="0ms"/>
        <operation_history call="39" task="stop" rc="0" rc_text="ok" last-rc-change="Fri Jan  1 03:50:41 2027" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="ovndb" orphan="false" migration-threshold="1000000">
        <operation_history call="29" task="demote" rc="0" rc_text="ok" last-rc-change="Fri Jan  1 03:49:06 2027" exec-time="195ms" queue-time="0ms"/>
        <operation_history call="33" task="monitor" rc="0" rc_text="ok" interval="3000ms" last-rc-change="Fri Jan  1 03:49:07 2027" exec-time="59ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="1000000">
        <operation_history call="24" task="monitor" rc="0" rc_text="ok" interval="10000ms" last-rc-change="Fri Jan  1 03:48:41 2027" exec-time="138ms" queue-time="0ms"/>
        <operation_history call="27" task="stop" rc="0" rc_text="ok" last-rc-change="Fri Jan  1 03:49:06 2027" exec-time="104ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node1">
      <resource_history id="fencing" orphan="false" migration-threshold="1000000" fail-count="1000000" last-failure="Fri Jan  1 03:50:39 2027">
        <operation_history call="7" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Fri Jan  1 03:48:35 2027" exec-time="72ms" queue-time="0ms"/>
        <operation_history call="32" task="start" rc="1" rc_text="error" last-rc-change="Fri Jan  1 03:50:37 2027" exec-time="2050ms" queue-time="0ms"/>
        <operation_history call="33" task="stop" rc="0" rc_text="ok" last-rc-change="Fri Jan  1 03:50:39 2027" exec-time="2ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="ovndb" orphan="false" migration-threshold="1000000">
        <operation_history call="17" task="start" rc="0" rc_text="ok" last-rc-change="Fri Jan  1 03:48:39 2027" exec-time="853ms" queue-time="1ms"/>
      </resource_history>
    </node>
  </node_history>
  <failures>
    <failure op_key="fencing_start_0" node="node2" exitstatus="error" exitreason="" exitcode="1" call="38" status="complete" last-rc-change="2027-01-01 03:50:39Z" queued="0" exec="2057" interval="0" task="start"/>
    <failure op_key="fencing_start_0" node="node1" exitstatus="error" exitreason="" exitcode="1" call="32" status="complete" last-rc-change="2027-01-01 03:50:37Z" queued="0" exec="2050" interval="0" task="start"/>
  </failures>
  <fence_history>
    <fence_event action="reboot" target="node3" client="pacemaker-controld.123" origin="node2" status="failed" delegate="node2" completed="2027-01-01 03:50:47Z"/>
    <fence_event action="reboot" target="node3" client="pacemaker-controld.123" origin="node2" status="failed" delegate="node2" completed="2027-01-01 03:50:45Z"/>
    <fence_event action="reboot" target="node3" client="pacemaker-controld.123" origin="node2" status="failed" delegate="node2" completed="2027-01-01 03:50:43Z"/>
    <fence_event action="reboot" target="node3" client="pacemaker-controld.123" origin="node2" status="failed" delegate="node2" completed="2027-01-01 03:50:41Z"/>
    <fence_event action="reboot" target="node3" client="pacemaker-controld.123" origin="node2" status="failed" delegate="node2" completed="2027-01-01 03:50:39Z"/>
    <fence_event action="reboot" target="node3" client="pacemaker-controld.123" origin="node2" status="failed" delegate="node2" completed="2027-01-01 03:50:37Z"/>
    <fence_event action="reboot" target="node3" client="pacemaker-controld.123" origin="node2" status="failed" delegate="node2" completed="2027-01-01 03:50:34Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
