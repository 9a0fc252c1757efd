description: The safety check answers `unknown` under FLINK_NO_STANDBY for the instances that the rule protects.
source: https://github.com/lyft/flinkk8soperator/issues/201
state: healthy
changes:
  jobs:
    0: {checkpoints: $remove, age_s: 600.0, in_state_s: 600.0}
gate:
  prod/flink/node1/jobmanager: [unknown, FLINK_UNKNOWN]
  prod/flink/node2/jobmanager: [ok]
  prod/flink/node3/taskmanager: [unknown, FLINK_UNKNOWN]
  prod/flink/node4/taskmanager: [ok]
  prod/flink/node5/taskmanager: [ok]
  prod/flink/node1/jobmanager prod/flink/node2/jobmanager: [unknown, FLINK_NO_STANDBY, FLINK_UNKNOWN]
  prod/flink/node4/taskmanager prod/flink/node5/taskmanager: [ok]
