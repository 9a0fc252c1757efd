description: A full disk blocks a restart.
source: https://github.com/openequella/openEQUELLA/issues/156
state: healthy_2
changes:
  snapshot_marks: $remove
  servers:
    0: {synced_followers: $remove, synced_observers: $remove, pending_syncs: $remove, znodes: $remove, ephemerals: $remove,
      mode: follower, peer_state: following - broadcast, leader_id: 2, zxid: '0x300010000'}
    1: {mode: leader, peer_state: leading - broadcast, leader_id: 2, synced_followers: 2, synced_observers: 0, pending_syncs: 0}
    2: {leader_id: 2, data_size_bytes: 1073741824}
  files:
  - name: prod/zk/node1
    folders:
    - {path: /var/lib/zookeeper, available_bytes: 1048576}
  - name: prod/zk/node2
    folders:
    - {path: /var/lib/zookeeper}
  - name: prod/zk/node3
    folders:
    - {path: /var/lib/zookeeper, available_bytes: 1073741824}
gate:
  prod/zk/node1: [refuse, ZK_DATA_DISK]
  prod/zk/node2: [ok]
  prod/zk/node3: [refuse, ZK_DATA_DISK]
  prod/zk/node1 prod/zk/node2: [refuse, ZK_DATA_DISK, ZK_QUORUM]
  prod/zk/node2 prod/zk/node3: [refuse, ZK_DATA_DISK, ZK_QUORUM]
