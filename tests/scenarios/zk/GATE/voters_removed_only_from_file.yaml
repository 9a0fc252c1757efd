description: Voters were removed only from the file.
source: https://aijjj.com/IT/20221229/124135.html
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:14.256954Z'
  expected:
    0: {client_port: 45429}
    1: {client_port: 42053}
    2: {client_port: 41105}
  servers:
    0: {members: $remove, config_version: $remove, weighted: $remove, words_error: '/conf/zoo.cfg was changed after the
        server''s start, so that it may not be what runs', version: 3.4.13, changed_file: /conf/zoo.cfg}
    1: {members: $remove, config_version: $remove, weighted: $remove, words_error: '/conf/zoo.cfg was changed after the
        server''s start, so that it may not be what runs', version: 3.4.13, changed_file: /conf/zoo.cfg}
    2: {members: $remove, config_version: $remove, weighted: $remove, words_error: '/conf/zoo.cfg was changed after the
        server''s start, so that it may not be what runs', version: 3.4.13, changed_file: /conf/zoo.cfg}
gate:
  meta/zk/node1: [unknown, ZK_CONFIG_UNREAD]
  meta/zk/node2: [unknown, ZK_CONFIG_UNREAD]
  meta/zk/node3: [unknown, ZK_CONFIG_UNREAD]
  meta/zk/node1 meta/zk/node2: [unknown, ZK_CONFIG_UNREAD, ZK_QUORUM]
  meta/zk/node2 meta/zk/node3: [unknown, ZK_CONFIG_UNREAD, ZK_QUORUM]
