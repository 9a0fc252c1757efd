description: The safety check answers `wait` under TRINO_MEMORY_ROOM for the instances that the rule protects.
source: https://github.com/trinodb/trino/issues/13394
state: healthy_4
changes:
  servers:
    2:
      memory:
        reserved_bytes: 9663676416
        by_query: {20220727_082315_1_a: 9663676416}
  queries: []
gate:
  prod/trino/node0: [refuse, TRINO_OUTAGE]
  prod/trino/node1: [wait, TRINO_MEMORY_ROOM]
  prod/trino/node2: [ok]
  prod/trino/node0 prod/trino/node1: [refuse, TRINO_MEMORY_ROOM, TRINO_OUTAGE]
  prod/trino/node1 prod/trino/node2: [refuse, TRINO_MEMORY_ROOM, TRINO_WORKERS_STAY]
