description: The safety check answers `refuse` under FLINK_CHECKPOINT_OLD for the instances that the rule protects.
source: https://github.com/apache/flink-cdc/issues/216
state: healthy
changes:
  jobs:
    0:
      checkpoints: {completed: $remove}
gate:
  prod/flink/node1/jobmanager: [wait, FLINK_CHECKPOINT_OLD]
  prod/flink/node2/jobmanager: [ok]
  prod/flink/node3/taskmanager: [wait, FLINK_CHECKPOINT_OLD]
  prod/flink/node4/taskmanager: [ok]
  prod/flink/node5/taskmanager: [ok]
  prod/flink/node1/jobmanager prod/flink/node2/jobmanager: [refuse, FLINK_CHECKPOINT_OLD, FLINK_NO_STANDBY]
  prod/flink/node4/taskmanager prod/flink/node5/taskmanager: [ok]
