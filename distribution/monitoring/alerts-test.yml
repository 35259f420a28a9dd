# Run with 'promtool test rules alerts-test.yml'. Each case lists all alerts that fire after 30 minutes.
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - name: a healthy cluster near every threshold
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_members_spare', values: '1x40'}
      - {series: 'everbook_serving', values: '1x40'}
      - {series: 'everbook_member_aside_seconds{site="b"}', values: '0x20 10 0x19'}
      - {series: 'everbook_member_lagging{site="b"}', values: '0x29 1 0x10'}
      - {series: 'everbook_terms_lost_alive_total{site="a"}', values: '2x40'}
      - {series: 'everbook_disk_free_bytes{site="a"}', values: '100000-10x40'}
      - {series: 'everbook_records_total{site="a"}', values: '0+100x40'}
      - {series: 'everbook_reader_records_total{site="a",reader="r"}', values: '0x10 100+100x29'}
      - {series: 'everbook_standby_lag_seconds{site="s"}', values: '1x40'}
      - {series: 'everbook_site_up{site="s",kind="standby"}', values: '1x40'}
      - {series: 'everbook_clock_ahead_seconds{site="a"}', values: '0.04x40'}
      - {series: 'everbook_site_leader{site="a"}', values: '1x40'}
      - {series: 'everbook_site_leader{site="b"}', values: '0x40'}
      - {series: 'everbook_engine_time_ahead_seconds{site="a"}', values: '0.04x40'}
      - {series: 'everbook_engine_time_ahead_seconds{site="b"}', values: '60x40'}
      - {series: 'everbook_sites_differing{site="a"}', values: '0x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: []

  - name: a lost majority
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '0x40'}
      - {series: 'everbook_members_spare', values: '-1x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{alertname="EverbookNoLeader"}', value: 1}]

  - name: an election in progress with a bare majority
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '0x40'}
      - {series: 'everbook_members_spare', values: '0x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{alertname="EverbookNoLeader"}', value: 1}]

  - name: a leader that does not serve
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_serving', values: '0x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{alertname="EverbookNotServing"}', value: 1}]

  - name: a leader that has stepped aside
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_member_aside_seconds{site="a"}', values: '0x27 10 0x12'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{alertname="EverbookMemberAside"}', value: 1}]

  - name: a lost member
    interval: 1m
    input_series:
      - {series: 'everbook_members_spare', values: '0x40'}
      - {series: 'everbook_leader_present', values: '1x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{alertname="EverbookOneLossFromStop"}', value: 1}]

  - name: a member of five that lags
    interval: 1m
    input_series:
      - {series: 'everbook_members_spare', values: '1x40'}
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_member_lagging{site="b"}', values: '1x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{alertname="EverbookMemberLagging"}', value: 1}]

  - name: one isolated console while another sees the leader
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present{instance="cut"}', values: '0x40'}
      - {series: 'everbook_leader_present{instance="healthy"}', values: '1x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: []

  - name: an election while the leader is running
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_terms_lost_alive_total{site="a"}', values: '0x25 1x14'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{alertname="EverbookElectionsWithLivingLeader"}', value: 1}]

  - name: a disk that fills
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_disk_free_bytes{site="a"}', values: '100000-300x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{alertname="EverbookDiskFillsUp"}', value: 1}]

  - name: a stalled reader
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_records_total{site="a"}', values: '0+100x40'}
      - {series: 'everbook_reader_records_total{site="a",reader="r"}', values: '500x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{alertname="EverbookReaderBehind"}', value: 1}]

  - name: a standby that lags
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_standby_lag_seconds{site="s"}', values: '6x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{alertname="EverbookStandbyBehind"}', value: 1}]

  - name: an unreachable standby
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_site_up{site="s",kind="standby"}', values: '0x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{alertname="EverbookStandbyBehind"}', value: 1}]

  - name: a clock that is behind
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_clock_ahead_seconds{site="a"}', values: '-0.06x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{alertname="EverbookClocksApart"}', value: 1}]

  - name: engine time that is ahead of the leader's clock
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_site_leader{site="a"}', values: '1x40'}
      - {series: 'everbook_engine_time_ahead_seconds{site="a"}', values: '28800-60x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{alertname="EverbookEngineTimeAhead"}', value: 1}]

  - name: diverged journals
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_sites_differing{site="a"}', values: '1x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{alertname="EverbookChainsUnequal"}', value: 1}]

  - name: a site that halted before the others detected its divergence
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_sites_differing{site="a"}', values: '0x40'}
      - {series: 'everbook_halted_differing{site="b"}', values: '1x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{alertname="EverbookChainsUnequal"}', value: 1}]

  - name: a standby on another chain
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_site_superseded{site="s"}', values: '1x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{alertname="EverbookChainsUnequal"}', value: 1}]

  - name: a withdrawal that waits
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_site_leader{site="a"}', values: '1x40'}
      - {series: 'everbook_withdrawal_wait_seconds{site="a"}', values: '61x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{alertname="EverbookWithdrawalsWaiting"}', value: 1}]

  - name: a channel that stays closed
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_site_leader{site="a"}', values: '1x40'}
      - {series: 'everbook_channels_closed{site="a"}', values: '1x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{alertname="EverbookChannelClosed"}', value: 1}]

  - name: a current backup of one site
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_backup_timestamp_seconds{site="a"}', values: '0+60x40'}
      - {series: 'everbook_backup_timestamp_seconds{site="b"}', values: '0x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: []

  - name: no backup was ever made
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_backup_timestamp_seconds{site="a"}', values: '0x40'}
      - {series: 'everbook_backup_timestamp_seconds{site="b"}', values: '0x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: []

  - name: the site that was backed up is lost
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_backup_timestamp_seconds{site="a"}', values: '0+60x5'}
      - {series: 'everbook_backup_timestamp_seconds{site="b"}', values: '0x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{alertname="EverbookBackupOld"}', value: 1}]

  - name: the last site is upgraded after 90 minutes, and the upgrade is not committed
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x180'}
      - {series: 'everbook_logic_version{site="a"}', values: '6x180'}
      - {series: 'everbook_logic_version_supported{site="a"}', values: '7x180'}
      - {series: 'everbook_logic_version_supported{site="b"}', values: '6x89 7x90'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 80m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 170m
        exp_samples: [{labels: '{alertname="EverbookLogicOutdated"}', value: 1}]

  - name: withdrawals and channels as a stale site last saw them
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_site_leader{site="a"}', values: '1x40'}
      - {series: 'everbook_withdrawal_wait_seconds{site="a"}', values: '60x40'}
      - {series: 'everbook_site_leader{site="b"}', values: '0x40'}
      - {series: 'everbook_withdrawal_wait_seconds{site="b"}', values: '900x40'}
      - {series: 'everbook_channels_closed{site="b"}', values: '1x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: []

  - name: the history writer keeps up, lags, recovers and disappears
    interval: 1m
    input_series:
      - {series: 'everbook_history_lag_seconds', values: '0x9 60x9 0x9'}
    promql_expr_test:
      - expr: count(ALERTS{alertname="EverbookHistoryLagging", alertstate="firing"})
        eval_time: 8m
        exp_samples: []
      - expr: count(ALERTS{alertname="EverbookHistoryLagging", alertstate="firing"})
        eval_time: 18m
        exp_samples: [{labels: '{}', value: 1}]
      - expr: count(ALERTS{alertname="EverbookHistoryLagging", alertstate="firing"})
        eval_time: 28m
        exp_samples: []
      - expr: count(ALERTS{alertname="EverbookHistoryLagging", alertstate="firing"})
        eval_time: 45m
        exp_samples: [{labels: '{}', value: 1}]

  - name: a majority is short of disk space
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_site_leader{site="a"}', values: '1x40'}
      - {series: 'everbook_disk_short{site="a"}', values: '1x40'}
      - {series: 'everbook_orders_refused{site="a"}', values: '1x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="EverbookDiskShort"}', value: 1}
          - {labels: '{alertname="EverbookOrdersRefused"}', value: 1}

  - name: sign-ups approach a limit
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_gateway_limit_used_ratio{limit="engine.maxSessions"}', values: '0.8x40'}
      - {series: 'everbook_gateway_limit_used_ratio{limit="engine.maxOrders"}', values: '0.79x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{alertname="EverbookLimitNear"}', value: 1}]

  - name: one extension has failed and one perpetual is unpriced
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_site_leader{site="a"}', values: '1x40'}
      - {series: 'everbook_extension_failed{site="a",extension="100"}', values: '1x40'}
      - {series: 'everbook_extension_failed{site="a",extension="1"}', values: '0x40'}
      - {series: 'everbook_extension_failed{site="behind",extension="1"}', values: '1x40'}
      - {series: 'everbook_perpetual_priced{instrument="BTC-PERP"}', values: '0x40'}
      - {series: 'everbook_perpetual_priced{instrument="ETH-PERP"}', values: '1x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="EverbookExtensionFailed"}', value: 1}
          - {labels: '{alertname="EverbookInstrumentUnpriced"}', value: 1}

  - name: the fund pays once, an hour begins, and it pays less than in the hour before
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x70'}
      - {series: 'everbook_perpetual_fund_paid_total{instrument="BTC-PERP",asset="USDT"}', values: '0x9 500x29 0x19 20x9'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples: [{labels: '{alertname="EverbookFundLosses"}', value: 1}]
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 42m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 62m
        exp_samples: [{labels: '{alertname="EverbookFundLosses"}', value: 1}]

  - name: a brief deficit and pause, and then a lasting deficit in an asset with two perpetuals
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_perpetual_negative_equity{instrument="BTC-PERP",asset="USDT"}', values: '0x9 7 0x9 7x19'}
      - {series: 'everbook_perpetual_negative_equity{instrument="ETH-PERP",asset="USDT"}', values: '0x9 7 0x9 7x19'}
      - {series: 'everbook_perpetual_withdrawals_suspended{instrument="BTC-PERP",asset="USDT"}', values: '0x8 1 1 0x9 1x19'}
      - {series: 'everbook_perpetual_withdrawals_suspended{instrument="ETH-PERP",asset="USDT"}', values: '0x8 1 1 0x9 1x19'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="EverbookNegativeEquity"}', value: 1}
          - {labels: '{alertname="EverbookWithdrawalsSuspended"}', value: 1}

  - name: a short auction, one that only a stale site sees, and a long one
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_site_leader{site="a"}', values: '1x40'}
      - {series: 'everbook_site_leader{site="b"}', values: '0x40'}
      - {series: 'everbook_unplanned_auction{site="a",instrument_id="1"}', values: '_x10 1 stale'}
      - {series: 'everbook_unplanned_auction{site="b",instrument_id="2"}', values: '1x40'}
      - {series: 'everbook_unplanned_auction{site="a",instrument_id="3"}', values: '_x20 1x20'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{alertname="EverbookLongAuction"}', value: 1}]

  - name: a gateway that restarts, is not ready for long, and disappears
    interval: 30s
    input_series:
      - {series: 'everbook_leader_present', values: '1x200'}
      - {series: 'everbook_gateway_ready{instance="a"}', values: '1x9 0 0 1x17 0x19 1x9 stale'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="EverbookGatewayDown"}', value: 1}]
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 28m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{alertname="EverbookGatewayDown"}', value: 1}]
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 95m
        exp_samples: []

  - name: ordinary rejections and a failover, and then lasting failures
    interval: 30s
    input_series:
      - {series: 'everbook_leader_present', values: '1x200'}
      - {series: 'everbook_gateway_requests_total{instance="a",kind="order"}', values: '0+1000x80'}
      - {series: 'everbook_gateway_rejections_total{instance="a",kind="order",reason="INSUFFICIENT_BALANCE"}', values: '0+300x80'}
      - {series: 'everbook_gateway_rejections_total{instance="a",kind="order",reason="IN_DOUBT"}', values: '0x19 200x19 200+50x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m30s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{alertname="EverbookRequestsFailing"}', value: 1}]

  - name: most orders are rejected
    interval: 30s
    input_series:
      - {series: 'everbook_leader_present', values: '1x200'}
      - {series: 'everbook_gateway_requests_total{instance="a",kind="order"}', values: '0+1000x80'}
      - {series: 'everbook_gateway_rejections_total{instance="a",kind="order",reason="WRONG_STATE"}', values: '0x39 0+900x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 19m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 35m
        exp_samples: [{labels: '{alertname="EverbookOrdersRejected"}', value: 1}]

  - name: orders become slow
    interval: 30s
    input_series:
      - {series: 'everbook_leader_present', values: '1x200'}
      - {series: 'everbook_gateway_request_seconds_bucket{instance="a",kind="order",le="0.5"}', values: '0+1000x39 39000+900x40'}
      - {series: 'everbook_gateway_request_seconds_bucket{instance="a",kind="order",le="1.0"}', values: '0+1000x39 39000+1000x40'}
      - {series: 'everbook_gateway_request_seconds_bucket{instance="a",kind="order",le="+Inf"}', values: '0+1000x39 39000+1000x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 19m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 35m
        exp_samples: [{labels: '{alertname="EverbookOrdersSlow"}', value: 1}]

  - name: events are dropped once, and then continuously
    interval: 30s
    input_series:
      - {series: 'everbook_leader_present', values: '1x200'}
      - {series: 'everbook_egress_dropped_total{site="a"}', values: '0x9 50x29 50+5x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 11m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 35m
        exp_samples: [{labels: '{alertname="EverbookEventsDropped"}', value: 1}]

  - name: no console
    interval: 1m
    input_series:
      - {series: 'up', values: '0x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{alertname="EverbookUnwatched"}', value: 1}]

  - name: the history writer exits at once, and each start resets its lag
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_history_lag_seconds{instance="w"}', values: '0x40'}
      - {series: 'everbook_history_ready{instance="w"}', values: '0x40'}
      - {series: 'everbook_history_start_timestamp_seconds{instance="w"}', values: '0+60x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="EverbookHistoryLagging"}', value: 1}
          - {labels: '{alertname="EverbookProcessRestarting"}', value: 1}

  - name: a service never starts, and a member is down
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'up{job="everbook",instance="w"}', values: '0x40'}
      - {series: 'up{job="other",instance="x"}', values: '0x40'}
      - {series: 'everbook_site_up{site="b",kind="member"}', values: '0x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="EverbookProcessDown"}', value: 2}

  - name: a site and a gateway keep restarting, and another site is restarted once
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_jvm_start_timestamp_seconds{site="a"}', values: '0+60x40'}
      - {series: 'everbook_jvm_start_timestamp_seconds{site="b"}', values: '0x25 9x14'}
      - {series: 'everbook_gateway_start_timestamp_seconds{instance="g"}', values: '0+60x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="EverbookProcessRestarting"}', value: 2}

  - name: retention fails, and one of two certificates expires soon
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x40'}
      - {series: 'everbook_history_retention_failing', values: '1x40'}
      - {series: 'everbook_gateway_certificate_expiry_timestamp_seconds{instance="g"}', values: '1200000x40'}
      - {series: 'everbook_gateway_certificate_expiry_timestamp_seconds{instance="h"}', values: '1300000x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="EverbookCertificateExpiring"}', value: 1}
          - {labels: '{alertname="EverbookRetentionFailing"}', value: 1}

  - name: no backup ever succeeds
    interval: 1m
    input_series:
      - {series: 'everbook_leader_present', values: '1x400'}
      - {series: 'everbook_backup_timestamp_seconds{site="a"}', values: '0x400'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5h
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 390m
        exp_samples:
          - {labels: '{alertname="EverbookNoBackup"}', value: 1}
