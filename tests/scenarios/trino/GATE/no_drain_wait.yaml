description: The safety check answers `wait` under TRINO_NO_DRAIN for the instances that the rule protects.
state: healthy
changes:
  servers:
    3: {node_id: $remove, version: $remove, environment: $remove, coordinator: $remove, starting: $remove, state: $remove,
      memory: $remove, failure: refused, error: just killed}
gate:
  prod/trino/node0: [refuse, TRINO_OUTAGE]
  prod/trino/node1: [refuse, TRINO_WORKERS_STAY]
  prod/trino/node2: [refuse, TRINO_WORKERS_STAY]
  prod/trino/node3: [wait, TRINO_NO_DRAIN]
  prod/trino/node0 prod/trino/node1: [refuse, TRINO_OUTAGE, TRINO_WORKERS_STAY]
  prod/trino/node2 prod/trino/node3: [refuse, TRINO_NO_DRAIN, TRINO_WORKERS_STAY]
