description: An old leader has another member list.
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:36:59.673090Z'
  expected:
    0: {client_port: 39907}
    1: {client_port: 40685}
    2: {client_port: 42563}
  servers:
    0:
      mode: leader
      members:
        0: {address: '10.0.0.1:2888:3888'}
        1: {address: '52.1.1.2:2888:3888'}
        2: {address: '52.1.1.3:2888:3888'}
      synced_followers: 2
      synced_non_voters: 0
      synced_observers: 0
      pending_syncs: 0
    1:
      members:
        0: {address: '52.1.1.1:2888:3888'}
        1: {address: '10.0.0.2:2888:3888'}
        2: {address: '52.1.1.3:2888:3888'}
    2:
      members:
        0: {address: '52.1.1.1:2888:3888'}
        1: {address: '52.1.1.2:2888:3888'}
        2: {address: '10.0.0.3:2888:3888'}
checks:
  ZK_LEADER:
    severity: critical
    objects: [node1, node3]
    causes: [zk.leader]
gate:
  meta/zk/node1: [refuse, ZK_CONFIG_DIFFERS, ZK_LEADER]
  meta/zk/node2: [refuse, ZK_CONFIG_DIFFERS, ZK_LEADER]
  meta/zk/node3: [refuse, ZK_CONFIG_DIFFERS, ZK_LEADER]
  meta/zk/node1 meta/zk/node2: [refuse, ZK_CONFIG_DIFFERS, ZK_LEADER, ZK_QUORUM]
  meta/zk/node2 meta/zk/node3: [refuse, ZK_CONFIG_DIFFERS, ZK_LEADER, ZK_QUORUM]
