description: The safety check answers `refuse` under FLINK_JOBS_LOST for the instances that the rule protects.
source: https://github.com/spotify/flink-on-k8s-operator/issues/683
state: healthy
changes:
  jobmanagers:
    0:
      setup: {ha: $remove, ha_place: $remove, ha_storage: $remove}
    1:
      setup: {ha: $remove, ha_place: $remove, ha_storage: $remove}
gate:
  prod/flink/node1/jobmanager: [refuse, FLINK_JOBS_LOST]
  prod/flink/node2/jobmanager: [refuse, FLINK_JOBS_LOST]
  prod/flink/node3/taskmanager: [ok]
  prod/flink/node4/taskmanager: [ok]
  prod/flink/node5/taskmanager: [ok]
  prod/flink/node1/jobmanager prod/flink/node2/jobmanager: [refuse, FLINK_JOBS_LOST]
  prod/flink/node4/taskmanager prod/flink/node5/taskmanager: [ok]
