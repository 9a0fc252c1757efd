description: 'the leader: no JobManager leads.'
state: healthy
changes:
  jobs: $remove
  jobmanagers:
  - {name: prod/flink/node1/jobmanager, error: no JobManager leads}
  - {name: prod/flink/node2/jobmanager, error: no JobManager leads}
  unread: {jobs: no JobManager leads}
checks:
  FLINK_JOBMANAGER:
    severity: critical
    objects: [the leader]
    causes: [flink.jobmanager.no_leader]
