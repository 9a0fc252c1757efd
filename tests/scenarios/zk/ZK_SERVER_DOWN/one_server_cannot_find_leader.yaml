description: One server cannot find the leader.
state: healthy_2
changes:
  snapshot_marks: $remove
  servers:
    0: {znodes: $remove, ephemerals: $remove, version: 3.8.4, zxid: '0x300010000', synced_followers: 1}
    1: {version: 3.9.4}
    2: {mode: $remove, peer_state: $remove, read_only: $remove, myid: $remove, leader_id: $remove, zxid: $remove, members: $remove,
      config_version: $remove, weighted: $remove, connections: $remove, serving: false, error: 'the server is not serving
        requests: it has no quorum', error_code: ZK_NOT_SERVING}
checks:
  ZK_SERVER_DOWN:
    severity: critical
    objects: [node3]
    causes: [zk.server.not_joining, zk.server.restart_idle]
  ZK_QUORUM:
    severity: warning
    objects: [node3]
    causes: [zk.server.not_joining, zk.server.restart_idle]
