description: The safety check answers `unknown` under FLINK_LOCAL_STATE for the instances that the rule protects.
source: https://www.volcengine.com/article/272003
state: healthy
changes:
  jobs:
    0:
      checkpoints:
        completed: {took_s: $remove, size_bytes: $remove, id: 7, path: /data/0cc31899699c151122efe63332770d8a/chk-7}
gate:
  prod/flink/node1/jobmanager: [unknown, FLINK_LOCAL_STATE]
  prod/flink/node2/jobmanager: [ok]
  prod/flink/node3/taskmanager: [unknown, FLINK_LOCAL_STATE]
  prod/flink/node4/taskmanager: [ok]
  prod/flink/node5/taskmanager: [ok]
  prod/flink/node1/jobmanager prod/flink/node2/jobmanager: [unknown, FLINK_LOCAL_STATE, FLINK_NO_STANDBY]
  prod/flink/node4/taskmanager prod/flink/node5/taskmanager: [ok]
