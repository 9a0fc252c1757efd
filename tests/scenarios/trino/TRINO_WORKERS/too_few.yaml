description: 'workers: 3 of 6 are not in the coordinator''s list.'
state: healthy
changes:
  expected: {1: $remove, 2: $remove, 3: $remove}
  servers: {1: $remove, 2: $remove, 3: $remove}
  memory: {max_bytes: 1073741824, reserved_bytes: 0, blocked: 0}
  workers: 6
checks:
  TRINO_WORKERS:
    severity: critical
    objects: [workers]
    causes: [trino.worker.too_few]
