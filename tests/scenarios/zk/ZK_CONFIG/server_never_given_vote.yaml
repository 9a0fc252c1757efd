description: A server was never given a vote.
source: https://github.com/pravega/zookeeper-operator/issues/552
state: healthy_2
changes:
  snapshot_marks: $remove
  servers:
    0:
      znodes: $remove
      ephemerals: $remove
      zxid: '0x300010000'
      members:
        2: $remove
        1: {id: 3, address: '10.0.0.3:2888:3888'}
    1:
      mode: observer
      peer_state: observing - broadcast
      members:
        2: $remove
        1: {id: 3, address: '10.0.0.3:2888:3888'}
    2:
      members:
        2: $remove
        1: {id: 3, address: '10.0.0.3:2888:3888'}
checks:
  ZK_CONFIG:
    severity: critical
    objects: [node2]
    causes: [zk.config.no_vote]
  ZK_QUORUM:
    severity: warning
    objects: []
    causes: [zk.config.no_vote]
