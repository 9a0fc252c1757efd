description: systemd reports why a service failed.
state: healthy
changes:
  expected: {2: $remove}
  hosts:
    2: $remove
    0:
      services:
        0: {state: failed, detail: 'failed (failed), result oom-kill'}
  serving: {prod/zk/node1: false}
checks:
  HOST_SERVICE:
    severity: critical
    objects: [zk/node1]
    causes: [host.service.oom_killed]
