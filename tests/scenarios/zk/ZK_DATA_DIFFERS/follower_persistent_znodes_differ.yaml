description: A follower's persistent znodes differ.
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:16.879339Z'
  expected:
    0: {client_port: 41689}
    1: {client_port: 41369}
    2: {client_port: 38035}
  servers:
    0: {znodes: 5013, ephemerals: 40}
    1: {znodes: 5012, ephemerals: 40}
    2: {znodes: 5012, ephemerals: 40}
checks:
  ZK_DATA_DIFFERS:
    severity: warning
    objects: [node1]
    causes: [zk.data.follower_diverged]
