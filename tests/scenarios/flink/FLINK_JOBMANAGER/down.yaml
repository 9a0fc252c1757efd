description: 'node1/jobmanager: refused.'
source: https://github.com/GoogleCloudPlatform/flink-on-k8s-operator/issues/464
state: healthy
changes:
  leader: $remove
  jobs: $remove
  jobmanagers:
    0: {setup: $remove, answers: false, error: refused}
    1: {setup: $remove, answers: false, error: refused}
checks:
  FLINK_JOBMANAGER:
    severity: critical
    objects: [node1/jobmanager, node2/jobmanager]
    causes: [flink.jobmanager.down]
