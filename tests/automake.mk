# SPDX-License-Identifier: Apache-2.0
#
# Tests.  All speak TAP: programs cmocka's own (one group per program), scripts
# with tests/lib/tap.sh.  They run in the build tree; OVNHA_SRCDIR names the
# source tree and OVNHA_BUILDDIR the build tree.
#

# One per pure module.
unit_tests = \
	tests/unit/test_announcement \
	tests/unit/test_aside \
	tests/unit/test_aside_store \
	tests/unit/test_atomic_file \
	tests/unit/test_bans \
	tests/unit/test_bundle \
	tests/unit/test_candidacy \
	tests/unit/test_carrier \
	tests/unit/test_reachability \
	tests/unit/test_client_path \
	tests/unit/test_cli_served \
	tests/unit/test_outage_rule \
	tests/unit/test_relay_rule \
	tests/unit/test_service_search \
	tests/unit/test_client_stamp \
	tests/unit/test_better_kept \
	tests/unit/test_admin_epoch \
	tests/unit/test_cib \
	tests/unit/test_cib_config \
	tests/unit/test_liveness \
	tests/unit/test_cli_bundle \
	tests/unit/test_cli_fencing \
	tests/unit/test_cli_relays \
	tests/unit/test_cli_race \
	tests/unit/test_cli_survival \
	tests/unit/test_cli_witness \
	tests/unit/test_cli_synchronous \
	tests/unit/test_cli_versions \
	tests/unit/test_cluster \
	tests/unit/test_compaction \
	tests/unit/test_condition \
	tests/unit/test_content_digest \
	tests/unit/test_content_monitor \
	tests/unit/test_continuity \
	tests/unit/test_control_server \
	tests/unit/test_connections \
	tests/unit/test_convert \
	tests/unit/test_decide \
	tests/unit/test_doctor \
	tests/unit/test_corosync \
	tests/unit/test_crm_mon \
	tests/unit/test_daemon \
	tests/unit/test_database \
	tests/unit/test_deadline \
	tests/unit/test_detach \
	tests/unit/test_disk_wait \
	tests/unit/test_durable_options \
	tests/unit/test_eligibility \
	tests/unit/test_endpoint \
	tests/unit/test_env \
	tests/unit/test_err \
	tests/unit/test_execute \
	tests/unit/test_execute_at_once \
	tests/unit/test_fallback_rule \
	tests/unit/test_file_integrity \
	tests/unit/test_file_repair \
	tests/unit/test_group \
	tests/unit/test_hands_off \
	tests/unit/test_helper_client \
	tests/unit/test_role_probe \
	tests/unit/test_http \
	tests/unit/test_json_stream \
	tests/unit/test_log_qb \
	tests/unit/test_loop_timer \
	tests/unit/test_marks \
	tests/unit/test_members \
	tests/unit/test_memory \
	tests/unit/test_start_mode \
	tests/unit/test_links \
	tests/unit/test_nodes \
	tests/unit/test_northd_stall \
	tests/unit/test_ocf \
	tests/unit/test_operation \
	tests/unit/test_ovsdb \
	tests/unit/test_overwrite_refusal \
	tests/unit/test_overwrite_rule \
	tests/unit/test_owned_file \
	tests/unit/test_overview_fold \
	tests/unit/test_overview_histories \
	tests/unit/test_overview_judge \
	tests/unit/test_overview_print \
	tests/unit/test_overview_read \
	tests/unit/test_params \
	tests/unit/test_params_databases \
	tests/unit/test_plan \
	tests/unit/test_plan_run \
	tests/unit/test_previous \
	tests/unit/test_progress \
	tests/unit/test_promotion \
	tests/unit/test_dispute \
	tests/unit/test_history_relation \
	tests/unit/test_publication \
	tests/unit/test_quorum \
	tests/unit/test_quorum_site \
	tests/unit/test_tie \
	tests/unit/test_record \
	tests/unit/test_record_file \
	tests/unit/test_recovery \
	tests/unit/test_report_filter \
	tests/unit/test_reinit \
	tests/unit/test_relocation \
	tests/unit/test_replace \
	tests/unit/test_replace_stream \
	tests/unit/test_resident_attachment \
	tests/unit/test_resident_clients \
	tests/unit/test_resident_disks \
	tests/unit/test_resident_evidence \
	tests/unit/test_resident_final_state \
	tests/unit/test_resident_flush \
	tests/unit/test_resident_feeder_link \
	tests/unit/test_resident_gate_orders \
	tests/unit/test_resident_handover \
	tests/unit/test_clients \
	tests/unit/test_client_stall \
	tests/unit/test_control_link \
	tests/unit/test_feeder \
	tests/unit/test_feeder_kept \
	tests/unit/test_feeder_ledger \
	tests/unit/test_feeder_values \
	tests/unit/test_feeder_durable \
	tests/unit/test_flush_file \
	tests/unit/test_gate \
	tests/unit/test_gate_barrier \
	tests/unit/test_gate_requests \
	tests/unit/test_gated_rows \
	tests/unit/test_proxy \
	tests/unit/test_resident_histories \
	tests/unit/test_resident_lag \
	tests/unit/test_resident_placement \
	tests/unit/test_resident_policy \
	tests/unit/test_resident_ports \
	tests/unit/test_resident_promote \
	tests/unit/test_resident_read_only \
	tests/unit/test_resident_readiness \
	tests/unit/test_resident_record \
	tests/unit/test_resident_rest \
	tests/unit/test_resident_standby \
	tests/unit/test_resident_standing \
	tests/unit/test_resident_unbroken \
	tests/unit/test_resident_withdrawal \
	tests/unit/test_role \
	tests/unit/test_journal \
	tests/unit/test_role_change \
	tests/unit/test_row_digest \
	tests/unit/test_row_store \
	tests/unit/test_row_stream \
	tests/unit/test_rule_versions \
	tests/unit/test_run_northd \
	tests/unit/test_schema \
	tests/unit/test_server_log \
	tests/unit/test_server_options \
	tests/unit/test_scope \
	tests/unit/test_scrub \
	tests/unit/test_service \
	tests/unit/test_service_params \
	tests/unit/test_source \
	tests/unit/test_program_wait \
	tests/unit/test_server_progress \
	tests/unit/test_stamp \
	tests/unit/test_undo_periods \
	tests/unit/test_standing \
	tests/unit/test_state_durability \
	tests/unit/test_state_files \
	tests/unit/test_stream \
	tests/unit/test_spawn \
	tests/unit/test_subprocess \
	tests/unit/test_switchover \
	tests/unit/test_slow_replica \
	tests/unit/test_succession \
	tests/unit/test_supervisor \
	tests/unit/test_sync_status \
	tests/unit/test_resync_rules \
	tests/unit/test_synchronous_rules \
	tests/unit/test_tail \
	tests/unit/test_takeover \
	tests/unit/test_task \
	tests/unit/test_temporary \
	tests/unit/test_text \
	tests/unit/test_tls_versions \
	tests/unit/test_units \
	tests/unit/test_unixctl \
	tests/unit/test_vip \
	tests/unit/test_watch \
	tests/unit/test_weak_refs \
	tests/unit/test_withdrawal \
	tests/unit/test_withdrawal_causes \
	tests/unit/test_worker \
	tests/unit/test_xml
