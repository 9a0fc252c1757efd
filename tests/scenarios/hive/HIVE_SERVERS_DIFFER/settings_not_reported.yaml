description: No server reports its settings.
state: healthy
changes:
  servers:
    0: {conf: $remove}
    1: {conf: $remove}
    2: {conf: $remove}
    3: {conf: $remove}
checks:
  HIVE_SERVERS_DIFFER:
    severity: unknown
    objects: []
    causes: [hive.agreement.settings_not_reported]
