description: 'slots: no job could move if a TaskManager failed.'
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
  FLINK_SLOTS:
    severity: warning
    objects: [slots]
    causes: [flink.taskmanager.down]
