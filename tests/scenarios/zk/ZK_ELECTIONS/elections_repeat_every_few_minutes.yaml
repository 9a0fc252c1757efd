description: Elections repeat every few minutes.
source: https://github.com/pravega/pravega/issues/3408
state: healthy
changes:
  taken_at: '2027-01-10T02:34:26.801358Z'
  expected:
    0: {client_port: 44987}
    1: {client_port: 36619}
    2: {client_port: 36341}
  servers:
    0: {uptime_s: 3700.0, elections: 240}
    1: {uptime_s: 3700.0, elections: 240}
    2: {uptime_s: 3700.0, elections: 240}
  files:
    0: {log: $remove, uptime_s: 43200.0}
    1:
      name: meta/zk/node2
      uptime_s: 43200.0
      purge_interval_h: 24
      folders:
      - {path: /data, mount: /data, used_bytes: 10, available_bytes: 90, held_bytes: 5}
    2:
      name: meta/zk/node3
      uptime_s: 43200.0
      purge_interval_h: 24
      folders:
      - {path: /data, mount: /data, used_bytes: 10, available_bytes: 90, held_bytes: 5}
checks:
  ZK_ELECTIONS:
    severity: warning
    objects: [node1, node2, node3]
    causes: [zk.elections]
