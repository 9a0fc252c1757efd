description: The inventory lists only one follower.
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:10.930943Z'
  expected:
    1: $remove
    2: $remove
    0: {client_port: 35179}
  servers: {1: $remove, 2: $remove}
checks:
  ZK_LEADER:
    severity: unknown
    objects: [server.2, server.3]
    causes: [zk.quorum.unlisted_voters]
  ZK_QUORUM:
    severity: unknown
    objects: [server.2, server.3]
    causes: [zk.quorum.unlisted_voters]
  ZK_SYNCED_FOLLOWERS:
    severity: unknown
    objects: []
    causes: [zk.leader.required]
  ZK_PENDING_SYNCS:
    severity: unknown
    objects: []
    causes: [zk.leader.required]
  ZK_ZXID_LAG:
    severity: unknown
    objects: []
    causes: [zk.leader.required]
  ZK_CONFIG:
    severity: warning
    objects: [server.2, server.3]
    causes: [zk.config]