# What says facts in words, for the policy cases and for unit tests.
facts_text = tests/policy/facts_text.c tests/policy/facts_text.h
tests_unit_test_condition_SOURCES = tests/unit/test_condition.c tests/unit/say.h $(facts_text)
tests_unit_test_decide_SOURCES = tests/unit/test_decide.c tests/unit/say.h $(facts_text)
tests_unit_test_convert_SOURCES = tests/unit/test_convert.c tests/unit/say.h $(facts_text)
tests_unit_test_eligibility_SOURCES = tests/unit/test_eligibility.c tests/unit/say.h $(facts_text)
tests_unit_test_operation_SOURCES = tests/unit/test_operation.c tests/unit/say.h $(facts_text)
tests_unit_test_recovery_SOURCES = tests/unit/test_recovery.c tests/unit/say.h $(facts_text)
tests_unit_test_source_SOURCES = tests/unit/test_source.c tests/unit/say.h $(facts_text)
tests_lib_read_cib_LDADD = $(cli_libs) $(LDADD) $(CIB_LIBS)
tests_unit_test_group_LDADD = $(LDADD) $(GROUP_LIBS)
tests_unit_test_quorum_LDADD = $(LDADD) $(GROUP_LIBS)
tests_unit_test_crm_mon_LDADD = $(helper_libs) agent/libagent.a $(core_libs) \
	$(LIBXML_LIBS) $(JANSSON_LIBS) $(COROSYNC_LIBS) $(CMOCKA_LIBS)
tests_unit_test_temporary_LDADD = $(cli_libs) $(LDADD)
tests_unit_test_http_LDADD = $(cli_libs) $(LDADD)
tests_unit_test_overview_fold_SOURCES = tests/unit/test_overview_fold.c tests/unit/overview_text.h
tests_unit_test_overview_fold_LDADD = $(cli_libs) $(LDADD)
tests_unit_test_overview_histories_SOURCES = tests/unit/test_overview_histories.c tests/unit/overview_text.h
tests_unit_test_overview_histories_LDADD = $(cli_libs) $(LDADD)
tests_unit_test_overview_judge_SOURCES = tests/unit/test_overview_judge.c tests/unit/overview_text.h
tests_unit_test_overview_judge_LDADD = $(cli_libs) $(LDADD)
tests_unit_test_overview_print_SOURCES = tests/unit/test_overview_print.c tests/unit/overview_text.h
tests_unit_test_overview_print_LDADD = $(cli_libs) $(LDADD)
tests_unit_test_overview_read_LDADD = $(cli_libs) $(LDADD)
tests_unit_test_cluster_LDADD = $(cli_libs) $(LDADD)
tests_unit_test_doctor_LDADD = $(cli_libs) $(LDADD)
tests_unit_test_stamp_LDADD = $(cli_libs) $(LDADD)
# With what the OCF binary does without libqb.
tests_unit_test_log_qb_SOURCES = tests/unit/test_log_qb.c agent/base/log_module.c
tests_unit_test_switchover_LDADD = $(cli_libs) $(LDADD)
tests_unit_test_cli_served_LDADD = $(cli_libs) $(LDADD)
tests_unit_test_vip_LDADD = $(cli_libs) $(LDADD)
tests_integration_test_managed_real_LDADD = $(cli_libs) $(LDADD)
tests_integration_test_forecast_real_LDADD = $(cli_libs) $(LDADD)
tests_integration_test_outage_real_LDADD = $(cli_libs) $(LDADD)
tests_unit_test_reinit_LDADD = $(cli_libs) $(LDADD)
tests_unit_test_report_filter_LDADD = $(cli_libs) $(LDADD)
tests_unit_test_program_wait_LDADD = $(cli_libs) $(LDADD)
tests_integration_test_verify_real_SOURCES = \
	cli/base/common.c \
	cli/base/progress.c \
	cli/base/text_codes.c \
	cli/base/verification.c \
	cli/base/verify_session.c \
	tests/integration/test_verify_real.c
