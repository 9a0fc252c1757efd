description: Much of the memory of the Java processes is in swap.
source: https://github.com/elastic/elasticsearch/issues/19081
state: healthy
changes:
  hosts:
    0: {java_bytes: 8589934592, swapped_bytes: 2147483648}
    1: {java_bytes: 8589934592, swapped_bytes: 268435456}
checks:
  HOST_SWAP:
    severity: warning
    objects: [node1]
    causes: [host.swap]
