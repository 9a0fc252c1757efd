description: A standalone server runs beside the ensemble.
source: https://github.com/pravega/zookeeper-operator/issues/66
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:34.225258Z'
  expected:
    0: {client_port: 44033}
    1: {client_port: 36475}
    2: {client_port: 45549}
  servers:
    0:
      mode: leader
      members: {1: $remove, 2: $remove}
      synced_followers: 0
      synced_non_voters: 0
      synced_observers: 0
      pending_syncs: 0
    1:
      mode: leader
      members: {2: $remove}
      synced_followers: 0
      synced_non_voters: 0
      synced_observers: 0
      pending_syncs: 0
    2: {synced_followers: $remove, synced_non_voters: $remove, synced_observers: $remove, pending_syncs: $remove, mode: follower}
checks:
  ZK_QUORUM:
    severity: warning
    objects: []
    causes: [zk.config.standalone]
gate:
  meta/zk/node1: [refuse, ZK_LEADER, ZK_NO_SPARE]
  meta/zk/node2: [refuse, ZK_CONFIG_DIFFERS, ZK_LEADER]
  meta/zk/node3: [refuse, ZK_LEADER]
  meta/zk/node1 meta/zk/node2: [refuse, ZK_CONFIG_DIFFERS, ZK_LEADER, ZK_NO_SPARE]
  meta/zk/node2 meta/zk/node3: [refuse, ZK_CONFIG_DIFFERS, ZK_LEADER]
