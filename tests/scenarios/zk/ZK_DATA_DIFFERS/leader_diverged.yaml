description: The leader has diverged.
source: https://github.com/apache/zookeeper/pull/1745
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:34.179351Z'
  expected:
    0: {client_port: 41535}
    1: {client_port: 40083}
    2: {client_port: 43915}
  servers:
    0: {znodes: 5013, ephemerals: 0}
    1: {znodes: 5013, ephemerals: 0}
    2: {znodes: 5001, ephemerals: 0}
checks:
  ZK_DATA_DIFFERS:
    severity: warning
    objects: [node3]
    causes: [zk.data.leader_diverged]
