description: The leader reports no counts and no session proves them.
state: healthy_2
changes:
  snapshot_marks: $remove
  servers:
    0:
      peer_state: $remove
      myid: $remove
      leader_id: $remove
      synced_followers: $remove
      synced_observers: $remove
      pending_syncs: $remove
      ephemerals: $remove
      admin_error: 'connection refused: nothing listens there'
      words_error: the words mntr, conf, isro are not executed because they are not in the whitelist
      closed: [admin, words]
      session: false
      mode: follower
      version: 3.8.4
      zxid: '0x300010000'
      requests_received: 5000
      outstanding_requests: 0
      latency_avg_ms: 0.4
      znodes: 10
    1:
      peer_state: $remove
      myid: $remove
      leader_id: $remove
      admin_error: 'connection refused: nothing listens there'
      words_error: the words mntr, conf, isro are not executed because they are not in the whitelist
      closed: [admin, words]
      session: false
      mode: leader
      version: 3.8.4
      requests_received: 5000
      outstanding_requests: 0
      latency_avg_ms: 0.4
      znodes: 10
    2:
      peer_state: $remove
      myid: $remove
      leader_id: $remove
      admin_error: 'connection refused: nothing listens there'
      words_error: the words mntr, conf, isro are not executed because they are not in the whitelist
      closed: [admin, words]
      session: false
      version: 3.8.4
      requests_received: 5000
      outstanding_requests: 0
      latency_avg_ms: 0.4
      znodes: 10
gate:
  prod/zk/node1: [unknown, ZK_LEADER_UNTOLD]
  prod/zk/node2: [unknown, ZK_LEADER_UNTOLD]
  prod/zk/node3: [unknown, ZK_LEADER_UNTOLD]
  prod/zk/node1 prod/zk/node2: [unknown, ZK_LEADER_UNTOLD, ZK_QUORUM]
  prod/zk/node2 prod/zk/node3: [unknown, ZK_LEADER_UNTOLD, ZK_QUORUM]
