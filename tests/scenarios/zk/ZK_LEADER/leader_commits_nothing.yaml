description: The leader commits nothing.
source: https://github.com/confluentinc/common/issues/304
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:24.556718Z'
  expected:
    0: {client_port: 39315}
    1: {client_port: 37269}
    2: {client_port: 37291}
  servers:
    0: {zxid: '0xc00000004'}
    1: {zxid: '0xc00000004'}
    2: {session: false, zxid: '0xd00000000'}
checks:
  ZK_LEADER:
    severity: critical
    objects: [node3]
    causes: [zk.leader.not_committing]
