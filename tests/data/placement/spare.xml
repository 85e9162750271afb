<!-- SPDX-License-Identifier: Apache-2.0 -->
<pacemaker-result api-version="2.25" request="crm_simulate --show-scores --output-as=xml --xml-file cib.xml">
  <cluster_status>
    <nodes>
      <node name="node1" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="&lt;3.15.1" shutdown="false" expected_up="true" is_dc="true" resources_running="1" type="member"/>
      <node name="node2" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="&lt;3.15.1" shutdown="false" expected_up="true" is_dc="false" resources_running="0" type="member"/>
      <node name="node3" id="3" online="true" standby="true" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="&lt;3.15.1" shutdown="false" expected_up="true" is_dc="false" resources_running="0" type="member"/>
      <node name="node4" id="4" online="false" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" shutdown="false" expected_up="false" is_dc="false" resources_running="0" type="member"/>
      <node name="node5" id="5" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="&lt;3.15.1" shutdown="false" expected_up="true" is_dc="false" resources_running="0" type="member"/>
    </nodes>
    <resources>
      <clone id="ovndb-clone" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
        <resource id="ovndb" resource_agent="ocf:ovnha:ovndb-servers" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
          <node name="node1" id="1" cached="true"/>
        </resource>
        <resource id="ovndb" resource_agent="ocf:ovnha:ovndb-servers" role="Stopped" active="false" orphaned="true" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
      </clone>
    </resources>
  </cluster_status>
  <allocations>
    <node_weight function="pcmk__clone_allocate" node="node1" score="0" id="ovndb-clone"/>
    <node_weight function="pcmk__clone_allocate" node="node2" score="0" id="ovndb-clone"/>
    <node_weight function="pcmk__clone_allocate" node="node3" score="0" id="ovndb-clone"/>
    <node_weight function="pcmk__clone_allocate" node="node4" score="0" id="ovndb-clone"/>
    <node_weight function="pcmk__clone_allocate" node="node5" score="-INFINITY" id="ovndb-clone"/>
    <node_weight function="pcmk__clone_allocate" node="node1" score="1" id="ovndb:0"/>
    <node_weight function="pcmk__clone_allocate" node="node2" score="0" id="ovndb:0"/>
    <node_weight function="pcmk__clone_allocate" node="node3" score="0" id="ovndb:0"/>
    <node_weight function="pcmk__clone_allocate" node="node4" score="0" id="ovndb:0"/>
    <node_weight function="pcmk__clone_allocate" node="node5" score="-INFINITY" id="ovndb:0"/>
    <node_weight function="pcmk__primitive_assign" node="node1" score="1" id="ovndb:0"/>
    <node_weight function="pcmk__primitive_assign" node="node2" score="0" id="ovndb:0"/>
    <node_weight function="pcmk__primitive_assign" node="node3" score="-INFINITY" id="ovndb:0"/>
    <node_weight function="pcmk__primitive_assign" node="node4" score="-INFINITY" id="ovndb:0"/>
    <node_weight function="pcmk__primitive_assign" node="node5" score="-INFINITY" id="ovndb:0"/>
    <promotion_score id="ovndb:1" score="0"/>
    <promotion_score id="ovndb:0" score="-1" node="node1"/>
  </allocations>
  <actions>
    <rsc_action action="restart" resource="ovndb:0" role="Unpromoted" source="node1" reason="resource definition change"/>
  </actions>
  <status code="0" message="OK"/>
</pacemaker-result>
