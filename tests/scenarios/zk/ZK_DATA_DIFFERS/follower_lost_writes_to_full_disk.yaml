description: A follower lost writes to a full disk.
source: https://issues.apache.org/jira/browse/ZOOKEEPER-3701
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:15.855126Z'
  expected:
    0: {client_port: 45663}
    1: {client_port: 37639}
    2: {client_port: 40075}
  servers:
    0: {znodes: 48210, ephemerals: 40}
    1: {znodes: 48199, ephemerals: 40}
    2: {znodes: 48210, ephemerals: 40}
checks:
  ZK_DATA_DIFFERS:
    severity: warning
    objects: [node2]
    causes: [zk.data.follower_diverged]
gate:
  meta/zk/node1: [ok]
  meta/zk/node2: [ok]
  meta/zk/node3: [refuse, ZK_DATA_DIFFERS]
  meta/zk/node1 meta/zk/node2: [refuse, ZK_QUORUM]
  meta/zk/node2 meta/zk/node3: [refuse, ZK_DATA_DIFFERS, ZK_QUORUM]
