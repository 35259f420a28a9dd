# Prometheus alerts for one exchange. Scrape the consoles of all its sites.
# Each runbook annotation is a path in the installation directory.
groups:
  - name: everbook
    rules:
      - alert: EverbookNoLeader
        expr: max(everbook_leader_present) == 0
        for: 10s
        labels:
          severity: critical
        annotations:
          summary: >-
            The cluster has no leader and cannot accept orders.
          action: >-
            Run 'everbook status --config FILE' and restart the members that are down. If a majority cannot be
            restarted, follow the runbook to promote a standby.
          runbook: docs/operate/troubleshooting.md#the-quorum-is-lost

      - alert: EverbookNotServing
        expr: max(everbook_serving) == 0 and on () max(everbook_leader_present) == 1
        for: 10s
        labels:
          severity: critical
        annotations:
          summary: >-
            The cluster has a leader, but its clients get no responses.
          action: >-
            Run 'everbook status --config FILE', which gives the leader's reason.
          runbook: docs/operate/troubleshooting.md#the-leader-does-not-serve

      - alert: EverbookMemberAside
        expr: max by (site) (max_over_time(everbook_member_aside_seconds[5m])) > 0
        labels:
          severity: warning
        annotations:
          summary: >-
            The member {{ $labels.site }} stepped aside because it could not serve as the leader.
          action: >-
            Read the reason in that site's log, and check its disks and its firewall. The fault may not show while
            it is a follower.
          runbook: docs/operate/troubleshooting.md#the-leader-does-not-serve

      - alert: EverbookOneLossFromStop
        expr: max(everbook_members_spare) == 0 and on () max(everbook_leader_present) == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: >-
            The cluster will lose its quorum if one more member fails.
          action: >-
            Run 'everbook status --config FILE' to find the member that is down or lags, and restore it.
          runbook: docs/operate/troubleshooting.md#symptoms

      - alert: EverbookMemberLagging
        expr: max by (site) (everbook_member_lagging) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: >-
            The member {{ $labels.site }} does not keep up with the leader. Trading would stall if a majority needed it.
          action: >-
            Check that member's link to the leader, its disk and its CPU. Restart no other member meanwhile.
          runbook: docs/operate/troubleshooting.md#a-member-lags

      - alert: EverbookElectionsWithLivingLeader
        expr: max by (site) (increase(everbook_terms_lost_alive_total[10m])) > 0
        labels:
          severity: warning
        annotations:
          summary: >-
            An unplanned election began while the leader {{ $labels.site }} was running.
          action: >-
            Run 'everbook doctor --config FILE' on that host, and check the site's log for pauses and packet loss.
            Remove the cause, or choose a timers.profile with longer timeouts.
          runbook: docs/operate/troubleshooting.md#unexpected-elections

      - alert: EverbookDiskFillsUp
        expr: min by (site) (predict_linear(everbook_disk_free_bytes[1h], 6 * 3600)) < 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            The disk of {{ $labels.site }} will be full within six hours.
          action: >-
            Enlarge the disk, or run 'everbook journal archive DIR --to DIR --follow' and set retention.minutes.
          runbook: docs/operate/configure.md#journal-retention

      - alert: EverbookDiskShort
        expr: max by (site) (everbook_disk_short) > 0
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.site }} is short of disk space, and is using its reserve.
          action: >-
            Enlarge the disk or remove unrelated files. 'everbook status' shows how much space is needed.
          runbook: docs/operate/troubleshooting.md#disk-space-is-short

      - alert: EverbookOrdersRefused
        expr: max(everbook_orders_refused and everbook_site_leader == 1) > 0
        labels:
          severity: critical
        annotations:
          summary: >-
            A majority of the members is short of disk space, so new orders are rejected.
          action: >-
            Free space on the sites that 'everbook status' names. Trading then resumes by itself.
          runbook: docs/operate/troubleshooting.md#disk-space-is-short

      - alert: EverbookReaderBehind
        expr: >-
          max by (site, reader) (everbook_reader_records_total)
          < on (site) group_left max by (site) (everbook_records_total offset 15m)
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: >-
            The reader {{ $labels.reader }} on {{ $labels.site }} is more than 15 minutes behind, which blocks journal
            retention.
          action: >-
            Start the reader with 'everbook readers --config FILE'. If it is retired, delete its file in
            journal/readers.
          runbook: docs/operate/configure.md#journal-retention

      - alert: EverbookStandbyBehind
        expr: >-
          min by (site) (everbook_standby_lag_seconds) > 5 and on () max(everbook_leader_present) == 1
          or max by (site) (everbook_site_up{kind="standby"}) == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: >-
            The standby {{ $labels.site }} is unreachable or more than 5 s behind. A promotion could lose the commands
            that it lacks.
          action: >-
            Run 'everbook status --config FILE', then 'everbook doctor --config FILE' on the standby's host.
          runbook: docs/operate/disaster-recovery.md#how-a-standby-replicates

      - alert: EverbookWithdrawalsWaiting
        expr: max(everbook_withdrawal_wait_seconds and everbook_site_leader == 1) > 60
        for: 10s
        labels:
          severity: warning
        annotations:
          summary: >-
            A withdrawal has waited more than a minute for the safe mark. Trading is not affected.
          action: >-
            Run 'everbook status --config FILE', and restore the standby that holds the promotion right.
          runbook: docs/operate/troubleshooting.md#withdrawals-wait-for-the-safe-mark

      - alert: EverbookChannelClosed
        expr: max(everbook_channels_closed and everbook_site_leader == 1) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            A wallet service has not resumed its channel since a promotion, so no withdrawal can be committed.
          action: >-
            Start the wallet service. If it cannot return, suspend its channel.
          runbook: docs/operate/troubleshooting.md#a-wallet-service-does-not-return

      - alert: EverbookClocksApart
        expr: max by (site) (abs(everbook_clock_ahead_seconds)) > 0.05
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: >-
            The clock of {{ $labels.site }} is more than 50 ms from the members' median.
          action: >-
            Check time synchronisation on that host, for example with 'chronyc tracking'. To see the offset from each
            site, run 'everbook doctor --config FILE'.
          runbook: docs/operate/troubleshooting.md#symptoms

      - alert: EverbookEngineTimeAhead
        expr: max(everbook_engine_time_ahead_seconds and on (site) everbook_site_leader == 1) > 1
        for: 10s
        labels:
          severity: critical
        annotations:
          summary: >-
            Engine time is {{ $value | humanizeDuration }} ahead of the leader's clock, so timers and throttles wait.
          action: >-
            Correct the clocks, and decide whether to wait or to restore. Dead man's switches do not fire meanwhile.
          runbook: docs/operate/troubleshooting.md#engine-time-is-ahead

      # A gateway that was retired on purpose leaves this alert after an hour.
      - alert: EverbookGatewayDown
        expr: >-
          max by (instance) (last_over_time(everbook_gateway_ready[1h]))
          unless on (instance) everbook_gateway_ready == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: >-
            The gateway {{ $labels.instance }} is not ready or does not respond.
          action: >-
            Read its log and its /health/ready, and check that its customers have moved to another gateway.
          runbook: docs/operate/monitor.md#requests-of-customers

      # Orders and cancels are separate kinds, so that many successful queries do not hide their failures.
      - alert: EverbookRequestsFailing
        expr: >-
          sum by (instance, kind)
          (rate(everbook_gateway_rejections_total{reason=~"UNAVAILABLE|IN_DOUBT|BUSY|INTERNAL_ERROR",kind!="other"}[1m]))
          / sum by (instance, kind) (rate(everbook_gateway_requests_total[1m])) > 0.01
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: >-
            The gateway {{ $labels.instance }} fails {{ $value | humanizePercentage }} of its {{ $labels.kind }} requests.
          action: >-
            Read the gateway's log, and run 'everbook status --config FILE'.
          runbook: docs/operate/monitor.md#requests-of-customers

      - alert: EverbookOrdersRejected
        expr: >-
          sum by (reason) (rate(everbook_gateway_rejections_total{kind="order"}[5m])) > 1
          > scalar(sum(rate(everbook_gateway_requests_total{kind="order"}[5m]))) / 2
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            More than half of all orders are rejected with {{ $labels.reason }}.
          action: >-
            Check recent changes of instruments, limits and keys. A single customer's faulty program can also cause this.
          runbook: docs/operate/monitor.md#requests-of-customers

      # Keep the threshold well above the round trips from a gateway to the leader and from there to a majority.
      - alert: EverbookOrdersSlow
        expr: >-
          histogram_quantile(0.99,
          sum by (instance, le) (rate(everbook_gateway_request_seconds_bucket{kind=~"order|cancel"}[2m]))) > 0.5
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            More than 1% of the orders and cancels at the gateway {{ $labels.instance }} take longer than 500 ms.
          action: >-
            Compare the leader's latency by stage. If that is normal, check the gateway's CPU and its link to the leader.
          runbook: docs/operate/monitor.md#command-latency-by-stage

      - alert: EverbookEventsDropped
        expr: max by (site) (rate(everbook_egress_dropped_total[2m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            The leader {{ $labels.site }} keeps dropping events, because a client does not receive them fast enough.
          action: >-
            Check the CPU, the garbage collection and the links of the gateways and the Java clients.
          runbook: docs/operate/monitor.md#status

      - alert: EverbookHistoryLagging
        expr: >-
          min(everbook_history_lag_seconds) > 5
          or (count(last_over_time(everbook_history_lag_seconds[1d]))
          unless count(everbook_history_lag_seconds unless everbook_history_ready == 0))
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: >-
            The history database is behind the exchange, or its writer is gone, so history requests fail.
          action: >-
            Read the log of 'everbook history', and check the database. Act before the sites delete the missing records.
          runbook: docs/operate/history.md#when-something-fails

      - alert: EverbookRetentionFailing
        expr: max(max_over_time(everbook_history_retention_failing[5m])) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: >-
            The history writer cannot export or drop expired rows, so the database keeps growing.
          action: >-
            Read the cause in the log of 'everbook history', and check the space in history.archiveDir.
          runbook: docs/operate/history.md#retention

      - alert: EverbookCertificateExpiring
        expr: max by (instance) (last_over_time(everbook_gateway_certificate_expiry_timestamp_seconds[1h])) - time() < 14 * 86400
        labels:
          severity: warning
        annotations:
          summary: >-
            The TLS certificate of the gateway {{ $labels.instance }} expires within 14 days, or has expired.
          action: >-
            Replace the files in tls.certificate and tls.key, and restart the gateways one at a time.
          runbook: docs/operate/monitor.md#absent-and-restarting-processes

      - alert: EverbookNoBackup
        expr: max(everbook_leader_present) unless max(max_over_time(everbook_backup_timestamp_seconds[7d])) > 0
        for: 6h
        labels:
          severity: warning
        annotations:
          summary: >-
            No backup of the exchange has succeeded.
          action: >-
            Start 'everbook backup --follow', or read its log.
          runbook: docs/operate/backup.md#start-a-backup

      # The range keeps the alert firing when the site that was backed up no longer responds.
      - alert: EverbookBackupOld
        expr: time() - (max(max_over_time(everbook_backup_timestamp_seconds[7d])) > 0) > 900
        labels:
          severity: warning
        annotations:
          summary: >-
            The newest backup is more than 15 minutes old.
          action: >-
            Read the log of 'everbook backup --follow', and repair the target or start the command again.
          runbook: docs/operate/backup.md#when-something-fails

      - alert: EverbookLimitNear
        expr: max by (limit) (everbook_gateway_limit_used_ratio) >= 0.8
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: >-
            At least 80% of {{ $labels.limit }} is in use.
          action: >-
            Raise an engine limit with 'everbook limits'. For gateway.maxConnections, raise it or add a gateway.
          runbook: docs/integrate/customers.md#limits

      - alert: EverbookLogicOutdated
        expr: max(everbook_logic_version) < min(everbook_logic_version_supported)
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: >-
            The exchange runs logic version {{ $value }}, although its sites support a newer one.
          action: >-
            Upgrade gateways and clients. When you no longer need to roll back, run 'everbook upgrade commit'.
          runbook: docs/operate/upgrade.md#upgrade

      - alert: EverbookChainsUnequal
        expr: max(everbook_sites_differing) > 0 or max(everbook_halted_differing) > 0 or max(everbook_site_superseded) > 0
        labels:
          severity: critical
        annotations:
          summary: >-
            A site's journal has diverged from the others.
          action: >-
            Move the halted or superseded site's directory aside and keep it. Find the first differing record with
            'everbook journal diff DIR DIR'. Restore the site with 'everbook site --config FILE --seed-from PEER'.
          runbook: docs/operate/troubleshooting.md#a-site-has-diverged

      # An auction that the engine starts lasts 30 s by default. Keep 'for' above your longest auction-length.
      - alert: EverbookLongAuction
        expr: max by (instrument_id) (everbook_unplanned_auction and on (site) everbook_site_leader == 1) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: >-
            Instrument {{ $labels.instrument_id }} is still in an auction that the engine has started or could not end,
            so nothing trades or is liquidated there.
          action: >-
            Run 'everbook show instruments', and check the price feeds, the entry band and any reopening plan.
          runbook: docs/operate/troubleshooting.md#an-auction-does-not-end

      - alert: EverbookExtensionFailed
        expr: max by (extension) (everbook_extension_failed and on (site) everbook_site_leader == 1) > 0
        labels:
          severity: critical
        annotations:
          summary: >-
            Extension {{ $labels.extension }} has failed, and its instruments are halted.
          action: >-
            Find the exception in a site's output. Activate a repaired version, and then resume the instruments.
          runbook: docs/operate/monitor.md#extensions-and-perpetuals

      - alert: EverbookInstrumentUnpriced
        expr: max by (instrument) (everbook_perpetual_priced) == 0
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ $labels.instrument }} has no index price, so positions can be neither opened nor liquidated.
          action: >-
            Check that enough price feeds are running, and that their sources and clocks are current.
          runbook: docs/operate/monitor.md#extensions-and-perpetuals

      - alert: EverbookFundLosses
        expr: max by (instrument, asset) (increase(everbook_perpetual_fund_paid_total[10m])) > 0
        labels:
          severity: warning
        annotations:
          summary: >-
            The insurance fund in {{ $labels.asset }} has paid for losses in {{ $labels.instrument }}.
          action: >-
            Compare the payments with the limit and the balance in 'everbook perpetual show', and check the index.
          runbook: docs/operate/troubleshooting.md#the-insurance-fund-pays-for-losses

      - alert: EverbookNegativeEquity
        expr: max by (asset) (everbook_perpetual_negative_equity) > 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: >-
            Accounts have a negative equity of {{ $value }} {{ $labels.asset }} that no liquidation has covered.
          action: >-
            Run 'everbook perpetual show', and check that the perpetuals are priced and trading and that the fund can pay.
          runbook: docs/operate/troubleshooting.md#equity-is-negative-or-withdrawals-are-suspended

      # The pause after an outage suspends withdrawals for at least the grace, which is one minute by default.
      - alert: EverbookWithdrawalsSuspended
        expr: max by (asset) (everbook_perpetual_withdrawals_suspended) > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: >-
            Withdrawals of new gains in {{ $labels.asset }} are suspended, because a loss in a perpetual may be uncovered.
          action: >-
            Run 'everbook perpetual show', and look for negative equity, a pause or a final settlement.
          runbook: docs/operate/troubleshooting.md#equity-is-negative-or-withdrawals-are-suspended

      # The next two alerts stand in for all those that an absent or restarting process cannot raise. They look at a period, so
      # that a short life does not reset them.
      - alert: EverbookProcessDown
        expr: >-
          (avg by (instance) (avg_over_time(up{job=~"everbook.*"}[2m])) < 0.5
          or max by (site) (avg_over_time(everbook_site_up{kind="member"}[2m])) < 0.5)
          and on () count(everbook_leader_present)
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.instance }}{{ $labels.site }} is down most of the time, so its own alerts cannot fire.
          action: >-
            Read the process's log with 'journalctl -u "everbook-*"'. If it is retired, remove its scrape target.
          runbook: docs/operate/monitor.md#absent-and-restarting-processes

      - alert: EverbookProcessRestarting
        expr: >-
          max by (site) (changes(everbook_jvm_start_timestamp_seconds[15m])) > 3
          or max by (instance) (changes(everbook_gateway_start_timestamp_seconds[15m])) > 3
          or max by (instance) (changes(everbook_history_start_timestamp_seconds[15m])) > 3
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.instance }}{{ $labels.site }} keeps restarting, which resets its own alerts.
          action: >-
            Find the reason for its exits with 'journalctl -u "everbook-*"'.
          runbook: docs/operate/monitor.md#absent-and-restarting-processes

      - alert: EverbookUnwatched
        expr: absent(everbook_leader_present)
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: >-
            Prometheus cannot scrape any console, so no other Everbook alert can fire.
          action: >-
            Run 'everbook console --config FILE' on each site's host, and check the scrape targets.
          runbook: docs/operate/monitor.md#prometheus-and-grafana
