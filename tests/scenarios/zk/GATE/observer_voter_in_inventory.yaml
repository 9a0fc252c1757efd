description: An observer is a voter in the inventory.
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:02.811334Z'
  expected:
    0: {client_port: 41973}
    1: {client_port: 42313}
    2: {client_port: 33023}
  servers:
    0:
      myid: $remove
      members: $remove
      config_version: $remove
      weighted: $remove
      open_files: $remove
      max_open_files: $remove
      watches: $remove
      data_size_bytes: $remove
      words_error: the words mntr, conf, isro are not executed because they are not in the whitelist (127.0.0.1:41973)
      closed: {1: words}
      session: false
    1:
      myid: $remove
      members: $remove
      config_version: $remove
      weighted: $remove
      open_files: $remove
      max_open_files: $remove
      watches: $remove
      data_size_bytes: $remove
      words_error: the words mntr, conf, isro are not executed because they are not in the whitelist (127.0.0.1:42313)
      closed: {1: words}
      session: false
      mode: leader
    2:
      myid: $remove
      members: $remove
      config_version: $remove
      weighted: $remove
      synced_followers: $remove
      synced_non_voters: $remove
      synced_observers: $remove
      pending_syncs: $remove
      open_files: $remove
      max_open_files: $remove
      watches: $remove
      data_size_bytes: $remove
      words_error: the words mntr, conf, isro are not executed because they are not in the whitelist (127.0.0.1:33023)
      closed: {1: words}
      session: false
      mode: observer
gate:
  meta/zk/node1: [unknown, ZK_CONFIG_UNREAD, ZK_LEADER_UNTOLD, ZK_NO_SPARE]
  meta/zk/node2: [unknown, ZK_CONFIG_UNREAD, ZK_LEADER_UNTOLD, ZK_NO_SPARE]
  meta/zk/node3: [unknown, ZK_CONFIG_UNREAD, ZK_LEADER_UNTOLD]
  meta/zk/node1 meta/zk/node2: [unknown, ZK_CONFIG_UNREAD, ZK_LEADER_UNTOLD, ZK_NO_SPARE]
  meta/zk/node2 meta/zk/node3: [unknown, ZK_CONFIG_UNREAD, ZK_LEADER_UNTOLD, ZK_NO_SPARE]
