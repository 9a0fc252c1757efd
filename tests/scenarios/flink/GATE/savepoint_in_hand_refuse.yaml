description: The safety check answers `refuse` under FLINK_SAVEPOINT_IN_HAND for the instances that the rule protects.
state: healthy
changes:
  jobs:
    0:
      checkpoints:
        saving: {id: 9, age_s: 280.0, is_savepoint: true}
gate:
  prod/flink/node1/jobmanager: [wait, FLINK_SAVEPOINT_IN_HAND]
  prod/flink/node2/jobmanager: [ok]
  prod/flink/node3/taskmanager: [wait, FLINK_SAVEPOINT_IN_HAND]
  prod/flink/node4/taskmanager: [ok]
  prod/flink/node5/taskmanager: [ok]
  prod/flink/node1/jobmanager prod/flink/node2/jobmanager: [refuse, FLINK_NO_STANDBY, FLINK_SAVEPOINT_IN_HAND]
  prod/flink/node4/taskmanager prod/flink/node5/taskmanager: [ok]
