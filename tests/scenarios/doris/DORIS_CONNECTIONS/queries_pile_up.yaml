description: 'fe1/fe: uses 1020 of 1024 connections.'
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
  DORIS_CONNECTIONS:
    severity: critical
    objects: [fe1/fe, fe2/fe, fe3/fe]
    causes: [doris.connections.queries_pile_up]
