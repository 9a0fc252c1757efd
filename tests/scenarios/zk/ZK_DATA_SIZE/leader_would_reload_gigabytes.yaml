description: The leader would reload gigabytes.
source: https://github.com/apache/zookeeper/pull/157
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:31.036427Z'
  expected:
    0: {client_port: 33283}
    1: {client_port: 43565}
    2: {client_port: 45195}
  servers:
    0: {version: 3.4.9, data_size_bytes: 5368709120}
    1: {version: 3.4.9, data_size_bytes: 5368709120}
    2: {version: 3.4.9, data_size_bytes: 5368709120}
checks:
  ZK_DATA_SIZE:
    severity: critical
    objects: [node1, node2, node3]
    causes: [zk.data_size]
gate:
  meta/zk/node1: [ok]
  meta/zk/node2: [ok]
  meta/zk/node3: [refuse, ZK_DATA_SIZE]
  meta/zk/node1 meta/zk/node2: [refuse, ZK_QUORUM]
  meta/zk/node2 meta/zk/node3: [refuse, ZK_DATA_SIZE, ZK_QUORUM]
