description: orders still runs 15 m after the savepoint of its stop.
state: healthy
changes:
  jobs:
    0:
      checkpoints:
        completed: {id: $remove, took_s: $remove, size_bytes: $remove, path: $remove, age_s: 930.0}
        savepoint: {id: 9, age_s: 900.0, path: 'hdfs:///savepoints/last', is_savepoint: true, final: true}
checks:
  FLINK_JOB_MISSING:
    severity: ok
    objects: []
    causes: [flink.stuck.stop_unfinished]
