description: A failed name directory counts as full.
state: healthy_3
changes:
  namenodes:
    0:
      safe_mode: true
      safe_mode_reason: Safe mode is ON. Resources are low on NN. Please add or free up more resourcesthen turn off safe
        mode manually. Use "hdfs dfsadmin -safemode leave" to turn off safe mode.
      failed_name_dirs: [/nn/2]
checks:
  HDFS_SAFE_MODE:
    severity: critical
    objects: [batch/hdfs/nn-0/namenode]
    causes: [hdfs.safe_mode.failed_name_dirs]
