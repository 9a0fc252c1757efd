description: A stale DataNode has exited.
source: https://support.huaweicloud.com/intl/en-us/eu-west-0-usermanual-mrs/mrs_03_0137.html
state: healthy
changes:
  expected: {12: $remove}
  namenodes:
    0: {live_datanodes: 5, reported_datanodes: 5}
    1: {live_datanodes: 5, reported_datanodes: 5}
  datanodes:
    5: $remove
    0: {volumes: $remove}
    1: {volumes: $remove, contact_age_s: 90.0}
    2: {volumes: $remove}
    3: {volumes: $remove}
    4: {volumes: $remove}
  pending: {total_blocks: 150000}
  datanode_probes:
  - {instance: batch/hdfs/dn-2/datanode, error: connection refused, error_kind: not_running}
  logs:
  - name: batch/hdfs/dn-2/datanode
    lines: ['11:04:48,433 | ERROR | SIGTERM handler | RECEIVED SIGNAL 15: SIGTERM | LogAdapter.java:69', 'STARTUP_MSG:
        Starting DataNode']
checks:
  HDFS_DATANODE_STALE:
    severity: warning
    objects: [batch/hdfs/dn-2/datanode]
    causes: [hdfs.datanode.exited]
