description: The process listens on another address.
state: healthy_2
changes:
  snapshot_marks: $remove
  servers:
    0: {mode: $remove, peer_state: $remove, read_only: $remove, myid: $remove, leader_id: $remove, zxid: $remove, members: $remove,
      config_version: $remove, weighted: $remove, synced_followers: $remove, synced_observers: $remove, pending_syncs: $remove,
      connections: $remove, znodes: $remove, ephemerals: $remove, serving: false, error: 'connection refused: nothing
        listens there', error_code: ZK_REFUSED}
    1: {mode: leader, peer_state: leading - broadcast, leader_id: 2, synced_followers: 1, synced_observers: 0, pending_syncs: 0}
    2: {leader_id: 2}
  files:
  - name: prod/zk/node1
    config: /conf/zoo.cfg
    changed: false
    uptime_s: 1000.0
    purge_interval_h: 0
    purge_keeps: 3
    syncs: true
    write_limit_bytes: 1048575
    prometheus: false
    folders:
    - {path: /data}
    log: []
checks:
  ZK_SERVER_DOWN:
    severity: critical
    objects: [node1]
    causes: [zk.server.client_port_closed]
  ZK_QUORUM:
    severity: warning
    objects: [node1]
    causes: [zk.server.client_port_closed]
