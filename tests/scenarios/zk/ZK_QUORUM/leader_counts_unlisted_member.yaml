description: The leader counts an unlisted member.
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:03.077435Z'
  expected:
    2: $remove
    0: {name: meta/zk/node2, host: node2, client_port: 35025, myid: 2}
    1: {name: meta/zk/node3, host: node3, client_port: 44273, myid: 3}
  servers:
    2: $remove
    0: {name: meta/zk/node2, myid: 2}
    1: {name: meta/zk/node3, mode: leader, myid: 3, synced_followers: 2, synced_non_voters: 0, synced_observers: 0, pending_syncs: 0}
checks:
  ZK_QUORUM:
    severity: warning
    objects: [server.1]
    causes: [zk.quorum]
