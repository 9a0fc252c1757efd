description: No server reports the members.
source: https://aijjj.com/IT/20221229/124135.html
state: healthy
changes:
  files: $remove
  cluster: pigeon
  taken_at: '2017-04-11T03:00:00Z'
  expected:
  - {name: pigeon/zk/zk0, host: zk0, address: 10.1.0.0, myid: 0}
  - {name: pigeon/zk/zk1, host: zk1, address: 10.1.0.1, myid: 1}
  - {name: pigeon/zk/zk2, host: zk2, address: 10.1.0.2, myid: 2}
  servers:
    0: {closed: $remove, members: $remove, config_version: $remove, weighted: $remove, name: pigeon/zk/zk0, version: 3.4.8,
      myid: 0, leader_id: 2, zxid: '0x724cd3601', connections: 12, latency_avg_ms: 1.0, latency_max_ms: 40.0, open_files: 100,
      znodes: 4000, ephemerals: 10, watches: 100, data_size_bytes: 2000000}
    1: {closed: $remove, members: $remove, config_version: $remove, weighted: $remove, name: pigeon/zk/zk1, version: 3.4.8,
      myid: 1, leader_id: 2, zxid: '0x724cd3601', connections: 12, latency_avg_ms: 1.0, latency_max_ms: 40.0, open_files: 100,
      znodes: 4000, ephemerals: 10, watches: 100, data_size_bytes: 2000000}
    2: {closed: $remove, members: $remove, config_version: $remove, weighted: $remove, synced_non_voters: $remove, name: pigeon/zk/zk2,
      version: 3.4.8, myid: 2, leader_id: 2, zxid: '0x724cd3601', connections: 12, latency_avg_ms: 1.0, latency_max_ms: 40.0,
      open_files: 100, znodes: 4000, ephemerals: 10, watches: 100, data_size_bytes: 2000000}
  backups: {}
checks:
  ZK_QUORUM:
    severity: unknown
    objects: []
    causes: [zk.config.members_not_reported]
  ZK_CONFIG:
    severity: unknown
    objects: []
    causes: [zk.config.members_not_reported]
