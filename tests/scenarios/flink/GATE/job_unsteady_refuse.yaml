description: The safety check answers `refuse` under FLINK_JOB_UNSTEADY for the instances that the rule protects.
state: healthy
changes:
  jobs:
    0: {tasks_running: $remove}
gate:
  prod/flink/node1/jobmanager: [wait, FLINK_JOB_UNSTEADY]
  prod/flink/node2/jobmanager: [wait, FLINK_JOB_UNSTEADY]
  prod/flink/node3/taskmanager: [wait, FLINK_JOB_UNSTEADY]
  prod/flink/node4/taskmanager: [wait, FLINK_JOB_UNSTEADY]
  prod/flink/node5/taskmanager: [wait, FLINK_JOB_UNSTEADY]
  prod/flink/node1/jobmanager prod/flink/node2/jobmanager: [refuse, FLINK_JOB_UNSTEADY, FLINK_NO_STANDBY]
  prod/flink/node4/taskmanager prod/flink/node5/taskmanager: [wait, FLINK_JOB_UNSTEADY]
