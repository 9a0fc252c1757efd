description: 'orders: not running: Flink has no job of this name.'
source: https://github.com/GoogleCloudPlatform/flink-on-k8s-operator/issues/447
state: healthy
changes:
  expected:
    4: $remove
    1: {name: prod/flink/node3/taskmanager, host: node3, role: taskmanager}
    2: {name: prod/flink/node4/taskmanager, host: node4}
    3: {name: prod/flink/node5/taskmanager, host: node5}
  jobmanagers: {1: $remove}
  jobs: []
checks:
  FLINK_JOB_MISSING:
    severity: critical
    objects: [orders]
    causes: [flink.job.not_running]
