description: A heap does not fit into the memory that is available to it.
source: https://github.com/langfuse/langfuse-terraform-aws/pull/12
state: healthy_2
changes:
  hosts:
    0:
      heaps:
      - {name: DataNode, most_bytes: 25769803776, limit_bytes: 9223372036854771712}
      - {name: Kafka, most_bytes: 42949672960}
checks:
  HOST_HEAPS:
    severity: warning
    objects: [node1]
    causes: [host.heaps]
