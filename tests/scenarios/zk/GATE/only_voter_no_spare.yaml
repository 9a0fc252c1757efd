description: The only voter has no spare.
source: https://github.com/linkedin/kafka-monitor/issues/192
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:06.822155Z'
  expected:
    1: $remove
    2: $remove
    0: {client_port: 39741}
  servers:
    1: $remove
    2: $remove
    0: {members: $remove, config_version: $remove, weighted: $remove, mode: standalone, myid: 0, connections_refused: 4711}
gate:
  meta/zk/node1: [refuse, ZK_NO_SPARE]