tests_unit_test_xml_LDADD = agent/libxml.a $(core_libs) $(RULES_LIBS) $(LIBXML_LIBS) \
	$(CMOCKA_LIBS)
tests_unit_test_better_kept_LDADD = $(cli_libs) $(LDADD)
tests_unit_test_cli_bundle_LDADD = $(cli_libs) $(LDADD)
tests_unit_test_cli_fencing_LDADD = $(cli_libs) $(LDADD)
tests_unit_test_cli_relays_LDADD = $(cli_libs) $(LDADD)
tests_unit_test_cli_race_LDADD = $(cli_libs) $(LDADD)
tests_unit_test_cli_survival_LDADD = $(cli_libs) $(LDADD)
tests_unit_test_cli_witness_LDADD = $(cli_libs) $(LDADD)
tests_unit_test_cli_synchronous_LDADD = $(cli_libs) $(LDADD)
tests_unit_test_cli_versions_LDADD = $(cli_libs) $(LDADD)
tests_unit_test_feeder_LDADD = $(feeder_libs) $(CMOCKA_LIBS)
tests_unit_test_feeder_kept_LDADD = $(feeder_libs) $(CMOCKA_LIBS)
tests_unit_test_feeder_ledger_LDADD = $(feeder_libs) $(CMOCKA_LIBS)
tests_unit_test_feeder_values_LDADD = $(feeder_libs) $(CMOCKA_LIBS)
tests_fuzz_test_fuzz_feeder_LDADD = $(feeder_libs) $(CMOCKA_LIBS)
tests_unit_test_gate_LDADD = $(gate_libs) $(CMOCKA_LIBS)
fake_disk = tests/lib/fake_disk.c tests/lib/fake_disk.h tests/lib/wait_until.h
wire = tests/lib/wire.c tests/lib/wire.h
tests_unit_test_flush_file_SOURCES = tests/unit/test_flush_file.c $(fake_disk)
tests_unit_test_flush_file_LDADD = $(gate_libs) $(NETTLE_LIBS) $(CMOCKA_LIBS)
tests_unit_test_gate_barrier_SOURCES = tests/unit/test_gate_barrier.c $(fake_disk) $(wire)
tests_unit_test_gate_barrier_LDADD = $(gate_libs) $(NETTLE_LIBS) $(CMOCKA_LIBS)
tests_unit_test_feeder_durable_SOURCES = tests/unit/test_feeder_durable.c $(fake_disk) $(wire)
tests_unit_test_feeder_durable_LDADD = $(feeder_libs) $(CMOCKA_LIBS)
tests_fuzz_test_fuzz_gate_LDADD = $(gate_libs) $(CMOCKA_LIBS)
tests_unit_test_proxy_SOURCES = tests/unit/test_proxy.c tests/unit/fake_cluster.h
tests_unit_test_admin_epoch_LDADD = $(LDADD) $(CIB_LIBS)
tests_unit_test_cib_LDADD = $(LDADD) $(CIB_LIBS)
# One part of the resident helper each, among neighbours that only note what they are asked.
neighbours = tests/lib/neighbours.c tests/lib/neighbours.h tests/lib/resident_state.h
tests_unit_test_resident_clients_SOURCES = tests/unit/test_resident_clients.c $(neighbours)
tests_unit_test_resident_handover_SOURCES = tests/unit/test_resident_handover.c $(neighbours)
tests_unit_test_resident_placement_SOURCES = tests/unit/test_resident_placement.c $(neighbours)
tests_unit_test_resident_policy_SOURCES = tests/unit/test_resident_policy.c tests/lib/view_reader.c $(neighbours)
tests_unit_test_resident_record_SOURCES = tests/unit/test_resident_record.c tests/lib/view_reader.c
tests_unit_test_resident_ports_SOURCES = tests/unit/test_resident_ports.c $(neighbours)
tests_unit_test_resident_readiness_SOURCES = tests/unit/test_resident_readiness.c $(neighbours)
tests_unit_test_resident_promote_SOURCES = tests/unit/test_resident_promote.c $(neighbours)
tests_unit_test_resident_read_only_SOURCES = tests/unit/test_resident_read_only.c $(facts_text) $(neighbours)
tests_unit_test_resident_standby_SOURCES = tests/unit/test_resident_standby.c $(neighbours)
tests_unit_test_resident_disks_SOURCES = tests/unit/test_resident_disks.c $(neighbours)
tests_unit_test_resident_flush_SOURCES = tests/unit/test_resident_flush.c $(fake_disk) $(neighbours)
tests_unit_test_resident_feeder_link_SOURCES = tests/unit/test_resident_feeder_link.c $(neighbours) tests/lib/captured_log.h
tests_unit_test_resident_gate_orders_SOURCES = tests/unit/test_resident_gate_orders.c $(neighbours) tests/lib/captured_log.h
tests_unit_test_durable_options_SOURCES = tests/unit/test_durable_options.c $(fake_disk)
tests_unit_test_state_durability_SOURCES = tests/unit/test_state_durability.c $(fake_disk)
tests_unit_test_resident_unbroken_SOURCES = tests/unit/test_resident_unbroken.c $(neighbours)
tests_unit_test_resident_final_state_SOURCES = tests/unit/test_resident_final_state.c $(neighbours)
tests_unit_test_resident_withdrawal_SOURCES = tests/unit/test_resident_withdrawal.c $(neighbours)
# One whole daemon without its loop, which gets one event at a time.
lone_daemon = tests/lib/lone_daemon.c tests/lib/lone_daemon.h
tests_unit_test_resident_attachment_SOURCES = tests/unit/test_resident_attachment.c $(lone_daemon)
tests_unit_test_resident_evidence_SOURCES = tests/unit/test_resident_evidence.c $(lone_daemon)
tests_unit_test_resident_histories_SOURCES = tests/unit/test_resident_histories.c $(lone_daemon)
tests_unit_test_resident_lag_SOURCES = tests/unit/test_resident_lag.c $(lone_daemon)
tests_unit_test_resident_standing_SOURCES = tests/unit/test_resident_standing.c $(lone_daemon)
# The replication protocol and its lag rule, under every ordering of events.
model_tests = \
	tests/model/test_holder \
	tests/model/test_lag \
	tests/model/test_liveness \
	tests/model/test_model \
	tests/model/test_witness
