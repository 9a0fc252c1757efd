description: 'orders: no checkpoint for at least 1 d; 1 of its 5 tasks finished.'
source: https://github.com/apache/flink-cdc/issues/216
state: healthy
changes:
  jobs:
    0:
      tasks: 5
      tasks_finished: 1
      checkpoints: {completed: $remove}
checks:
  FLINK_CHECKPOINT_AGE:
    severity: critical
    objects: [orders]
    causes: [flink.checkpoint.tasks_finished]
