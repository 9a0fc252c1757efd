description: The safety check answers `wait` under FLINK_NO_ROOM for the instances that the rule protects.
source: https://github.com/datavane/tis/issues/331
state: healthy
changes:
  taskmanagers: {1: $remove, 2: $remove}
  jobs:
    0:
      tasks_running: $remove
      tasks_waiting: 4
      failures:
      - {age_s: 20.0, cause: 'NoResourceAvailableException: Could not acquire the minimum required resources.'}
gate:
  prod/flink/node1/jobmanager: [wait, FLINK_JOB_UNSTEADY]
  prod/flink/node2/jobmanager: [wait, FLINK_JOB_UNSTEADY]
  prod/flink/node3/taskmanager: [wait, FLINK_JOB_UNSTEADY, FLINK_NO_ROOM]
  prod/flink/node4/taskmanager: [ok]
  prod/flink/node5/taskmanager: [ok]
  prod/flink/node1/jobmanager prod/flink/node2/jobmanager: [refuse, FLINK_JOB_UNSTEADY, FLINK_NO_STANDBY]
  prod/flink/node4/taskmanager prod/flink/node5/taskmanager: [ok]
