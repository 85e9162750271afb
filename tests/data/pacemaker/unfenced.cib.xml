<!-- SPDX-License-Identifier: Apache-2.0 -->
<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="12" num_updates="36" admin_epoch="0" cib-last-written="Fri Jan  1 03:49:08 2027" update-origin="node3" update-client="ovnha" update-user="root" have-quorum="1" dc-uuid="2">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-dc-deadtime" name="dc-deadtime" value="2s"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="sandbox"/>
        <nvpair id="cib-bootstrap-options-load-threshold" name="load-threshold" value="10000%"/>
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/>
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
      </cluster_property_set>
      <cluster_property_set id="ovnha-ovndb">
        <nvpair id="ovnha-ovndb-record" name="ovnha-ovndb-record" value="{&quot;active&quot;:&quot;node3&quot;,&quot;attempt&quot;:&quot;&quot;,&quot;attempt-counter&quot;:0,&quot;attempt-node&quot;:&quot;&quot;,&quot;counter&quot;:2,&quot;format&quot;:2,&quot;generation&quot;:&quot;65416654-a88a-4e87-baaf-2864dd27a8b0&quot;,&quot;in-sync&quot;:{&quot;node1&quot;:&quot;9accb671-be53-4561-afe6-2bf3cab6d26e&quot;,&quot;node2&quot;:&quot;63c4f909-2f34-4462-bdc6-0aa32a4955a4&quot;,&quot;node3&quot;:&quot;&quot;},&quot;leaving&quot;:{},&quot;members&quot;:{&quot;node1&quot;:&quot;dfcd62e8c174455d&quot;,&quot;node2&quot;:&quot;f6472bf455228f9e&quot;,&quot;node3&quot;:&quot;f69b50688acd9dba&quot;},&quot;members-before&quot;:{},&quot;revision&quot;:2}"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
      <node id="3" uname="node3"/>
    </nodes>
    <resources>
      <primitive id="fencing" class="stonith" type="fence_sandbox">
        <instance_attributes id="fencing-parameters">
          <nvpair id="fencing-hosts" name="pcmk_host_list" value="node1 node2 node3"/>
          <nvpair id="fencing-check" name="pcmk_host_check" value="static-list"/>
        </instance_attributes>
        <operations>
          <op id="fencing-monitor" name="monitor" interval="60s" timeout="20s"/>
        </operations>
      </primitive>
      <clone id="ovndb-clone">
        <primitive id="ovndb" class="ocf" type="ovndb-servers" provider="ovnha">
          <instance_attributes id="ovndb-instance_attributes">
            <nvpair id="ovndb-instance_attributes-manage_northd" name="manage_northd" value="no"/>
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
      <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="vip-parameters">
          <nvpair id="vip-ip" name="ip" value="10.77.0.100"/>
          <nvpair id="vip-prefix" name="cidr_netmask" value="24"/>
        </instance_attributes>
        <operations>
          <op id="vip-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="vip-with-ovndb" rsc="vip" with-rsc="ovndb-clone" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_order id="vip-order" first="ovndb-clone" first-action="promote" then="vip" then-action="start"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" crm-debug-origin="do_update_resource" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="fencing" type="fence_sandbox" class="stonith">
            <lrm_rsc_op id="fencing_last_0" operation_key="fencing_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="2:34:0:a05a304b-1068-42db-901a-3dff85ee868d" transition-magic="0:0;2:34:0:a05a304b-1068-42db-901a-3dff85ee868d" exit-reason="" on_node="node2" call-id="39" rc-code="0" op-status="0" interval="0" last-rc-change="1798775441" exec-time="0" queue-time="0" op-digest="458dafbf93099912a91ac9a0234cd38f"/>
            <lrm_rsc_op id="fencing_last_failure_0" operation_key="fencing_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="4:32:0:a05a304b-1068-42db-901a-3dff85ee868d" transition-magic="0:1;4:32:0:a05a304b-1068-42db-901a-3dff85ee868d" exit-reason="" on_node="node2" call-id="38" rc-code="1" op-status="0" interval="0" last-rc-change="1798775439" exec-time="2057" queue-time="0" op-digest="458dafbf93099912a91ac9a0234cd38f"/>
          </lrm_resource>
          <lrm_resource id="ovndb" type="ovndb-servers" class="ocf" provider="ovnha">
            <lrm_rsc_op id="ovndb_last_0" operation_key="ovndb_demote_0" operation="demote" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:9:0:a05a304b-1068-42db-901a-3dff85ee868d" transition-magic="0:0;9:9:0:a05a304b-1068-42db-901a-3dff85ee868d" exit-reason="" on_node="node2" call-id="29" rc-code="0" op-status="0" interval="0" last-rc-change="1798775346" exec-time="195" queue-time="0" op-digest="27ee23d6b815b916b15bcd80d4884f36" op-force-restart="  ssl_ciphersuites ssl_ciphers ssl_protocols ovn_user server_args ovn_logdir ovn_dbdir ovn_rundir synchronous guard ovn_ic_sb_db_cacert ovn_ic_sb_db_cert ovn_ic_sb_db_privkey ic_sb_master_protocol ovn_ic_nb_db_cacert ovn_ic_nb_db_cert ovn_ic_nb_db_privkey ic_nb_master_protocol ovn_sb_db_cacert ovn_sb_db_cert ovn_sb_db_privkey sb_master_protocol ovn_nb_db_cacert ovn_nb_db_cert ovn_nb_db_privkey nb_master_protocol databases  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="ovndb_monitor_3000" operation_key="ovndb_monitor_3000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:10:0:a05a304b-1068-42db-901a-3dff85ee868d" transition-magic="0:0;7:10:0:a05a304b-1068-42db-901a-3dff85ee868d" exit-reason="" on_node="node2" call-id="33" rc-code="0" op-status="0" interval="3000" last-rc-change="1798775347" exec-time="59" queue-time="0" op-digest="fb7844251510df7da84bfc8524998ffe"/>
          </lrm_resource>
          <lrm_resource id="vip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="42:9:0:a05a304b-1068-42db-901a-3dff85ee868d" transition-magic="0:0;42:9:0:a05a304b-1068-42db-901a-3dff85ee868d" exit-reason="" on_node="node2" call-id="27" rc-code="0" op-status="0" interval="0" last-rc-change="1798775346" exec-time="104" queue-time="0" op-digest="a59c6e79e2426dd00cc16aa902157f52"/>
            <lrm_rsc_op id="vip_monitor_10000" operation_key="vip_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="40:4:0:a05a304b-1068-42db-901a-3dff85ee868d" transition-magic="0:0;40:4:0:a05a304b-1068-42db-901a-3dff85ee868d" exit-reason="" on_node="node2" call-id="24" rc-code="0" op-status="0" interval="10000" last-rc-change="1798775321" exec-time="138" queue-time="0" op-digest="af2d0e5ff96bd14ba894221bea289eae"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-.feature-set" name="#feature-set" value="3.16.1"/>
          <nvpair id="status-2-master-ovndb" name="master-ovndb" value="-INFINITY"/>
          <nvpair id="status-2-ovnha-ovndb-not-served" name="ovnha-ovndb-not-served" value="none"/>
          <nvpair id="status-2-ovnha-ovndb-in-sync" name="ovnha-ovndb-in-sync" value="none"/>
          <nvpair id="status-2-ovnha-ovndb-awaits" name="ovnha-ovndb-awaits" value="none"/>
          <nvpair id="status-2-ovnha-ovndb-set-aside" name="ovnha-ovndb-set-aside" value="0"/>
          <nvpair id="status-2-ovnha-ovndb-disk-trouble" name="ovnha-ovndb-disk-trouble" value="none"/>
          <nvpair id="status-2-last-failure-fencing.start_0" name="last-failure-fencing#start_0" value="1798775441"/>
          <nvpair id="status-2-fail-count-fencing.start_0" name="fail-count-fencing#start_0" value="INFINITY"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="3" uname="node3" in_ccm="false" crmd="offline" crm-debug-origin="post_cache_update" join="member" expected="member">
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="fencing" type="fence_sandbox" class="stonith">
            <lrm_rsc_op id="fencing_last_0" operation_key="fencing_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="3:0:7:a05a304b-1068-42db-901a-3dff85ee868d" transition-magic="0:7;3:0:7:a05a304b-1068-42db-901a-3dff85ee868d" exit-reason="" on_node="node3" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1798775314" exec-time="6" queue-time="0" op-digest="458dafbf93099912a91ac9a0234cd38f"/>
          </lrm_resource>
          <lrm_resource id="ovndb" type="ovndb-servers" class="ocf" provider="ovnha">
            <lrm_rsc_op id="ovndb_last_0" operation_key="ovndb_promote_0" operation="promote" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="14:9:0:a05a304b-1068-42db-901a-3dff85ee868d" transition-magic="0:0;14:9:0:a05a304b-1068-42db-901a-3dff85ee868d" exit-reason="" on_node="node3" call-id="24" rc-code="0" op-status="0" interval="0" last-rc-change="1798775347" exec-time="153" queue-time="0" op-digest="27ee23d6b815b916b15bcd80d4884f36" op-force-restart="  ssl_ciphersuites ssl_ciphers ssl_protocols ovn_user server_args ovn_logdir ovn_dbdir ovn_rundir synchronous guard ovn_ic_sb_db_cacert ovn_ic_sb_db_cert ovn_ic_sb_db_privkey ic_sb_master_protocol ovn_ic_nb_db_cacert ovn_ic_nb_db_cert ovn_ic_nb_db_privkey ic_nb_master_protocol ovn_sb_db_cacert ovn_sb_db_cert ovn_sb_db_privkey sb_master_protocol ovn_nb_db_cacert ovn_nb_db_cert ovn_nb_db_privkey nb_master_protocol databases  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="ovndb_monitor_2000" operation_key="ovndb_monitor_2000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:10:8:a05a304b-1068-42db-901a-3dff85ee868d" transition-magic="0:8;12:10:8:a05a304b-1068-42db-901a-3dff85ee868d" exit-reason="" on_node="node3" call-id="26" rc-code="8" op-status="0" interval="2000" last-rc-change="1798775347" exec-time="78" queue-time="0" op-digest="fb7844251510df7da84bfc8524998ffe"/>
          </lrm_resource>
          <lrm_resource id="vip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="39:10:0:a05a304b-1068-42db-901a-3dff85ee868d" transition-magic="0:0;39:10:0:a05a304b-1068-42db-901a-3dff85ee868d" exit-reason="" on_node="node3" call-id="27" rc-code="0" op-status="0" interval="0" last-rc-change="1798775347" exec-time="236" queue-time="0" op-digest="a59c6e79e2426dd00cc16aa902157f52"/>
            <lrm_rsc_op id="vip_monitor_10000" operation_key="vip_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="40:10:0:a05a304b-1068-42db-901a-3dff85ee868d" transition-magic="0:0;40:10:0:a05a304b-1068-42db-901a-3dff85ee868d" exit-reason="" on_node="node3" call-id="28" rc-code="0" op-status="0" interval="10000" last-rc-change="1798775347" exec-time="49" queue-time="0" op-digest="af2d0e5ff96bd14ba894221bea289eae"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" crm-debug-origin="do_update_resource" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="fencing" type="fence_sandbox" class="stonith">
            <lrm_rsc_op id="fencing_last_0" operation_key="fencing_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="3:32:0:a05a304b-1068-42db-901a-3dff85ee868d" transition-magic="0:0;3:32:0:a05a304b-1068-42db-901a-3dff85ee868d" exit-reason="" on_node="node1" call-id="33" rc-code="0" op-status="0" interval="0" last-rc-change="1798775439" exec-time="2" queue-time="0" op-digest="458dafbf93099912a91ac9a0234cd38f"/>
            <lrm_rsc_op id="fencing_monitor_60000" operation_key="fencing_monitor_60000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="5:0:0:a05a304b-1068-42db-901a-3dff85ee868d" transition-magic="0:0;5:0:0:a05a304b-1068-42db-901a-3dff85ee868d" exit-reason="" on_node="node1" call-id="7" rc-code="0" op-status="0" interval="60000" last-rc-change="1798775315" exec-time="72" queue-time="0" op-digest="a8da5e27a5bf1f13af26eb8cac150790"/>
            <lrm_rsc_op id="fencing_last_failure_0" operation_key="fencing_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="5:30:0:a05a304b-1068-42db-901a-3dff85ee868d" transition-magic="0:1;5:30:0:a05a304b-1068-42db-901a-3dff85ee868d" exit-reason="" on_node="node1" call-id="32" rc-code="1" op-status="0" interval="0" last-rc-change="1798775437" exec-time="2050" queue-time="0" op-digest="458dafbf93099912a91ac9a0234cd38f"/>
          </lrm_resource>
          <lrm_resource id="ovndb" type="ovndb-servers" class="ocf" provider="ovnha">
            <lrm_rsc_op id="ovndb_last_0" operation_key="ovndb_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="14:1:0:a05a304b-1068-42db-901a-3dff85ee868d" transition-magic="0:0;14:1:0:a05a304b-1068-42db-901a-3dff85ee868d" exit-reason="" on_node="node1" call-id="17" rc-code="0" op-status="0" interval="0" last-rc-change="1798775319" exec-time="853" queue-time="1" op-digest="27ee23d6b815b916b15bcd80d4884f36" op-force-restart="  ssl_ciphersuites ssl_ciphers ssl_protocols ovn_user server_args ovn_logdir ovn_dbdir ovn_rundir synchronous guard ovn_ic_sb_db_cacert ovn_ic_sb_db_cert ovn_ic_sb_db_privkey ic_sb_master_protocol ovn_ic_nb_db_cacert ovn_ic_nb_db_cert ovn_ic_nb_db_privkey ic_nb_master_protocol ovn_sb_db_cacert ovn_sb_db_cert ovn_sb_db_privkey sb_master_protocol ovn_nb_db_cacert ovn_nb_db_cert ovn_nb_db_privkey nb_master_protocol databases  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="vip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="3:1:7:a05a304b-1068-42db-901a-3dff85ee868d" transition-magic="0:7;3:1:7:a05a304b-1068-42db-901a-3dff85ee868d" exit-reason="" on_node="node1" call-id="16" rc-code="7" op-status="0" interval="0" last-rc-change="1798775319" exec-time="318" queue-time="0" op-digest="a59c6e79e2426dd00cc16aa902157f52"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-.feature-set" name="#feature-set" value="3.16.1"/>
          <nvpair id="status-1-master-ovndb" name="master-ovndb" value="60"/>
          <nvpair id="status-1-ovnha-ovndb-not-served" name="ovnha-ovndb-not-served" value="none"/>
          <nvpair id="status-1-ovnha-ovndb-in-sync" name="ovnha-ovndb-in-sync" value="none"/>
          <nvpair id="status-1-ovnha-ovndb-awaits" name="ovnha-ovndb-awaits" value="none"/>
          <nvpair id="status-1-ovnha-ovndb-set-aside" name="ovnha-ovndb-set-aside" value="0"/>
          <nvpair id="status-1-ovnha-ovndb-disk-trouble" name="ovnha-ovndb-disk-trouble" value="none"/>
          <nvpair id="status-1-last-failure-fencing.monitor_60000" name="last-failure-fencing#monitor_60000" value="1798775437"/>
          <nvpair id="status-1-fail-count-fencing.monitor_60000" name="fail-count-fencing#monitor_60000" value="1"/>
          <nvpair id="status-1-last-failure-fencing.start_0" name="last-failure-fencing#start_0" value="1798775439"/>
          <nvpair id="status-1-fail-count-fencing.start_0" name="fail-count-fencing#start_0" value="INFINITY"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