tests_model_test_holder_SOURCES = \
	tests/model/absence.c \
	tests/model/absence.h \
	tests/model/test_holder.c
tests_model_test_liveness_SOURCES = \
	tests/model/observer.c \
	tests/model/observer.h \
	tests/model/test_liveness.c
tests_model_test_model_SOURCES = \
	tests/model/absence.c \
	tests/model/absence.h \
	tests/model/choices.c \
	tests/model/events.h \
	tests/model/explore.c \
	tests/model/explore.h \
	tests/model/daemons.c \
	tests/model/gate.c \
	tests/model/histories.c \
	tests/model/history_invariants.c \
	tests/model/hosts.c \
	tests/model/invariants.c \
	tests/model/promotion.c \
	tests/model/protocol.c \
	tests/model/protocol.h \
	tests/model/records.c \
	tests/model/silence.c \
	tests/model/replication.c \
	tests/model/test_model.c \
	tests/model/world.c \
	tests/model/world.h
tests_model_test_model_LDADD = $(core_libs) $(JANSSON_LIBS) $(COROSYNC_LIBS)
# Facts and an action in, the expected plan out, as text.
policy_tests = tests/policy/test_policy tests/decision/test_decision
# Its copy of the decision has a hook with which the test mutates the rows.
tests_decision_test_decision_SOURCES = tests/decision/test_decision.c \
	tests/decision/facts.c tests/decision/facts.h
nodist_tests_decision_test_decision_SOURCES = tests/decision/mutable_decision.c
tests/decision/mutable_decision.c: libovnha/protocol/role_decision.c
	$(AM_V_GEN)$(MKDIR_P) $(@D) && sed \
		-e 's|"role_decision.h"|"tests/decision/facts.h"|' \
		-e 's|!row->applies|!row_applies(row->name, row->applies)|' \
		$(srcdir)/libovnha/protocol/role_decision.c >$@
CLEANFILES += tests/decision/mutable_decision.c
tests_policy_test_policy_SOURCES = tests/policy/test_policy.c $(facts_text) \
	tests/policy/job_text.c tests/policy/job_text.h tests/policy/outcome_names.h \
	tests/lib/substep_names.h
# Every plan, with each of its steps failing in turn.
fault_tests = tests/fault/test_fault tests/fault/test_substeps
tests_fault_test_fault_SOURCES = \
	tests/fault/model.c \
	tests/fault/model.h \
	tests/fault/test_fault.c
