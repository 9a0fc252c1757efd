description: A follower is still syncing.
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:07.921841Z'
  expected:
    0: {client_port: 39505}
    1: {client_port: 38655}
    2: {client_port: 38209}
  servers:
    0: {peer_state: following - synchronization}
    2: {synced_followers: 1}
checks:
  ZK_SYNCED_FOLLOWERS:
    severity: warning
    objects: [node1]
    causes: [zk.synced_followers]
  ZK_QUORUM:
    severity: warning
    objects: [node1]
    causes: [zk.quorum.syncing]
gate:
  meta/zk/node1: [wait, ZK_RECOVERING]
  meta/zk/node2: [wait, ZK_QUORUM]
  meta/zk/node3: [wait, ZK_QUORUM]
  meta/zk/node1 meta/zk/node2: [refuse, ZK_QUORUM, ZK_RECOVERING]
  meta/zk/node2 meta/zk/node3: [refuse, ZK_QUORUM]
