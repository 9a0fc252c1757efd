description: The safety check answers `unknown` under TRINO_NO_DRAIN for the instances that the rule protects.
state: healthy
changes:
  servers:
    3: {node_id: $remove, version: $remove, environment: $remove, coordinator: $remove, starting: $remove, state: $remove,
      memory: $remove, failure: unreachable, error: firewalled}
gate:
  prod/trino/node0: [refuse, TRINO_OUTAGE]
  prod/trino/node1: [ok]
  prod/trino/node2: [ok]
  prod/trino/node3: [unknown, TRINO_MEMORY_ROOM, TRINO_NO_DRAIN]
  prod/trino/node0 prod/trino/node1: [refuse, TRINO_OUTAGE]
  prod/trino/node2 prod/trino/node3: [unknown, TRINO_MEMORY_ROOM, TRINO_NO_DRAIN, TRINO_WORKERS_STAY]
