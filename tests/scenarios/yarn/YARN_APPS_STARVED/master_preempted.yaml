description: A master was preempted.
state: healthy_2
changes:
  apps:
    0: {masters_preempted: 2}
checks:
  YARN_APPS_STARVED:
    severity: ok
    objects: []
    causes: [yarn.app.master_preempted]
