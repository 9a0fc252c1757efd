description: A final status is not stored.
state: healthy_2
changes:
  apps:
    0: {outcome: SUCCEEDED}
checks:
  YARN_APPS_STARVED:
    severity: ok
    objects: []
    causes: [yarn.app.result_not_stored]
