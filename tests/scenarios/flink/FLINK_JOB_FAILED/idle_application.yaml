description: orders/application_1652000000000_0001 still holds its container 30 m after its last job ended.
source: https://github.com/DataLinkDC/dinky/issues/487
state: healthy
changes:
  declared: $remove
  taskmanagers: $remove
  expected:
  - {name: prod/flink/node1/resourcemanager, host: node1, role: resourcemanager}
  jobmanagers:
  - name: orders/application_1652000000000_0001
    setup: {dedicated: true}
  jobs:
    0: {tasks_running: $remove, state: FAILED, in_state_s: 1800.0, jobmanager: orders/application_1652000000000_0001}
checks:
  FLINK_JOB_FAILED:
    severity: warning
    objects: [orders]
    causes: [flink.job.failed, flink.job.idle_application]
