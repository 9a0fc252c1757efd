description: 'A savepoint of orders failed 1 m 1 s ago: Task has failed.'
source: https://github.com/apache/flink-cdc/issues/1302
state: healthy
changes:
  jobs:
    0:
      checkpoints:
        failed: {age_s: 61.0, is_savepoint: true, error: Task has failed.}
      failures:
      - {age_s: 60.0, cause: 'FlinkRuntimeException: the source is closed', task: 'Source: mysql'}
checks:
  FLINK_CHECKPOINT_AGE:
    severity: ok
    objects: []
    causes: [flink.checkpoint.last_failed]
