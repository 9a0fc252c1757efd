description: An unmanaged master has not registered.
state: healthy
changes:
  apps:
    3: {id: w, state: ACCEPTED, queue: root.default, age_s: 900.0, diagnostics: 'User launched the Application Master,
        since it''s unmanaged.'}
checks:
  YARN_APPS_WAITING:
    severity: warning
    objects: [root.default]
    causes: [yarn.pending.unmanaged]
