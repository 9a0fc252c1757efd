description: The voters share a host.
source: https://github.com/Yolean/kubernetes-kafka/issues/70
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:07.002873Z'
  expected:
    0: {client_port: 42041}
    1: {client_port: 36945}
    2: {client_port: 38665}
  servers:
    0:
      mode: leader
      members:
        1: {address: 'node1:2889:3889', client: '0.0.0.0:2182'}
        2: {address: 'node1:2890:3890', client: '0.0.0.0:2183'}
      synced_followers: 2
      synced_non_voters: 0
      synced_observers: 0
      pending_syncs: 0
    1:
      members:
        1: {address: 'node1:2889:3889', client: '0.0.0.0:2182'}
        2: {address: 'node1:2890:3890', client: '0.0.0.0:2183'}
    2:
      synced_followers: $remove
      synced_non_voters: $remove
      synced_observers: $remove
      pending_syncs: $remove
      mode: follower
      members:
        1: {address: 'node1:2889:3889', client: '0.0.0.0:2182'}
        2: {address: 'node1:2890:3890', client: '0.0.0.0:2183'}
checks:
  ZK_QUORUM:
    severity: warning
    objects: []
    causes: [zk.quorum.one_host]
