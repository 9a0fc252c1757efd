description: The nodes are blacklisted.
state: healthy
changes:
  apps:
    3: {id: w, state: ACCEPTED, queue: root.default, age_s: 900.0, diagnostics: 'Application is Activated, waiting for
        resources to be assigned for AM. Skipped scheduling for this Node as its black listed.'}
checks:
  YARN_APPS_WAITING:
    severity: warning
    objects: [root.default]
    causes: [yarn.pending.blacklisted]
