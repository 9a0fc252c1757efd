description: A TaskManager's Metaspace is 96 % full.
state: healthy
changes:
  jvms: {metaspace_percent: 96.0}
checks:
  FLINK_TASKMANAGERS:
    severity: ok
    objects: []
    causes: [flink.taskmanager.metaspace]
