description: A follower's leader is unlisted.
source: https://github.com/bitnami/charts/issues/18774
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:21.679278Z'
  expected:
    1: $remove
    2: $remove
    0: {myid: $remove, client_port: 44263}
  servers:
    1: $remove
    2: $remove
    0: {myid: 2}
checks:
  ZK_LEADER:
    severity: unknown
    objects: [server.1, server.3]
    causes: [zk.quorum.unlisted_voters]
gate:
  meta/zk/node1: [unknown, ZK_LEADER, ZK_QUORUM, ZK_STRANGER]