# The simulator: two or three daemons in memory, with a simulated clock.
simulation_tests = tests/simulation/test_simulation
tests_simulation_test_simulation_SOURCES = \
	tests/fault/model.c \
	tests/fault/model.h \
	tests/simulation/address_stories.c \
	tests/simulation/answer_stories.c \
	tests/simulation/attempt_stories.c \
	tests/simulation/attribute_stories.c \
	tests/simulation/bookkeeping.c \
	tests/simulation/bookkeeping.h \
	tests/simulation/busy_stories.c \
	tests/simulation/cable_stories.c \
	tests/simulation/client_stories.c \
	tests/simulation/client_stories.h \
	tests/simulation/clients.c \
	tests/simulation/clients.h \
	tests/simulation/commands.c \
	tests/simulation/commands.h \
	tests/simulation/directories.c \
	tests/simulation/disk_io.c \
	tests/simulation/disks.h \
	tests/simulation/disk_stories.c \
	tests/simulation/dispute_orders.c \
	tests/simulation/dispute_stories.c \
	tests/simulation/disputes.c \
	tests/simulation/disputes.h \
	tests/simulation/durable_stories.c \
	tests/simulation/evidence_stories.c \
	tests/simulation/exclusion_stories.c \
	tests/simulation/false_fencing_stories.c \
	tests/simulation/faults.c \
	tests/simulation/faults.h \
	tests/simulation/reload_stories.c \
	tests/simulation/return_stories.c \
	tests/simulation/slow_disk_stories.c \
	tests/simulation/feeders.c \
	tests/simulation/flushes.c \
	tests/simulation/gates.c \
	tests/simulation/history_stories.c \
	tests/simulation/journal_stories.c \
	tests/simulation/hosts.c \
	tests/simulation/host_stories.c \
	tests/lib/resident_state.h \
	tests/simulation/hosts.h \
	tests/simulation/images.c \
	tests/simulation/images.h \
	tests/simulation/lag_stories.c \
	tests/simulation/lineages.c \
	tests/simulation/lineages.h \
	tests/simulation/manual_stories.c \
	tests/simulation/move_stories.c \
	tests/simulation/command_stories.c \
	tests/simulation/northd.c \
	tests/simulation/northd_stories.c \
	tests/simulation/observers.c \
	tests/simulation/orders.c \
	tests/simulation/outcomes.c \
	tests/simulation/pacemaker.c \
	tests/simulation/pairs.c \
	tests/simulation/person_stories.c \
	tests/simulation/person_stories.h \
	tests/simulation/power_stories.c \
	tests/simulation/promises.c \
	tests/simulation/promotion_stories.c \
	tests/simulation/provider.c \
	tests/simulation/record_stories.c \
	tests/simulation/reinit.c \
	tests/simulation/random_tests.c \
	tests/simulation/server_stories.c \
	tests/simulation/servers.c \
	tests/simulation/state_files.c \
	tests/simulation/stories.h \
	tests/simulation/survivor_stories.c \
	tests/simulation/synchronous_stories.c \
	tests/simulation/test_simulation.c \
	tests/simulation/view.c \
	tests/simulation/volume_stories.c \
	tests/simulation/vote_stories.c \
	tests/simulation/withdrawal_stories.c \
	tests/simulation/witness.c \
	tests/simulation/witness.h \
	tests/simulation/witness_stories.c
# Every parser, with damaged texts.  The fuzzers also run under libFuzzer: tests/fuzz/README.md.
fuzzers = \
	tests/fuzz/test_fuzz \
	tests/fuzz/test_fuzz_feeder \
	tests/fuzz/test_fuzz_gate \
	tests/fuzz/test_fuzz_messages \
	tests/fuzz/test_fuzz_rows \
	tests/fuzz/test_fuzz_state
fuzz_tests = $(fuzzers) tests/fuzz/test_fuzz_proxy
fuzz_driver = tests/fuzz/fuzz.c tests/fuzz/fuzz.h
tests_fuzz_test_fuzz_SOURCES = tests/fuzz/test_fuzz.c $(fuzz_driver)
tests_fuzz_test_fuzz_LDADD = $(cli_libs) $(LDADD)
tests_fuzz_test_fuzz_feeder_SOURCES = tests/fuzz/test_fuzz_feeder.c $(fuzz_driver)
tests_fuzz_test_fuzz_gate_SOURCES = tests/fuzz/test_fuzz_gate.c $(fuzz_driver)
tests_fuzz_test_fuzz_messages_SOURCES = tests/fuzz/test_fuzz_messages.c $(fuzz_driver) $(neighbours)
tests_fuzz_test_fuzz_rows_SOURCES = tests/fuzz/test_fuzz_rows.c $(fuzz_driver)
tests_fuzz_test_fuzz_state_SOURCES = tests/fuzz/test_fuzz_state.c $(fuzz_driver) agent/ocf/fallback.c

# For a build that is configured as `./bootstrap fuzz` does it.
FUZZ_SECONDS = 10
FUZZ_TARGETS = .*
.PHONY: fuzz
fuzz:
	$(MAKE) $(AM_MAKEFLAGS) LDFLAGS='$(LDFLAGS) -fsanitize=fuzzer' $(fuzzers)
	OVNHA_SRCDIR='$(abs_top_srcdir)' $(srcdir)/tests/fuzz/run '$(FUZZ_SECONDS)' '$(FUZZ_TARGETS)' $(fuzzers)

# Real ovsdb-server processes, no cluster; they skip where there is none.
integration_tests = \
	tests/integration/test_daemon_real \
	tests/integration/test_db_log_real \
	tests/integration/test_files_real \
	tests/integration/test_held_file_real \
	tests/integration/test_forecast_real \
	tests/integration/test_managed_real \
	tests/integration/test_ordering_probe_real \
	tests/integration/test_outage_real \
	tests/integration/test_row_store_real \
	tests/integration/test_tls_real \
	tests/integration/test_unixctl_real \
	tests/integration/test_verify_real
