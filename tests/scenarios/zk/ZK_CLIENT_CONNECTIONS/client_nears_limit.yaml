description: A client nears the limit.
source: https://github.com/yahoo/CMAK/issues/923
state: healthy
changes:
  files: $remove
  taken_at: '2027-01-10T02:37:24.848203Z'
  expected:
    0: {client_port: 44799}
    1: {client_port: 41551}
    2: {client_port: 46733}
  servers:
    0: {connections: 51, connections_limit: 60, busiest_client: 10.0.0.9, busiest_client_connections: 50}
    1: {connections: 51, connections_limit: 60, busiest_client: 10.0.0.9, busiest_client_connections: 50}
    2: {connections: 51, connections_limit: 60, busiest_client: 10.0.0.9, busiest_client_connections: 50}
checks:
  ZK_CLIENT_CONNECTIONS:
    severity: warning
    objects: [node1, node2, node3]
    causes: [zk.client_connections]
