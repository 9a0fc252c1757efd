# Alerts on what `bdops check --textfile FILE` or `-o prometheus` writes. Copy it, and change what is not so at your place.
groups:
  - name: bdops
    rules:
      - alert: BdopsCheckCritical
        expr: bdops_check_severity == 2
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.subject }}: {{ $labels.code }} is critical"
          description: "Run `bdops check {{ $labels.subject }}`, and `bdops why {{ $labels.code }}` for the cause."
      - alert: BdopsCheckWarning
        expr: bdops_check_severity == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.subject }}: {{ $labels.code }} warns"
          description: "Run `bdops check {{ $labels.subject }}`."
      - alert: BdopsCheckUnknown
        expr: bdops_check_severity == 3
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.subject }}: nobody knows {{ $labels.code }}"
          description: "What the check needs could not be read: `bdops check {{ $labels.subject }}` says why."
      - alert: BdopsCheckFlaps
        expr: changes((bdops_check_severity > bool 0)[2h:5m]) >= 4
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.subject }}: {{ $labels.code }} flaps"
          description: "It went bad and came back at least twice in two hours: `bdops check {{ $labels.subject }} --since 2h`."
      # The checks run every five minutes: three runs were left out.
      - alert: BdopsCheckNotRun
        expr: time() - bdops_check_last_run_timestamp_seconds > 1200
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.subject }} was not checked for {{ $value | humanizeDuration }}"
          description: "cron on {{ $labels.instance }}: `bdops cron print`, and the mail of the last run."
      # The rule before needs a file to look at.
      - alert: BdopsCheckGone
        expr: absent_over_time(bdops_check_last_run_timestamp_seconds[1h])
        labels: {severity: critical}
        annotations:
          summary: "no machine has run bdops check for an hour"
          description: "Is the textfile where the node exporter looks (--collector.textfile.directory)?"
      - alert: BdopsCheckNoAnswer
        expr: time() - bdops_check_last_success_timestamp_seconds > 3600
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.subject }}: some check has had no answer for {{ $value | humanizeDuration }}"
          description: "Run `bdops check {{ $labels.subject }}`: what is UNKNOWN in it?"
      - alert: BdopsDiskFills
        expr: >-
          predict_linear(bdops_check_value{code=~"HOST_DISK_USE|KAFKA_DISK_USE|HDFS_CAPACITY",unit="%"}[1d], 4 * 86400) > 100
          and bdops_check_value{code=~"HOST_DISK_USE|KAFKA_DISK_USE|HDFS_CAPACITY",unit="%"} > 50
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.subject }}: {{ $labels.name }} is full within four days"
          description: "As it grew in the last day. `bdops check {{ $labels.subject }} --since 7d` has the trend without its wild values."
  - name: bdops-planned-work
    rules:
      # Not for people: alertmanager.yaml uses it to inhibit other alerts about the host.
      - alert: BdopsPlannedWork
        expr: bdops_job_instance > time()
        labels: {severity: none}
        annotations:
          summary: "{{ $labels.server }} is down for job {{ $labels.job_id }}"
          description: "The job has stopped the server on purpose. `bdops check {{ $labels.cluster }}` shows what it mutes."
