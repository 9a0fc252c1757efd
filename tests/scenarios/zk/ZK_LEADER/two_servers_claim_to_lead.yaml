description: Two servers claim to lead.
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:10.863050Z'
  expected:
    0: {client_port: 34597}
    1: {client_port: 36391}
    2: {client_port: 46837}
  servers:
    0: {mode: leader, synced_followers: 0, synced_non_voters: 0, synced_observers: 0, pending_syncs: 0}
    1: {mode: leader, synced_followers: 1, synced_non_voters: 0, synced_observers: 0, pending_syncs: 0}
    2: {synced_followers: $remove, synced_non_voters: $remove, synced_observers: $remove, pending_syncs: $remove, mode: follower}
checks:
  ZK_LEADER:
    severity: critical
    objects: [node1, node2]
    causes: [zk.leader]
  ZK_SYNCED_FOLLOWERS:
    severity: critical
    objects: []
    causes: [zk.synced_followers]
gate:
  meta/zk/node1: [wait, ZK_LEADER, ZK_SYNCED_FOLLOWERS]
  meta/zk/node2: [wait, ZK_LEADER, ZK_SYNCED_FOLLOWERS]
  meta/zk/node3: [wait, ZK_LEADER, ZK_SYNCED_FOLLOWERS]
  meta/zk/node1 meta/zk/node2: [refuse, ZK_LEADER, ZK_QUORUM, ZK_SYNCED_FOLLOWERS]
  meta/zk/node2 meta/zk/node3: [refuse, ZK_LEADER, ZK_QUORUM, ZK_SYNCED_FOLLOWERS]
