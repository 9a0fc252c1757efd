description: The safety check answers `refuse` under FLINK_NO_STANDBY for the instances that the rule protects.
state: healthy
gate:
  prod/flink/node1/jobmanager: [ok]
  prod/flink/node2/jobmanager: [ok]
  prod/flink/node3/taskmanager: [ok]
  prod/flink/node4/taskmanager: [ok]
  prod/flink/node5/taskmanager: [ok]
  prod/flink/node1/jobmanager prod/flink/node2/jobmanager: [refuse, FLINK_NO_STANDBY]
  prod/flink/node4/taskmanager prod/flink/node5/taskmanager: [ok]
