description: 'disable_balance: true on fe2/fe: disks are not balanced, and a new BE stays empty.'
state: healthy
changes:
  servers:
  - name: prod/doris/fe2/fe
    answers: true
    follows: 127.0.0.1:9012
    settings: {disable_balance: 'true'}
  backends:
    0: {tablets: 420, fullest_percent: 62.0}
    1: {tablets: 390, fullest_percent: 58.0}
    2: {tablets: 330, fullest_percent: 50.0}
    3: {tablets: 290, fullest_percent: 44.0}
  jobs: []
checks:
  DORIS_SETTINGS_LEFT:
    severity: warning
    objects: [disable_balance]
    causes: [doris.settings_left]
