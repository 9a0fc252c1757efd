description: 'node3: it has the same node.id as node2.'
state: healthy
changes:
  servers:
    3: {node_id: id2}
checks:
  TRINO_WORKERS:
    severity: critical
    objects: [node3]
    causes: [trino.worker.duplicate_id, trino.worker.not_in_inventory]
