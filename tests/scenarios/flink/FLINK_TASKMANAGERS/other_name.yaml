description: 'node3/taskmanager: it is not registered.'
state: healthy
changes:
  taskmanagers:
    0: {instance: $remove}
    1: {instance: $remove}
    2: {instance: $remove}
checks:
  FLINK_TASKMANAGERS:
    severity: critical
    objects: [node3/taskmanager, node4/taskmanager, node5/taskmanager]
    causes: [flink.taskmanager.other_name]
