description: 'counting: not running: Flink has no job of this name.'
state: healthy
changes:
  leader: $remove
  taskmanagers: $remove
  taken_at: '2027-01-10T02:43:28.631642Z'
  expected:
  - {name: prod/flink/node1/resourcemanager, host: node1, role: resourcemanager}
  declared: [counting]
  jobmanagers:
  - {name: counting (application_1_0001), answers: null, error: 'connection refused: nothing listens there (http://127.0.0.1:1)'}
  jobs: []
  unread: {jobs/counting (application_1_0001): 'connection refused: nothing listens there (http://127.0.0.1:1)'}
checks:
  FLINK_JOB_MISSING:
    severity: unknown
    objects: [counting, counting (application_1_0001)]
    causes: [flink.jobs.unread]
