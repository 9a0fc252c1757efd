description: A master restarted once.
state: healthy_2
changes:
  apps:
    0: {attempt: 2}
checks:
  YARN_APPS_RESTARTING:
    severity: ok
    objects: []
    causes: [yarn.app.restarted]
