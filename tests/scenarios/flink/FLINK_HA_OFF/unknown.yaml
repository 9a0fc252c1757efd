description: 'Unknown: no JobManager reports its configuration.'
source: https://github.com/GoogleCloudPlatform/flink-on-k8s-operator/issues/464
state: healthy
changes:
  leader: $remove
  jobs: $remove
  jobmanagers:
    0: {setup: $remove, answers: false, error: refused}
    1: {setup: $remove, answers: false, error: refused}
checks:
  FLINK_HA_OFF:
    severity: unknown
    objects: []
    causes: [flink.ha.unknown]
