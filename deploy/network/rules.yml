# A member judges itself, so that these, its log and `conun network status` say the same.
groups:
  - name: conun-member
    rules:
      - alert: ConunMemberDown
        expr: up{job="conun-member"} == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} does not answer: start it with `conun network start`."

      - alert: ConunMemberBehind
        expr: conun_member_alert{kind="behind"} == 1
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} is behind the others, or gets no blocks."
          description: "`conun network status` says what to do."

      - alert: ConunMemberDisk
        expr: conun_member_alert{kind="disk"} == 1
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} runs out of disk, or of room for job data."
          description: "`conun network status` says what to do."

      - alert: ConunMemberClock
        expr: conun_member_alert{kind="clock"} == 1
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has a clock that differs from the others'."
          description: "`conun network status` says what to do."

      - alert: ConunMemberPeers
        expr: conun_member_alert{kind="peers"} == 1
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} is in touch with so few members that the chain stands, or one more failure stops it."
          description: "`conun network status` says what to do."

      - alert: ConunMemberCrashes
        expr: conun_member_alert{kind="crashes"} == 1
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has a part that ends by itself."
          description: "`conun network status` says what to do."

      - alert: ConunMemberCopies
        expr: conun_member_alert{kind="copies"} == 1
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} keeps job data that has too few copies."
          description: "`conun network status` says what to do."

      - alert: ConunMemberProtocol
        expr: conun_member_alert{kind="protocol"} == 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} and another validator run releases that do not match."
          description: "`conun network status` says what to do."
