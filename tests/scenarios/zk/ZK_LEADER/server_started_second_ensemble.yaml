description: A server started a second ensemble.
source: https://github.com/pravega/zookeeper-operator/issues/240
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:36:59.554523Z'
  expected:
    0: {client_port: 44607}
    1: {client_port: 42643}
    2: {client_port: 33937}
  servers:
    0:
      mode: leader
      zxid: '0x100000004'
      members: {1: $remove, 2: $remove}
      synced_followers: 0
      synced_non_voters: 0
      synced_observers: 0
      pending_syncs: 0
      znodes: 5
    2: {synced_followers: 1}
checks:
  ZK_LEADER:
    severity: critical
    objects: [node1, node3]
    causes: [zk.leader.split_brain]
  ZK_DATA_DIFFERS:
    severity: critical
    objects: [node1]
    causes: [zk.data_differs]
  ZK_CONFIG:
    severity: critical
    objects: [node1]
    causes: [zk.leader.split_brain]
gate:
  meta/zk/node1: [refuse, ZK_LEADER, ZK_SYNCED_FOLLOWERS]
  meta/zk/node2: [refuse, ZK_DATA_DIFFERS, ZK_LEADER, ZK_SYNCED_FOLLOWERS]
  meta/zk/node3: [refuse, ZK_DATA_DIFFERS, ZK_LEADER, ZK_SYNCED_FOLLOWERS]
  meta/zk/node1 meta/zk/node2: [refuse, ZK_DATA_DIFFERS, ZK_LEADER, ZK_QUORUM, ZK_SYNCED_FOLLOWERS]
  meta/zk/node2 meta/zk/node3: [refuse, ZK_DATA_DIFFERS, ZK_LEADER, ZK_QUORUM, ZK_SYNCED_FOLLOWERS]
