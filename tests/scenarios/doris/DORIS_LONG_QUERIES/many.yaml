description: fe1/fe is running 900 statements at once.
state: healthy
changes:
  servers:
    0:
      settings: {qe_max_connection: '1024'}
    1:
      settings: {qe_max_connection: '1024'}
    2:
      settings: {qe_max_connection: '1024'}
    3:
      settings: {qe_max_connection: '1024'}
    4:
      settings: {qe_max_connection: '1024'}
    5:
      settings: {qe_max_connection: '1024'}
    6:
      settings: {qe_max_connection: '1024'}
  figures:
    0: {connections: 1020}
    1: {connections: 1020}
    2: {connections: 1020}
  queries:
  - {name: prod/doris/fe1/fe, running: 900}
  jobs: []
checks:
  DORIS_LONG_QUERIES:
    severity: ok
    objects: []
    causes: [doris.queries.many]
