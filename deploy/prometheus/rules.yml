groups:
  - name: conun
    rules:
      - alert: ConunWorkerDown
        expr: up{job="conun"} == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} does not answer."

      - alert: ConunNobodyWorks
        expr: absent(conun_worker_up{job="conun"} == 1)
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "No worker is at work: all are off, starting, or wait for their turn."

      # What a worker that is off had in hand is what it said last.
      - alert: ConunResultsNotShown
        expr: |
          up{job="conun"} == 0
          and on (job, instance) last_over_time(conun_worker_results{state="committed"}[1d]) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} is off and has results to show: start it at once, or their bonds are lost."

      - alert: ConunResultsUndefended
        expr: |
          up{job="conun"} == 0
          and on (job, instance) last_over_time(conun_worker_bonds_at_risk[1d]) > 0
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} is off and cannot answer if its results are challenged: start it again."

      - alert: ConunChainLags
        expr: conun_head_lag_seconds > 300
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} has seen no block for {{ $value | humanizeDuration }}: look at its endpoints."

      - alert: ConunGasLow
        expr: conun_gas_balance < 2 * conun_gas_min_balance
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The operator of {{ $labels.instance }} has only {{ $value }} coins left for transactions."

      - alert: ConunTransactionStuck
        expr: conun_tx_oldest_pending_seconds > 600
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "A transaction of {{ $labels.instance }} has been on its way for {{ $value | humanizeDuration }}."

      - alert: ConunResultRefuted
        expr: increase(conun_slashed_total[1h]) > 0
        labels: { severity: critical }
        annotations:
          summary: "A result of {{ $labels.instance }} did not stand, and cost stake."

      - alert: ConunSeatsGone
        expr: conun_fleet_connected < 0.9 * max_over_time(conun_fleet_connected[1d])
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "Only {{ $value }} seats of {{ $labels.instance }} are left: more than a tenth of today's most are gone."

      - alert: ConunSeatComputedWrongly
        expr: conun_fleet_seat_out == 1
        labels: { severity: warning }
        annotations:
          summary: "The seat {{ $labels.name }} computed wrongly and is out: conun-worker fleet says what to do."

      - alert: ConunMachineComputedWrongly
        expr: conun_worker_state{reason="wrong"} == 1
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} computed wrongly and takes no work: conun-worker why says what to do."
