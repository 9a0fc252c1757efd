description: sudo does not let the SSH user query the service manager.
source: https://github.com/rundeck/rundeck/issues/3475
state: healthy_2
changes:
  hosts:
    0:
      memory_bytes: $remove
      heaps: $remove
      services:
        0: {state: unknown, detail: UNKNOWN}
checks:
  HOST_SERVICE:
    severity: unknown
    objects: [zk/node1]
    causes: [host.service.status_unknown]
