description: The master was not launched.
state: healthy
changes:
  apps:
    0: {state: ACCEPTED, age_s: 900.0, diagnostics: 'Scheduler has assigned a container for AM, waiting for AM container
        to be launched'}
checks:
  YARN_APPS_WAITING:
    severity: warning
    objects: [root.default]
    causes: [yarn.pending.not_launched]
