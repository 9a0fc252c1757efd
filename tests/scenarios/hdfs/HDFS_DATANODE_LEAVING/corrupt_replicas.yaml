description: Corrupt replicas occupy the only targets.
source: https://github.com/apache/hadoop/pull/4568
state: healthy_3
changes:
  expected: {10: $remove}
  namenodes:
    0: {live_datanodes: 3, reported_datanodes: 3}
    1: {live_datanodes: 3, reported_datanodes: 3}
  datanodes:
    3: $remove
    0:
      admin_state: decommissioning
      leaving: {low_redundancy: 1, only_copies: 1}
  replicated_blocks: {low_redundancy: 1, corrupt: 1}
  pending: {total_blocks: 90000}
  degraded_blocks:
    blocks:
    - file: /f
      block: b
      length_bytes: 9
      wanted: 2
      live: 0
      leaving: 1
      locations: ['10.0.3.1:9866']
      corrupt_on: ['10.0.3.2:9866', '10.0.3.3:9866']
    scanned_files: 900
  datanode_probes: {3: $remove}
  survey:
    degraded:
    - file: /f
      block: b
      length_bytes: 9
      wanted: 2
      live: 0
      leaving: 1
      locations: ['10.0.3.1:9866']
      corrupt_on: ['10.0.3.2:9866', '10.0.3.3:9866']
checks:
  HDFS_DATANODE_LEAVING:
    severity: warning
    objects: [batch/hdfs/dn-1/datanode]
    causes: [hdfs.leaving.corrupt_replicas]
