description: A data disk is not mounted.
state: healthy
changes:
  datanodes:
    0:
      volumes:
        2: {capacity_bytes: 54975581388, mount: /}
checks:
  HDFS_VOLUME_FAILED:
    severity: warning
    objects: [batch/hdfs/dn-1/datanode]
    causes: [hdfs.volume.not_mounted]
