description: The heaps can grow beyond the available memory.
source: https://github.com/langfuse/langfuse-terraform-aws/pull/12
state: healthy_2
changes:
  hosts:
    0:
      heaps:
        1: $remove
        0: {most_bytes: 1073741824}
checks:
  HOST_HEAPS:
    severity: warning
    objects: [node1]
    causes: [host.heaps]
