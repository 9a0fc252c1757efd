description: 'node4/taskmanager: it has sent no heartbeat for 35 s.'
state: healthy
changes:
  taskmanagers:
    1: {silent_s: 35.0}
checks:
  FLINK_TASKMANAGERS:
    severity: warning
    objects: [node4/taskmanager]
    causes: [flink.taskmanager.no_heartbeat]
