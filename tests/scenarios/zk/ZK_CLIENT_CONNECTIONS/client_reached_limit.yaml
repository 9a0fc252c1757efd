description: A client has reached the limit.
source: https://github.com/ClickHouse/ClickHouse/pull/95976
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:24.620089Z'
  expected:
    1: $remove
    2: $remove
    0: {client_port: 42951}
  servers:
    1: $remove
    2: $remove
    0: {members: $remove, config_version: $remove, weighted: $remove, mode: standalone, myid: 0, connections: 60, connections_limit: 60,
      busiest_client: 172.16.3.1, busiest_client_connections: 60}
checks:
  ZK_CLIENT_CONNECTIONS:
    severity: critical
    objects: [node1]
    causes: [zk.client_connections]
