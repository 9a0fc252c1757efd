description: All servers are standalone.
source: https://github.com/JacianLiu/docker-compose/issues/1
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:30.520347Z'
  expected:
    0: {client_port: 37059}
    1: {client_port: 46489}
    2: {client_port: 40157}
  servers:
    0: {members: $remove, config_version: $remove, weighted: $remove, mode: standalone, myid: 0}
    1: {members: $remove, config_version: $remove, weighted: $remove, mode: standalone, myid: 0}
    2: {members: $remove, config_version: $remove, weighted: $remove, synced_followers: $remove, synced_non_voters: $remove,
      synced_observers: $remove, pending_syncs: $remove, mode: standalone, myid: 0}
checks:
  ZK_QUORUM:
    severity: critical
    objects: []
    causes: [zk.config.standalone]
  ZK_LEADER:
    severity: critical
    objects: [node1, node2, node3]
    causes: [zk.config.standalone]
  ZK_CONFIG:
    severity: critical
    objects: [node1, node2, node3]
    causes: [zk.config.standalone]