# Written in bash; they need no root.
script_tests = \
	tests/integration/test_accept_loss_waits.sh \
	tests/integration/test_restart_values.sh \
	tests/integration/test_status_pending.sh \
	tests/integration/test_switchover_lease.sh \
	tests/integration/test_restore_safety.sh \
	tests/integration/test_switchover_waits.sh \
	tests/integration/test_upgrade_check.sh \
	tests/integration/test_agent_aside.sh \
	tests/integration/test_agent_broken_copies.sh \
	tests/integration/test_agent_commands.sh \
	tests/integration/test_agent_damaged_files.sh \
	tests/integration/test_agent_database_files.sh \
	tests/integration/test_agent_failures.sh \
	tests/integration/test_agent_file_limit.sh \
	tests/integration/test_agent_foreign_files.sh \
	tests/integration/test_agent_interconnect.sh \
	tests/integration/test_agent_ocf_tester.sh \
	tests/integration/test_agent_previous.sh \
	tests/integration/test_agent_relay.sh \
	tests/integration/test_agent_relay_clients.sh \
	tests/integration/test_agent_start_failure.sh \
	tests/integration/test_agent_reload.sh \
	tests/integration/test_agent_replication.sh \
	tests/integration/test_agent_last_valid.sh \
	tests/integration/test_agent_listeners.sh \
	tests/integration/test_agent_northd.sh \
	tests/integration/test_agent_northd_alone.sh \
	tests/integration/test_agent_options.sh \
	tests/integration/test_agent_proxy.sh \
	tests/integration/test_agent_resume.sh \
	tests/integration/test_agent_roles.sh \
	tests/integration/test_agent_unprivileged.sh \
	tests/integration/test_agent_salvage.sh \
	tests/integration/test_agent_synchronous.sh \
	tests/integration/test_agent_versions.sh \
	tests/integration/test_agent_wrong_input.sh \
	tests/integration/test_alert_rules.sh \
	tests/integration/test_certificate_rotation.sh \
	tests/integration/test_cib_reader.sh \
	tests/integration/test_cli.sh \
	tests/integration/test_cli_security.sh \
	tests/integration/test_cut_off.sh \
	tests/integration/test_leftovers.sh \
	tests/integration/test_feeder.sh \
	tests/integration/test_feeder_clients.sh \
	tests/integration/test_feeder_relay.sh \
	tests/integration/test_feeder_trials.sh \
	tests/integration/test_gate.sh \
	tests/integration/test_gate_durable.sh \
	tests/integration/test_gate_limits.sh \
	tests/integration/test_gate_ovs.sh \
	tests/integration/test_gate_replication.sh \
	tests/integration/test_gate_tls.sh \
	tests/integration/test_agent_guard.sh \
	tests/integration/test_manual.sh \
	tests/integration/test_metrics.sh \
	tests/integration/test_mixed_property.sh \
	tests/integration/test_open_ports.sh \
	tests/integration/test_ovnha_backup.sh \
	tests/integration/test_progress.sh \
	tests/integration/test_report.sh \
	tests/integration/test_salvage_cases.sh \
	tests/integration/test_salvage_round_trip.sh \
	tests/integration/test_spellings.sh \
	tests/integration/test_undo_cases.sh \
	tests/integration/test_undo_property.sh \
	bench/test_load.sh \
	bench/test_performance.sh \
	bench/test_report.sh \
	bench/test_responder.sh \
	bench/test_scale.sh \
	tests/mutation/test_mutation_runner.sh \
	tests/mutation/test_mutations.sh \
	tests/packaging/test_dist.sh \
	tests/packaging/test_install.sh \
	tests/run/test_field.sh \
	tests/run/test_release.sh \
	tests/run/test_run.sh \
	tests/run/test_seeds.sh \
	tests/simulation/test_failed_seeds.sh \
	tests/run/test_suites.sh \
	tests/unit/test_alert.sh \
	tests/unit/test_fence_delay.sh \
	tests/unit/test_heuristic.sh \
	tests/unit/test_command_line.sh \
	tests/unit/test_completion.sh \
	tests/unit/test_doctor_command.sh \
	tests/unit/test_large_cib.sh \
	tests/unit/test_documents.sh \
	tests/unit/test_history.sh \
	tests/unit/test_history_command.sh \
	tests/unit/test_layout.sh \
	tests/unit/test_library.sh \
	tests/unit/test_logging.sh \
	tests/unit/test_printed_commands.sh \
	tests/unit/test_overwrites.sh \
	tests/unit/test_promotions.sh \
	tests/unit/test_tap.sh \
	tests/unit/test_timeline.sh
# What they use.
script_tools = tests/lib/fake_helper tests/lib/inherit tests/lib/ovsdb_session \
	tests/lib/read_cib tests/lib/read_database tests/lib/run_plan
tests_lib_read_database_LDADD = $(LDADD) $(feeder_libs)

# What needs a compiler and cmocka, and nothing else.
pure_tests = $(unit_tests) $(model_tests) $(policy_tests) $(fault_tests) $(simulation_tests) \
	$(fuzz_tests)
