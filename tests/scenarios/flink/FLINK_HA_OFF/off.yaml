description: 'node1/jobmanager: HA is off, so it is a separate cluster and not a standby.'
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
  FLINK_HA_OFF:
    severity: critical
    objects: [node1/jobmanager, node2/jobmanager]
    causes: [flink.ha.off]
