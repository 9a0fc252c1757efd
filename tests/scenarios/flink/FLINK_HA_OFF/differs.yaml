description: The JobManagers use different ZooKeeper paths.
state: healthy
changes:
  jobmanagers:
    1:
      setup: {ha_place: 'zk1:2181/flink/other'}
checks:
  FLINK_HA_OFF:
    severity: critical
    objects: [node1/jobmanager, node2/jobmanager]
    causes: [flink.ha.differs]
