description: A replaced disk is empty beside full ones.
state: healthy_3
changes:
  namenodes:
    0: {version: 3.3.6}
    1: {version: 3.3.6}
  datanodes:
    0:
      capacity_bytes: 536870912000
      used_bytes: 343597383680
      remaining_bytes: 193273528320
      volumes:
      - {uuid: 1-0, capacity_bytes: 107374182400, used_bytes: 85899345920, remaining_bytes: 21474836480, kind: DISK}
      - {uuid: 1-1, capacity_bytes: 107374182400, used_bytes: 85899345920, remaining_bytes: 21474836480, kind: DISK}
      - {uuid: 1-2, capacity_bytes: 107374182400, used_bytes: 85899345920, remaining_bytes: 21474836480, kind: DISK}
      - {uuid: 1-3, capacity_bytes: 107374182400, used_bytes: 85899345920, remaining_bytes: 21474836480, kind: DISK}
      - {uuid: 1-4, capacity_bytes: 107374182400, used_bytes: 0, remaining_bytes: 107374182400, kind: DISK}
      version: 3.3.6
    1:
      capacity_bytes: 536870912000
      used_bytes: 348966092800
      remaining_bytes: 187904819200
      volumes:
      - {uuid: 2-0, capacity_bytes: 107374182400, used_bytes: 69793218560, remaining_bytes: 37580963840, kind: DISK}
      - {uuid: 2-1, capacity_bytes: 107374182400, used_bytes: 69793218560, remaining_bytes: 37580963840, kind: DISK}
      - {uuid: 2-2, capacity_bytes: 107374182400, used_bytes: 69793218560, remaining_bytes: 37580963840, kind: DISK}
      - {uuid: 2-3, capacity_bytes: 107374182400, used_bytes: 69793218560, remaining_bytes: 37580963840, kind: DISK}
      - {uuid: 2-4, capacity_bytes: 107374182400, used_bytes: 69793218560, remaining_bytes: 37580963840, kind: DISK}
      version: 3.3.6
    2:
      capacity_bytes: 536870912000
      used_bytes: 348966092800
      remaining_bytes: 187904819200
      volumes:
      - {uuid: 3-0, capacity_bytes: 107374182400, used_bytes: 69793218560, remaining_bytes: 37580963840, kind: DISK}
      - {uuid: 3-1, capacity_bytes: 107374182400, used_bytes: 69793218560, remaining_bytes: 37580963840, kind: DISK}
      - {uuid: 3-2, capacity_bytes: 107374182400, used_bytes: 69793218560, remaining_bytes: 37580963840, kind: DISK}
      - {uuid: 3-3, capacity_bytes: 107374182400, used_bytes: 69793218560, remaining_bytes: 37580963840, kind: DISK}
      - {uuid: 3-4, capacity_bytes: 107374182400, used_bytes: 69793218560, remaining_bytes: 37580963840, kind: DISK}
      version: 3.3.6
    3:
      capacity_bytes: 536870912000
      used_bytes: 348966092800
      remaining_bytes: 187904819200
      volumes:
      - {uuid: 4-0, capacity_bytes: 107374182400, used_bytes: 69793218560, remaining_bytes: 37580963840, kind: DISK}
      - {uuid: 4-1, capacity_bytes: 107374182400, used_bytes: 69793218560, remaining_bytes: 37580963840, kind: DISK}
      - {uuid: 4-2, capacity_bytes: 107374182400, used_bytes: 69793218560, remaining_bytes: 37580963840, kind: DISK}
      - {uuid: 4-3, capacity_bytes: 107374182400, used_bytes: 69793218560, remaining_bytes: 37580963840, kind: DISK}
      - {uuid: 4-4, capacity_bytes: 107374182400, used_bytes: 69793218560, remaining_bytes: 37580963840, kind: DISK}
      version: 3.3.6
checks:
  HDFS_DATANODE_FULL:
    severity: ok
    objects: []
    causes: [hdfs.full.uneven_volumes, hdfs.full.disk_balancer]
