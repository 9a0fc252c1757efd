description: A retired member still counts as voter.
source: https://github.com/itsaur/zookeeper-docker-swarm/issues/2
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:03.035413Z'
  unread: {servers/node1: 'connection refused: nothing listens there (127.0.0.1:46237)'}
  expected:
    2: $remove
    0: {name: meta/zk/node2, host: node2, client_port: 37587, myid: 2}
    1: {name: meta/zk/node3, host: node3, client_port: 43543, myid: 3}
  servers:
    2: $remove
    0: {name: meta/zk/node2, myid: 2}
    1: {name: meta/zk/node3, mode: leader, myid: 3, synced_followers: 1, synced_non_voters: 0, synced_observers: 0, pending_syncs: 0}
checks:
  ZK_QUORUM:
    severity: warning
    objects: [server.1]
    causes: [zk.config.stale_voters]
  ZK_CONFIG:
    severity: warning
    objects: [server.1]
    causes: [zk.config.stale_voters]
gate:
  meta/zk/node2: [unknown, ZK_QUORUM, ZK_STRANGER]
  meta/zk/node3: [unknown, ZK_QUORUM, ZK_STRANGER]
  meta/zk/node2 meta/zk/node3: [unknown, ZK_QUORUM, ZK_STRANGER]