c_tests = $(pure_tests) $(integration_tests)

check_PROGRAMS = $(script_tools)
if HAVE_CMOCKA
check_PROGRAMS += $(c_tests)
TESTS = $(c_tests) $(script_tests)
else
TESTS = $(script_tests)
endif

LDADD = $(helper_libs) agent/libcluster.a agent/libagent.a \
	$(core_libs) $(JANSSON_LIBS) $(LIBQB_LIBS) $(COROSYNC_LIBS) $(UUID_LIBS) \
	$(LIBXML_LIBS) $(CMOCKA_LIBS)

include tests/mocks.mk

AM_TESTS_ENVIRONMENT = PATH=$$PATH:/usr/sbin:/sbin; $(tests_environment)
tests_environment = \
	CMOCKA_MESSAGE_OUTPUT=TAP; export CMOCKA_MESSAGE_OUTPUT; \
	OVNHA_SRCDIR='$(abs_top_srcdir)'; export OVNHA_SRCDIR; \
	OVNHA_BUILDDIR='$(abs_top_builddir)'; export OVNHA_BUILDDIR; \
	OVNHA_HELPER='$(abs_top_builddir)/agent/ovnha-helper'; export OVNHA_HELPER; \
	OVNHA_GATE='$(abs_top_builddir)/gate/ovnha-gate'; export OVNHA_GATE; \
	OVNHA_MODULE='$(abs_top_builddir)/tests/lib/ovnha_cluster.so'; export OVNHA_MODULE;
TEST_EXTENSIONS = .sh
LOG_DRIVER = env AM_TAP_AWK='$(AWK)' $(SHELL) $(top_srcdir)/build-aux/tap-driver.sh
LOG_COMPILER = bash $(top_srcdir)/tests/lib/run-cmocka
SH_LOG_DRIVER = $(LOG_DRIVER)
SH_LOG_COMPILER = bash

# The module that tests load: `make install` links agent/.libs/ovnha_cluster.so anew, for a moment
# there is none, and test_install does that beside other tests.
check_DATA = tests/lib/ovnha_cluster.so
CLEANFILES += tests/lib/ovnha_cluster.so tests/lib/ovnha_tls.so
tests/lib/ovnha_cluster.so: agent/ovnha_cluster.la agent/ovnha_tls.la
	$(AM_V_GEN)$(MKDIR_P) tests/lib && cp agent/.libs/ovnha_tls.so agent/.libs/ovnha_cluster.so tests/lib

# The example of doc/development/README.md, with no more than programs of others have.
script_tools += doc/watch
doc_watch_LDFLAGS = $(AM_LDFLAGS)
doc_watch_LDADD = libovnha/libovnha.la

# What cluster tests and the demonstration write with, delay replication with, lose what was
# not synced with, and ask hosts with.
noinst_PROGRAMS += tests/lib/cut_unsynced tests/lib/delay_proxy tests/lib/enter_host \
	tests/lib/writer
tests_lib_cut_unsynced_SOURCES = tests/lib/cut_unsynced.c tests/lib/sync_marks.h
tests_lib_cut_unsynced_LDADD =
tests_lib_enter_host_LDADD =
tests_lib_delay_proxy_LDADD = $(core_libs) $(JANSSON_LIBS) $(COROSYNC_LIBS)
tests_lib_writer_LDADD = $(core_libs) $(JANSSON_LIBS) $(COROSYNC_LIBS)
# Loaded into processes, so a shared object: -rpath makes libtool build one.
noinst_LTLIBRARIES += tests/lib/sync_marks.la
tests_lib_sync_marks_la_SOURCES = tests/lib/sync_marks.c tests/lib/sync_marks.h
tests_lib_sync_marks_la_LDFLAGS = $(AM_LDFLAGS) -module -avoid-version -rpath /nowhere
noinst_LTLIBRARIES += tests/lib/wall_clock.la
tests_lib_wall_clock_la_SOURCES = tests/lib/wall_clock.c
tests_lib_wall_clock_la_LDFLAGS = $(AM_LDFLAGS) -module -avoid-version -rpath /nowhere
noinst_LTLIBRARIES += tests/lib/hung_flush.la
tests_lib_hung_flush_la_SOURCES = tests/lib/hung_flush.c
tests_lib_hung_flush_la_LDFLAGS = $(AM_LDFLAGS) -module -avoid-version -rpath /nowhere

