description: The file has a new recovery rate, and a persistent setting hides it.
state: healthy
changes:
  server_settings:
  - name: prod/es/node1
    settings: {indices.recovery.max_bytes_per_sec: {value: 20mb, kind: dynamic, source: persistent}}
  settings_files:
  - {name: prod/es/node1, changed: true, entries: {indices.recovery.max_bytes_per_sec: 200mb}}
checks:
  ES_RESTART_PENDING: {severity: warning, objects: ['node1:indices.recovery.max_bytes_per_sec'], causes: [settings.hidden]}
