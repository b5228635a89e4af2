# promtool test rules rules.test.yml
rule_files: [rules.yml]
evaluation_interval: 1m

tests:
  - name: a worker that stops with results in hand
    interval: 1m
    input_series:
      - series: up{job="conun", instance="a"}
        values: "1x10 0x30"
      - series: conun_worker_up{job="conun", instance="a"}
        values: "1x10 stale"
      - series: conun_worker_results{job="conun", instance="a", state="committed"}
        values: "2x10 stale"
      - series: conun_worker_results{job="conun", instance="a", state="revealed"}
        values: "0x10 stale"
      - series: conun_worker_bonds_at_risk{job="conun", instance="a"}
        values: "5x10 stale"
    alert_rule_test:
      - { eval_time: 10m, alertname: ConunResultsNotShown }
      - eval_time: 13m
        alertname: ConunResultsNotShown
        exp_alerts:
          - exp_labels: { severity: critical, job: conun, instance: a }
            exp_annotations:
              summary: "a is off and has results to show: start it at once, or their bonds are lost."
      - { eval_time: 14m, alertname: ConunWorkerDown }
      - eval_time: 17m
        alertname: ConunWorkerDown
        exp_alerts:
          - exp_labels: { severity: warning, job: conun, instance: a }
            exp_annotations: { summary: "a does not answer." }
      - eval_time: 17m
        alertname: ConunNobodyWorks
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: "No worker is at work: all are off, starting, or wait for their turn."
      - { eval_time: 20m, alertname: ConunResultsUndefended }
      - eval_time: 22m
        alertname: ConunResultsUndefended
        exp_alerts:
          - exp_labels: { severity: critical, job: conun, instance: a }
            exp_annotations:
              summary: "a is off and cannot answer if its results are challenged: start it again."

  - name: a worker that stops with nothing in hand, while another works
    interval: 1m
    input_series:
      - series: up{job="conun", instance="a"}
        values: "1x10 0x30"
      - series: conun_worker_results{job="conun", instance="a", state="committed"}
        values: "0x10 stale"
      - series: conun_worker_bonds_at_risk{job="conun", instance="a"}
        values: "0x10 stale"
      - series: conun_worker_up{job="conun", instance="b"}
        values: "1x40"
    alert_rule_test:
      - { eval_time: 30m, alertname: ConunResultsNotShown }
      - { eval_time: 30m, alertname: ConunResultsUndefended }
      - { eval_time: 30m, alertname: ConunNobodyWorks }

  - name: chain, coins, a stuck transaction and a refuted result
    interval: 1m
    input_series:
      - series: conun_head_lag_seconds{job="conun", instance="a"}
        values: "2x10 60+60x30"
      - series: conun_gas_balance{job="conun", instance="a"}
        values: "0.1x10 0.008x30"
      - series: conun_gas_min_balance{job="conun", instance="a"}
        values: "0.005x40"
      - series: conun_tx_oldest_pending_seconds{job="conun", instance="a"}
        values: "0x10 0+60x30"
      - series: conun_slashed_total{job="conun", instance="a"}
        values: "0x10 10x100"
    alert_rule_test:
      - { eval_time: 10m, alertname: ConunChainLags }
      - { eval_time: 10m, alertname: ConunGasLow }
      - { eval_time: 10m, alertname: ConunTransactionStuck }
      - { eval_time: 10m, alertname: ConunResultRefuted }
      - eval_time: 25m
        alertname: ConunChainLags
        exp_alerts:
          - exp_labels: { severity: critical, job: conun, instance: a }
            exp_annotations: { summary: "a has seen no block for 15m 0s: look at its endpoints." }
      - eval_time: 25m
        alertname: ConunGasLow
        exp_alerts:
          - exp_labels: { severity: warning, job: conun, instance: a }
            exp_annotations: { summary: "The operator of a has only 0.008 coins left for transactions." }
      - eval_time: 25m
        alertname: ConunTransactionStuck
        exp_alerts:
          - exp_labels: { severity: warning, job: conun, instance: a }
            exp_annotations: { summary: "A transaction of a has been on its way for 14m 0s." }
      - eval_time: 25m
        alertname: ConunResultRefuted
        exp_alerts:
          - exp_labels: { severity: critical, job: conun, instance: a }
            exp_annotations: { summary: "A result of a did not stand, and cost stake." }
      - { eval_time: 90m, alertname: ConunResultRefuted }

  - name: seats that left
    interval: 1m
    input_series:
      - series: conun_fleet_connected{job="conun", instance="hub"}
        values: "100x60 95x60 60x120"
    alert_rule_test:
      - { eval_time: 118m, alertname: ConunSeatsGone }
      - eval_time: 200m
        alertname: ConunSeatsGone
        exp_alerts:
          - exp_labels: { severity: warning, job: conun, instance: hub }
            exp_annotations:
              summary: "Only 60 seats of hub are left: more than a tenth of today's most are gone."

  - name: machines that compute wrongly
    interval: 1m
    input_series:
      - series: conun_fleet_seat_out{instance="a", name="pc-7"}
        values: "_ _ 1x5"
      - series: conun_worker_state{instance="b", reason="wrong"}
        values: "0 0 1x5"
    alert_rule_test:
      - { eval_time: 1m, alertname: ConunMachineComputedWrongly }
      - eval_time: 3m
        alertname: ConunSeatComputedWrongly
        exp_alerts:
          - exp_labels: { severity: warning, instance: a, name: pc-7 }
            exp_annotations:
              summary: "The seat pc-7 computed wrongly and is out: conun-worker fleet says what to do."
      - eval_time: 3m
        alertname: ConunMachineComputedWrongly
        exp_alerts:
          - exp_labels: { severity: critical, instance: b, reason: wrong }
            exp_annotations:
              summary: "b computed wrongly and takes no work: conun-worker why says what to do."
