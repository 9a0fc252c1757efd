description: No host responds, so this machine's network may be down.
state: healthy
changes:
  hosts:
    0: {error: no connection within 3 s, error_code: SSH_TIMEOUT}
    1: {error: no connection within 3 s, error_code: SSH_TIMEOUT}
    2: {error: no connection within 3 s, error_code: SSH_TIMEOUT}
checks:
  HOST_REACHABLE:
    severity: critical
    objects: [node1, node2, node3]
    causes: [host.reachable.none_responds]
