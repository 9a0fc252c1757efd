description: 'orders: Source waits 100 % of its time for downstream tasks, 1 h 5 m in total; the busiest task is Sink.'
source: https://github.com/StarRocks/starrocks-connector-for-apache-flink/issues/14
state: healthy
changes:
  jobs:
    0:
      pressure: {percent: 100.0, held_s: 3900.0, task: Source, busiest: Sink}
checks:
  FLINK_BACKPRESSURE:
    severity: warning
    objects: [orders]
    causes: [flink.backpressure.high]
