description: No job is running, but slots are in use on node3.
state: healthy
changes:
  declared: $remove
  jobs: []
checks:
  FLINK_TASKMANAGERS:
    severity: ok
    objects: []
    causes: [flink.taskmanager.leaked_slots]
