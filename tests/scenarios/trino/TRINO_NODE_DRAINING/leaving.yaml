description: 10.0.0.3:8080 will exit when its tasks have ended.
state: healthy
changes:
  expected: {1: $remove, 2: $remove, 3: $remove}
  servers: {1: $remove, 2: $remove, 3: $remove}
  nodes:
    3: {state: shutting_down}
  memory: {max_bytes: 1073741824, reserved_bytes: 0, blocked: 0}
checks:
  TRINO_NODE_DRAINING:
    severity: ok
    objects: []
    causes: [trino.drain.leaving]
