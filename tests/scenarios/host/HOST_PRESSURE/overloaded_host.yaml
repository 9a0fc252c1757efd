description: A host has more work than it can do.
source: https://github.com/ContainerSolutions/minimesos/issues/483
state: healthy
changes:
  hosts:
    0: {load: 10.0}
    1: {load: 0.4}
checks:
  HOST_PRESSURE:
    severity: warning
    objects: [node1]
    causes: [host.pressure]
