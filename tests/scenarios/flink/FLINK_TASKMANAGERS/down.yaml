description: 'node3/taskmanager: it is not registered.'
source: https://github.com/Aleksandr-Filichkin/flink-k8s/issues/1
state: healthy
changes:
  taskmanagers: []
  jobs:
    0:
      tasks_running: $remove
      state: FAILED
      in_state_s: 60.0
      failures:
      - {age_s: 60.0, cause: 'NoResourceAvailableException: Could not acquire the minimum required resources.'}
checks:
  FLINK_TASKMANAGERS:
    severity: critical
    objects: [node3/taskmanager, node4/taskmanager, node5/taskmanager]
    causes: [flink.taskmanager.down]
