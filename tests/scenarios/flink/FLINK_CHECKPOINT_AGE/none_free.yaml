description: 'orders: no checkpoint for 6 m 40 s; it runs 0 of 4 tasks.'
state: healthy
changes:
  taskmanagers: []
  jobs:
    0:
      tasks_running: $remove
      tasks_waiting: 4
      checkpoints:
        completed: {size_bytes: $remove, path: $remove, id: 7, age_s: 400.0, took_s: 1.0}
checks:
  FLINK_CHECKPOINT_AGE:
    severity: warning
    objects: [orders]
    causes: [flink.slots.none_free]