EXTRA_DIST += $(script_tests) \
	tests/README.md \
	tests/lib/compare-cib \
	tests/cluster \
	tests/field \
	tests/data \
	tests/fuzz/README.md \
	tests/fuzz/findings \
	tests/fuzz/records.h \
	tests/fuzz/run \
	tests/integration/feeder_cases.py \
	tests/integration/feeder_client_cases.py \
	tests/integration/feeder_lab.py \
	tests/integration/feeder_scale.py \
	tests/integration/feeder_relay_cases.py \
	tests/integration/feeder_trials.py \
	tests/integration/feeder_writes.py \
	tests/integration/gate_cases.py \
	tests/integration/gate_lab.py \
	tests/integration/gate_durable_cases.py \
	tests/integration/gate_limit_cases.py \
	tests/integration/gate_ovs_cases.py \
	tests/integration/gate_replication_cases.py \
	tests/integration/gate_tls_cases.py \
	tests/integration/real_server.h \
	tests/integration/on_terminal.py \
	tests/integration/restore_proxy.py \
	tests/integration/claim_cases.py \
	tests/integration/salvage_cases.py \
	tests/integration/salvage_lab.py \
	tests/integration/salvage_round_trip.py \
	tests/integration/spelling_cases.py \
	tests/integration/undo_cases.py \
	tests/integration/undo_lab.py \
	tests/integration/undo_property.py \
	tests/integration/mixed_property.py \
	tests/lib/access_client \
	tests/lib/alerts \
	tests/lib/large-cib \
	tests/lib/certificates.sh \
	tests/lib/damage.sh \
	tests/lib/db_text.h \
	tests/lib/document.sh \
	tests/lib/idl_client \
	tests/lib/joined_daemon.h \
	tests/lib/layers \
	tests/lib/mock.h \
	tests/lib/neutron.sh \
	tests/lib/neutron_client \
	tests/lib/slow_file \
	tests/lib/overwrites \
	tests/lib/parameters \
	tests/lib/systemctl \
	tests/packaging/booted_hosts.sh \
	tests/packaging/platform.sh \
	tests/packaging/test-arm64 \
	tests/packaging/test-el9 \
	tests/packaging/test-container \
	tests/packaging/test-debian \
	tests/packaging/test-systemd \
	tests/run/field \
	tests/run/left_behind.py \
	tests/run/release \
	tests/run/results.py \
	tests/run/run \
	tests/run/suites.sh \
	tests/run/summary.py \
	tests/run/tap.py \
	tests/run/times \
	tests/simulation/failed-seeds \
	tests/simulation/seeds \
	tests/upgrade \
	tests/lib/history \
	tests/lib/debian_tree.sh \
	tests/lib/hosts.sh \
	tests/lib/ocf-metadata.rng \
	tests/lib/reordering/ovsdb-server \
	tests/lib/run-cmocka \
	tests/lib/tap.sh \
	tests/lint \
	tests/mutation/README.md \
	tests/mutation/disk.mutations \
	tests/mutation/durable.mutations \
	tests/mutation/flusher.mutations \
	tests/mutation/gate-orders.mutations \
	tests/mutation/gate.mutations \
	tests/mutation/histories.mutations \
	tests/mutation/lag.mutations \
	tests/mutation/limits \
	tests/mutation/liveness.mutations \
	tests/mutation/mutations.py \
	tests/mutation/overwriting.mutations \
	tests/mutation/reunion.mutations \
	tests/mutation/run \
	tests/mutation/service.mutations \
	tests/mutation/standing.mutations \
	tests/mutation/survival.mutations \
	tests/mutation/tree.py \
	tests/mutation/witness.mutations \
	tests/unit/fake_env.h \
	tests/unit/cluster_words.h \
	tests/unit/fake_peer.h \
	tests/unit/layers.rules \
	tests/unit/overwrites.allowed \
	tests/unit/printed_commands.py \
	tests/unit/pacemaker_data.h \
	tests/unit/row_text.h \
	tests/unit/switchover.cases

# Not by their folders: a build has its objects there, too.
dist-hook:
	cp $(srcdir)/tests/policy/*.case $(srcdir)/tests/policy/README.md \
		$(distdir)/tests/policy/
	cp $(srcdir)/tests/decision/*.case $(srcdir)/tests/decision/README.md \
		$(distdir)/tests/decision/

# For those who build packages.
.PHONY: check-pure
check-pure: all
	$(MAKE) $(AM_MAKEFLAGS) check check_PROGRAMS='$(pure_tests)' TESTS='$(pure_tests)'

# Builds and runs the tests that match the shell patterns in ONLY.  Of the other check_PROGRAMS,
# it builds only the tools, and those only for a script.
ONLY = tests/unit/* tests/policy/* tests/decision/*
.PHONY: check-quick
check-quick: all
	@set -f; tests=; tools=; \
	for pattern in $(ONLY); do \
		found=; \
		for test in $(TESTS); do \
			case $$test in $$pattern) found="$$found $$test" ;; esac; \
		done; \
		test -n "$$found" || { \
			echo "no test matches '$$pattern': 'make print-tests' lists the tests" >&2; exit 2; }; \
		tests="$$tests$$found"; \
	done; \
	case $$tests in *.sh*) tools='$(script_tools)' ;; esac; \
	$(MAKE) $(AM_MAKEFLAGS) check check_PROGRAMS="$$tools" TESTS="$$(echo $$tests)" VERBOSE=1

# For ./bootstrap, which runs each by itself.
.PHONY: print-tests print-test-environment test-tools
test-tools: $(script_tools) $(check_DATA)
print-tests:
	@printf '%s\n' $(TESTS)
print-test-environment:
	@printf '%s\n' "$(tests_environment)"

check-local:
if !HAVE_CMOCKA
	@echo "left out: all tests written in C, for want of cmocka (>= 1.1.5)"
endif
	@echo "left out: tests/cluster, which need root; './bootstrap check' runs the main ones"
