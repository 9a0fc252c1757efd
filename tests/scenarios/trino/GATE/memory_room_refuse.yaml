description: The safety check answers `refuse` under TRINO_MEMORY_ROOM for the instances that the rule protects.
source: https://github.com/trinodb/trino/issues/25690
state: healthy_4
gate:
  prod/trino/node0: [refuse, TRINO_OUTAGE, TRINO_QUERIES_RUNNING]
  prod/trino/node1: [ok]
  prod/trino/node2: [ok]
  prod/trino/node0 prod/trino/node1: [refuse, TRINO_OUTAGE, TRINO_QUERIES_RUNNING]
  prod/trino/node1 prod/trino/node2: [refuse, TRINO_MEMORY_ROOM, TRINO_WORKERS_STAY]
