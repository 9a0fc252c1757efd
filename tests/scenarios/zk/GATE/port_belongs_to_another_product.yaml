description: The port belongs to another product.
source: https://github.com/ClickHouse/ClickHouse/issues/32509
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:06.834722Z'
  unread: {servers/node1: 'the answer to srvr is not ZooKeeper''s: b''ClickHouse Keeper version: v24.1.1.2048-'' (127.0.0.1:35439)',
    servers/node2: 'the answer to srvr is not ZooKeeper''s: b''ClickHouse Keeper version: v24.1.1.2048-'' (127.0.0.1:34975)'}
  expected:
    2: $remove
    0: {client_port: 35439}
    1: {client_port: 34975}
  servers:
  - {name: meta/zk/node1, error: 'the answer to srvr is not ZooKeeper''s: b''ClickHouse Keeper version: v24.1.1.2048-''
      (127.0.0.1:35439)', error_code: ZK_GARBAGE, words_error: 'the answer to srvr is not ZooKeeper''s: b''ClickHouse
      Keeper version: v24.1.1.2048-'' (127.0.0.1:35439)'}
  - {name: meta/zk/node2, error: 'the answer to srvr is not ZooKeeper''s: b''ClickHouse Keeper version: v24.1.1.2048-''
      (127.0.0.1:34975)', error_code: ZK_GARBAGE, words_error: 'the answer to srvr is not ZooKeeper''s: b''ClickHouse
      Keeper version: v24.1.1.2048-'' (127.0.0.1:34975)'}
gate:
  meta/zk/node1: [unknown, ZK_LEADER, ZK_QUORUM, ZK_UNREAD]
  meta/zk/node2: [unknown, ZK_LEADER, ZK_QUORUM, ZK_UNREAD]
  meta/zk/node1 meta/zk/node2: [unknown, ZK_LEADER, ZK_QUORUM, ZK_UNREAD]
