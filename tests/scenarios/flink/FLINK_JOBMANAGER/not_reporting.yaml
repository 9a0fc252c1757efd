description: The JobManagers respond, but the list of jobs times out.
state: healthy
changes:
  jobs: null
  unread: {jobs: timed out}
checks:
  FLINK_JOBMANAGER:
    severity: critical
    objects: [the leader]
    causes: [flink.jobmanager.not_reporting]
