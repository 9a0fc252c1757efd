description: A TaskManager spends 40 % of its time in garbage collection.
state: healthy
changes:
  jvms: {gc_percent: 40.0}
checks:
  FLINK_TASKMANAGERS:
    severity: ok
    objects: []
    causes: [flink.taskmanager.garbage_collection]
