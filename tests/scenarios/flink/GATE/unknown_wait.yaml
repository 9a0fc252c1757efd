description: The safety check answers `wait` under FLINK_UNKNOWN for the instances that the rule protects.
state: healthy
changes: {jobs: $remove}
gate:
  prod/flink/node1/jobmanager: [wait, FLINK_UNKNOWN]
  prod/flink/node2/jobmanager: [wait, FLINK_UNKNOWN]
  prod/flink/node3/taskmanager: [wait, FLINK_UNKNOWN]
  prod/flink/node4/taskmanager: [wait, FLINK_UNKNOWN]
  prod/flink/node5/taskmanager: [wait, FLINK_UNKNOWN]
  prod/flink/node1/jobmanager prod/flink/node2/jobmanager: [wait, FLINK_UNKNOWN]
  prod/flink/node4/taskmanager prod/flink/node5/taskmanager: [wait, FLINK_UNKNOWN]
