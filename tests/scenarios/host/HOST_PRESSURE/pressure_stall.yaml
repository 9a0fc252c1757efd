description: Processes wait for a resource most of the time.
source: https://github.com/ContainerSolutions/minimesos/issues/483
state: healthy
changes:
  hosts:
    0: {load: 10.0, cpu_waits: 95.2}
    1: {load: 0.4}
checks:
  HOST_PRESSURE:
    severity: warning
    objects: [node1]
    causes: [host.pressure]
