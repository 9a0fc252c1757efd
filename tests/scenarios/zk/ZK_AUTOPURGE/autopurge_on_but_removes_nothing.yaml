description: Autopurge is on but removes nothing.
state: healthy
changes:
  taken_at: '2027-01-10T02:37:13.837227Z'
  expected:
    0: {client_port: 46397}
    1: {client_port: 35007}
    2: {client_port: 33915}
  files:
    0:
      log: $remove
      uptime_s: 604860.0
      purge_keeps: 10
      folders:
        0: {old_snapshots: 500}
    1:
      name: meta/zk/node2
      uptime_s: 604860.0
      purge_interval_h: 24
      purge_keeps: 10
      folders:
      - {path: /data, mount: /data, used_bytes: 10, available_bytes: 90, held_bytes: 5, old_snapshots: 500}
    2:
      name: meta/zk/node3
      uptime_s: 604860.0
      purge_interval_h: 24
      purge_keeps: 10
      folders:
      - {path: /data, mount: /data, used_bytes: 10, available_bytes: 90, held_bytes: 5, old_snapshots: 500}
checks:
  ZK_AUTOPURGE:
    severity: warning
    objects: [node1, node2, node3]
    causes: [zk.autopurge.not_working]
