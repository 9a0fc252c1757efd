description: A job keeps its checkpoints in /tmp.
state: healthy
changes:
  jobs:
    0:
      checkpoints:
        completed: {path: 'file:/tmp/checkpoints/1/chk-7'}
checks:
  FLINK_CHECKPOINT_FOLDER:
    severity: ok
    objects: []
    causes: [flink.directory.in_tmp]
