description: The safety check answers `unknown` under TRINO_OUTAGE for the instances that the rule protects.
source: https://github.com/prestodb/presto/issues/22046
state: healthy_3
changes:
  nodes: $remove
  unread: {nodes: the coordinator has too few workers to run a query}
gate:
  prod/trino/node0: [refuse, TRINO_OUTAGE]
  prod/trino/node1: [unknown, TRINO_UNREAD]
  prod/trino/node0 prod/trino/node1: [unknown, TRINO_OUTAGE, TRINO_UNREAD]
