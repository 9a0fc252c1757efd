description: 'orders: not running: Flink has no job of this name, and without HA a restart loses all jobs.'
source: https://github.com/GoogleCloudPlatform/flink-on-k8s-operator/issues/398
state: healthy
changes:
  jobmanagers:
    0:
      setup: {ha: $remove}
    1:
      setup: {ha: $remove}
  jobs: []
checks:
  FLINK_JOB_MISSING:
    severity: critical
    objects: [orders]
    causes: [flink.job.forgotten]
