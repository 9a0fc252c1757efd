description: 'node2/jobmanager: may be cut off from the leader: late.'
state: healthy
changes:
  jobmanagers:
    1: {cut_off: late}
checks:
  FLINK_JOBMANAGER:
    severity: warning
    objects: [node2/jobmanager]
    causes: [flink.jobmanager.cut_off]
