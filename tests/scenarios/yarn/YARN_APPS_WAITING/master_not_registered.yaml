description: The master has not registered.
state: healthy
changes:
  apps:
    0: {state: ACCEPTED, age_s: 900.0, diagnostics: 'AM container is launched, waiting for AM container to Register with
        RM'}
checks:
  YARN_APPS_WAITING:
    severity: warning
    objects: [root.default]
    causes: [yarn.pending.not_registered]
