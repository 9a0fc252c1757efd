description: Standalone servers may not stop.
source: https://github.com/cookeem/kubernetes-zookeeper-cluster/issues/2
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:16.111586Z'
  expected:
    0: {client_port: 36709}
    1: {client_port: 37629}
    2: {client_port: 35981}
  servers:
    0: {members: $remove, config_version: $remove, weighted: $remove, mode: standalone, myid: 0, zxid: '0x4a1', znodes: 130}
    1: {members: $remove, config_version: $remove, weighted: $remove, mode: standalone, myid: 0, zxid: '0x0', znodes: 4}
    2: {members: $remove, config_version: $remove, weighted: $remove, synced_followers: $remove, synced_non_voters: $remove,
      synced_observers: $remove, pending_syncs: $remove, mode: standalone, myid: 0, zxid: '0x0', znodes: 4}
gate:
  meta/zk/node1: [refuse, ZK_LEADER, ZK_NO_SPARE]
  meta/zk/node2: [refuse, ZK_LEADER, ZK_RECOVERING]
  meta/zk/node3: [refuse, ZK_LEADER, ZK_RECOVERING]
  meta/zk/node1 meta/zk/node2: [refuse, ZK_LEADER, ZK_NO_SPARE, ZK_RECOVERING]
  meta/zk/node2 meta/zk/node3: [refuse, ZK_LEADER, ZK_RECOVERING]
