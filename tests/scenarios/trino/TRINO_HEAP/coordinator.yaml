description: 'node0: 98 B of 100 B of heap in use; 30 full collections since its start.'
source: https://github.com/trinodb/trino/issues/27776
state: healthy_3
changes:
  servers:
    0: {heap_used_bytes: 98, heap_max_bytes: 100, full_gcs: 30}
checks:
  TRINO_HEAP:
    severity: warning
    objects: [node0]
    causes: [trino.heap.coordinator]
