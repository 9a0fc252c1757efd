description: The safety check answers `refuse` under FLINK_NO_ROOM for the instances that the rule protects.
source: https://github.com/TouK/nussknacker/issues/8558
state: healthy
changes:
  taskmanagers:
    0: {jobs: $remove, slots: 6}
    1: {jobs: $remove, slots: 6, free_slots: 1}
    2: {jobs: $remove, slots: 6}
gate:
  prod/flink/node1/jobmanager: [ok]
  prod/flink/node2/jobmanager: [ok]
  prod/flink/node3/taskmanager: [refuse, FLINK_NO_ROOM]
  prod/flink/node4/taskmanager: [refuse, FLINK_NO_ROOM]
  prod/flink/node5/taskmanager: [refuse, FLINK_NO_ROOM]
  prod/flink/node1/jobmanager prod/flink/node2/jobmanager: [refuse, FLINK_NO_STANDBY]
  prod/flink/node4/taskmanager prod/flink/node5/taskmanager: [refuse, FLINK_NO_ROOM]
