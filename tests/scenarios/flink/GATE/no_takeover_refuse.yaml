description: The safety check answers `refuse` under FLINK_NO_TAKEOVER for the instances that the rule protects.
state: healthy
changes:
  stuck_results: ['22']
gate:
  prod/flink/node1/jobmanager: [refuse, FLINK_NO_TAKEOVER]
  prod/flink/node2/jobmanager: [ok]
  prod/flink/node3/taskmanager: [ok]
  prod/flink/node4/taskmanager: [ok]
  prod/flink/node5/taskmanager: [ok]
  prod/flink/node1/jobmanager prod/flink/node2/jobmanager: [refuse, FLINK_NO_STANDBY, FLINK_NO_TAKEOVER]
  prod/flink/node4/taskmanager prod/flink/node5/taskmanager: [ok]
