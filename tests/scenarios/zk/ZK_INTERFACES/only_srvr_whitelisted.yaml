description: Only srvr is whitelisted.
source: https://github.com/influxdata/telegraf/issues/7169
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:13.753948Z'
  expected:
    0: {client_port: 42061}
    1: {client_port: 33237}
    2: {client_port: 44015}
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
      words_error: the words mntr, conf, isro are not executed because they are not in the whitelist (127.0.0.1:42061)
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
      words_error: the words mntr, conf, isro are not executed because they are not in the whitelist (127.0.0.1:33237)
      closed: {1: words}
      session: false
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
      words_error: the words mntr, conf, isro are not executed because they are not in the whitelist (127.0.0.1:44015)
      closed: {1: words}
      session: false
checks:
  ZK_INTERFACES:
    severity: warning
    objects: [node1, node2, node3]
    causes: [zk.interfaces]
  ZK_QUORUM:
    severity: unknown
    objects: []
    causes: [zk.interfaces.not_whitelisted]
  ZK_CONFIG:
    severity: unknown
    objects: []
    causes: [zk.interfaces.not_whitelisted]
