description: The epoch is nearly full.
source: https://github.com/apache/zookeeper/pull/312
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:34.139368Z'
  expected:
    0: {client_port: 46163}
    1: {client_port: 46159}
    2: {client_port: 34797}
  servers:
    0: {zxid: '0x12f8000000'}
    1: {zxid: '0x12f8000000'}
    2: {zxid: '0x12f8000000'}
checks:
  ZK_ZXID_ROLLOVER:
    severity: warning
    objects: [node3]
    causes: [zk.zxid_rollover]
