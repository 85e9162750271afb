# SPDX-License-Identifier: Apache-2.0
#
# Prometheus alerting rules for ovnha; see doc/monitoring.md.  Add this file to rule_files.
#
# Each node reports the whole cluster, so every alert is aggregated over the nodes.  If several
# clusters use the same resource name, give their targets a label "cluster".
groups:
  - name: ovnha
    rules:
      # node_exporter keeps exporting ovnha.prom after its timer has stopped.  A node on which
      # the cluster is stopped does not know the name of the resource.
      - record: instance:ovnha_status:current
        expr: |
          ovnha_status{resource!=""}
            unless on (instance)
          time() - node_textfile_mtime_seconds{file=~"(.*/)?ovnha\\.prom"} > 120

      # A node that is cut off is critical although the other nodes serve, so its report counts
      # only through the second condition: no node reports a working active node.
      - alert: OvnhaServiceLost
        expr: |
          group by (cluster, resource) (instance:ovnha_status:current == 2 and ovnha_quorate == 1)
            or
          (
            group by (cluster, resource) (last_over_time(ovnha_status{resource!=""}[1d]))
              unless on (cluster, resource)
            (instance:ovnha_status:current < 2 and ovnha_promoted_nodes == 1)
          )
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The OVN databases of {{ $labels.resource }} are not served, or are about to fail.
          description: Run 'ovnha status' on a database node for the cause and the next step.

      # The nodes have already confirmed this for several seconds.
      - alert: OvnhaClientsNotServed
        expr: |
          group by (cluster, resource, node, database) (
            ovnha_database_served == 0 and on (instance, resource) instance:ovnha_status:current
          )
        labels:
          severity: critical
        annotations:
          summary: New {{ $labels.database }} clients of {{ $labels.resource }} are not served by {{ $labels.node }}.
          description: Run 'ovnha status' on a database node for the error and the next step.

      - alert: OvnhaRelaysLost
        expr: |
          group by (cluster, resource) (
            ovnha_relays_lost == 1 and ovnha_quorate == 1 and instance:ovnha_status:current
          )
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: No relay of {{ $labels.resource }} has the database, so their chassis are cut off.
          description: Run 'ovnha status' on a database node for the cause and the next step.

      - alert: OvnhaNorthdStalled
        expr: |
          group by (cluster, resource) (
            ovnha_northd_stalled_seconds > 0 and on (instance, resource) instance:ovnha_status:current
          )
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: ovn-northd does not apply the Northbound changes of {{ $labels.resource }}.
          description: Run 'ovnha status' on a database node for the cause and the next step.

      # Maintenance excuses this only while nothing else has failed.
      - alert: OvnhaRedundancyLost
        expr: |
          group by (cluster, resource) (
            ovnha_failover_possible == 0 and instance:ovnha_status:current
              and
            (ovnha_maintenance_nodes == 0 or ovnha_failed_nodes > 0 or ovnha_witness_up == 0)
          )
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: No failover of {{ $labels.resource }} is possible.
          description: Run 'ovnha status' on the active node for the cause and the next step.
      - alert: OvnhaMaintenanceWithoutFailover
        expr: |
          group by (cluster, resource) (
            ovnha_failover_possible == 0 and ovnha_maintenance_nodes > 0 and instance:ovnha_status:current
          )
        for: 2h
        labels:
          severity: critical
        annotations:
          summary: Maintenance has prevented a failover of {{ $labels.resource }} for two hours.
          description: Run 'ovnha status' to see how to end it. Silence this alert if the work takes longer.
      # A failover would not start, would leave the virtual IP behind, or could lose data.
      - alert: OvnhaUnsafe
        expr: |
          group by (cluster, resource, code, check) (
            ovnha_finding{code=~"doctor|no-fencing|cannot-fence|vip-held", severity="WARNING"}
              and on (instance, resource)
            instance:ovnha_status:current
          )
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.resource }} may not survive a failure: {{ or $labels.check $labels.code }}."
          description: Run 'ovnha status' on each database node for the cause and the next step.
      # The finding spares a short-lived certificate that is not yet due for renewal.
      - alert: OvnhaCertificateExpires
        expr: |
          group by (cluster, resource, node) (
            ovnha_node_certificate_expiry_timestamp_seconds - time() < 3 * 86400
              and on (instance, resource) ovnha_finding{code="certificate"}
              and on (instance, resource) instance:ovnha_status:current
          )
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: A certificate of {{ $labels.resource }} on {{ $labels.node }} expires within three days.
          description: Run 'ovnha doctor' on that node for the file, and renew it.
      # A clean stop may be a reboot that never ends, or may have followed a failure.  Only
      # standby shows that a long absence is intended.
      - alert: OvnhaNodeNotBack
        expr: |
          group by (cluster, resource) (
            ovnha_failover_possible == 0 and ovnha_shut_down_nodes > 0 and instance:ovnha_status:current
          )
        for: 30m
        labels:
          severity: critical
        annotations:
          summary: A node of {{ $labels.resource }} has not returned from a shutdown, and no failover is possible.
          description: Start the node. If the work takes longer, run 'pcs node standby NODE'.

      # Maintenance is itself a warning of 'ovnha status'.
      - alert: OvnhaWarning
        expr: |
          group by (cluster, resource) (
            instance:ovnha_status:current == 1 and (ovnha_maintenance_nodes == 0 or ovnha_failed_nodes > 0)
          )
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.resource }} has had a warning for 30 minutes."
          description: Run 'ovnha status' on a database node for the cause and the next step.

      - alert: OvnhaLongMaintenance
        expr: group by (cluster, resource) (ovnha_maintenance_nodes > 0 and instance:ovnha_status:current)
        for: 12h
        labels:
          severity: warning
        annotations:
          summary: A node of {{ $labels.resource }} has been out of service for 12 hours.
          description: Run 'ovnha status' to see which node, and how to return it to service.

      # The generation increases with each promotion.
      - alert: OvnhaFlapping
        expr: |
          max by (cluster, resource) (changes(ovnha_generation[1h])) > 3
            unless on (cluster, resource)
          max_over_time(ovnha_maintenance_nodes[1h]) > 0
        labels:
          severity: warning
        annotations:
          summary: The active role of {{ $labels.resource }} has changed {{ $value }} times in an hour.
          description: Run 'ovnha history' on the active node for the causes.

      # ovnha-backup.timer runs at least every 25 hours.  Only the node that took a backup knows
      # of it, and that node may be down now.
      - alert: OvnhaBackupOld
        expr: |
          time() - max by (cluster, resource) (max_over_time(ovnha_last_backup_timestamp_seconds[2d])) > 26 * 3600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The last backup of {{ $labels.resource }} is {{ $value | humanizeDuration }} old.
          description: Run 'systemctl status ovnha-backup.service' on the nodes that take backups.

      - alert: OvnhaNoBackup
        expr: |
          group by (cluster, resource) (instance:ovnha_status:current)
            unless on (cluster, resource)
          max_over_time(ovnha_last_backup_timestamp_seconds[2d])
        for: 26h
        labels:
          severity: warning
        annotations:
          summary: No node of {{ $labels.resource }} knows of a backup.
          description: Enable ovnha-backup.timer, or run 'ovnha backup' regularly.

      - alert: OvnhaMetricsStale
        expr: time() - node_textfile_mtime_seconds{file=~"(.*/)?ovnha\\.prom"} > 120
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: ovnha.prom on {{ $labels.instance }} is no longer updated.
          description: Run 'systemctl status ovnha-metrics.timer ovnha-metrics.service' on that node.

      - alert: OvnhaMetricsMissing
        expr: absent(ovnha_status{resource!=""})
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: No node exports the metrics of an ovnha resource.
          description: Check that the cluster runs, and that Prometheus scrapes its nodes.
