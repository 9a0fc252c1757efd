description: Two servers lead while the third is down.
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:10.822847Z'
  unread: {servers/node3: 'connection refused: nothing listens there (127.0.0.1:44245)'}
  expected:
    0: {client_port: 34023}
    1: {client_port: 44429}
    2: {client_port: 44245}
  servers:
    0: {mode: leader, synced_followers: 0, synced_non_voters: 0, synced_observers: 0, pending_syncs: 0}
    1: {mode: leader, synced_followers: 1, synced_non_voters: 0, synced_observers: 0, pending_syncs: 0}
    2: {closed: $remove, mode: $remove, read_only: $remove, version: $remove, myid: $remove, zxid: $remove, members: $remove,
      config_version: $remove, weighted: $remove, synced_followers: $remove, synced_non_voters: $remove, synced_observers: $remove,
      pending_syncs: $remove, requests_received: $remove, outstanding_requests: $remove, connections: $remove, latency_avg_ms: $remove,
      latency_max_ms: $remove, open_files: $remove, max_open_files: $remove, znodes: $remove, watches: $remove, data_size_bytes: $remove,
      serving: false, error: 'connection refused: nothing listens there (127.0.0.1:44245)', error_code: ZK_REFUSED, words_error: 'connection
        refused: nothing listens there (127.0.0.1:44245)'}
checks:
  ZK_LEADER:
    severity: critical
    objects: [node1, node2]
    causes: [zk.leader]
gate:
  meta/zk/node1: [refuse, ZK_LEADER, ZK_QUORUM, ZK_SYNCED_FOLLOWERS]
  meta/zk/node2: [refuse, ZK_LEADER, ZK_QUORUM, ZK_SYNCED_FOLLOWERS]
  meta/zk/node3: [ok]
  meta/zk/node1 meta/zk/node2: [refuse, ZK_LEADER, ZK_QUORUM, ZK_SYNCED_FOLLOWERS]
  meta/zk/node2 meta/zk/node3: [refuse, ZK_LEADER, ZK_QUORUM, ZK_SYNCED_FOLLOWERS]
