description: The remaining DataNodes lack space.
state: healthy
changes:
  expected: {12: $remove}
  namenodes:
    0: {version: 3.3.6, live_datanodes: 5, reported_datanodes: 5}
    1: {version: 3.3.6, live_datanodes: 5, reported_datanodes: 5}
  datanodes:
    5: $remove
    0:
      admin_state: decommissioning
      capacity_bytes: 107374182400
      used_bytes: 94489280512
      remaining_bytes: 12884901888
      leaving: {low_redundancy: 90000, only_copies: 0, open_files: 0, for_s: 90000.0}
      volumes:
      - {uuid: 1-0, capacity_bytes: 107374182400, used_bytes: 94489280512, remaining_bytes: 12884901888, kind: DISK}
      version: 3.3.6
    1:
      capacity_bytes: 107374182400
      used_bytes: 94489280512
      remaining_bytes: 12884901888
      volumes:
      - {uuid: 2-0, capacity_bytes: 107374182400, used_bytes: 94489280512, remaining_bytes: 12884901888, kind: DISK}
      version: 3.3.6
    2:
      capacity_bytes: 107374182400
      used_bytes: 94489280512
      remaining_bytes: 12884901888
      volumes:
      - {uuid: 3-0, capacity_bytes: 107374182400, used_bytes: 94489280512, remaining_bytes: 12884901888, kind: DISK}
      version: 3.3.6
    3:
      capacity_bytes: 107374182400
      used_bytes: 94489280512
      remaining_bytes: 12884901888
      volumes:
      - {uuid: 4-0, capacity_bytes: 107374182400, used_bytes: 94489280512, remaining_bytes: 12884901888, kind: DISK}
      version: 3.3.6
    4:
      capacity_bytes: 107374182400
      used_bytes: 94489280512
      remaining_bytes: 12884901888
      volumes:
      - {uuid: 5-0, capacity_bytes: 107374182400, used_bytes: 94489280512, remaining_bytes: 12884901888, kind: DISK}
      version: 3.3.6
  pending: {total_blocks: 150000}
  datanode_probes: {5: $remove}
checks:
  HDFS_DATANODE_LEAVING:
    severity: warning
    objects: [batch/hdfs/dn-1/datanode]
    causes: [hdfs.leaving.no_space]
