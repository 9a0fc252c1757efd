description: An anonymous user runs an application.
state: healthy_2
changes:
  apps:
    0: {user: dr.who}
checks:
  YARN_APPS_STARVED:
    severity: ok
    objects: []
    causes: [yarn.app.anonymous]
