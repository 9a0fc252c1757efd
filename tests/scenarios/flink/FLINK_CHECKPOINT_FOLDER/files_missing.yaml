description: 'orders: files of its checkpoint are missing in file:/data/0cc31899699c151122efe63332770d8a.'
source: https://www.volcengine.com/article/272003
state: healthy
changes:
  jobs:
    0:
      checkpoints:
        completed: {took_s: $remove, size_bytes: $remove, id: 7, path: 'file:/data/0cc31899699c151122efe63332770d8a/chk-7'}
      failures:
      - {age_s: 5.0, cause: 'FileNotFoundException: /data/0cc31899699c151122efe63332770d8a/chk-7/5364 (No such file or
          directory)'}
checks:
  FLINK_CHECKPOINT_FOLDER:
    severity: critical
    objects: [orders]
    causes: [flink.directory.files_missing]
