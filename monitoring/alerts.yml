# Alerts for one exchange, over the consoles of all its sites. docs/operate/troubleshooting.md says more of each.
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
            No site leads: no order is taken.
          action: >-
            ./everbook status --config FILE. Start the members that are silent. If they stay away, ./everbook
            promote --config FILE --reason TEXT at the standby that has the right.

      - alert: EverbookOneLossFromStop
        expr: max(everbook_members_spare) == 0 and on () max(everbook_leader_present) == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: >-
            One more loss stops the exchange.
          action: >-
            ./everbook status --config FILE names the member that is missing. Start it: ./everbook site --config
            FILE.

      - alert: EverbookElectionsWithLivingLeader
        expr: max by (site) (increase(everbook_terms_lost_alive_total[10m])) > 0
        labels:
          severity: warning
        annotations:
          summary: >-
            There was an election that nobody asked for, while {{ $labels.site }} led and lived.
          action: >-
            ./everbook doctor --config FILE there, and read the WARN lines of its log. Look for pauses and lost
            packets, or set a wider timers.profile.

      - alert: EverbookDiskFillsUp
        expr: min by (site) (predict_linear(everbook_disk_free_bytes[1h], 6 * 3600)) < 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            The disk of {{ $labels.site }} is full within six hours.
          action: >-
            Enlarge it, or set a retention and run ./everbook journal archive DIR --to DIR --follow.

      - alert: EverbookReaderBehind
        expr: >-
          max by (site, reader) (everbook_reader_records_total)
          < on (site) group_left max by (site) (everbook_records_total offset 15m)
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: >-
            The reader {{ $labels.reader }} at {{ $labels.site }} is more than 15 minutes behind, and keeps the
            journal from being cut.
          action: >-
            Start it: ./everbook readers --config FILE. If it is gone for good, delete its file in journal/readers.

      - alert: EverbookStandbyBehind
        expr: >-
          min by (site) (everbook_standby_lag_seconds) > 5 and on () max(everbook_leader_present) == 1
          or max by (site) (everbook_site_up{kind="standby"}) == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: >-
            The standby {{ $labels.site }} is silent or more than 5 s behind: a promotion would lose that much.
          action: >-
            ./everbook status --config FILE, then ./everbook doctor --config FILE there.

      - alert: EverbookClocksApart
        expr: max by (site) (abs(everbook_clock_ahead_seconds)) > 0.05
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: >-
            The clock of {{ $labels.site }} is more than 50 ms from the others.
          action: >-
            chronyc tracking there; ./everbook doctor --config FILE shows it against each site.

      - alert: EverbookChainsUnequal
        expr: max(everbook_sites_differing) > 0 or max(everbook_halted_differing) > 0
        labels:
          severity: critical
        annotations:
          summary: >-
            Sites have unequal records.
          action: >-
            Keep the directory of the site that halts. ./everbook journal diff DIR DIR names the record; then
            ./everbook site --config FILE --seed-from PEER.

      - alert: EverbookUnwatched
        expr: absent(everbook_leader_present)
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: >-
            No console is scraped, so no other alert can fire.
          action: >-
            ./everbook console --config FILE on the machine of each site.
