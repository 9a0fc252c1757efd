description: 'fe1/fe: connection refused: nothing listens there (127.0.0.1:58677).'
state: healthy
changes:
  figures: $remove
  frontends: $remove
  backends: $remove
  disks: $remove
  databases: $remove
  repairs: $remove
  spreads: $remove
  repositories: $remove
  commits: $remove
  routine_loads: $remove
  quotas: $remove
  loads: $remove
  jobs: $remove
  taken_at: '2027-01-10T02:41:01.504515Z'
  unread: {backends: 'no FE can be asked: fe1/fe: connection refused: nothing listens there (127.0.0.1:58677)', frontends: 'no
      FE can be asked: fe1/fe: connection refused: nothing listens there (127.0.0.1:58677)', figures/prod/doris/fe1/fe: 'connection
      refused: nothing listens there (http://127.0.0.1:50207)', figures/prod/doris/fe2/fe: 'connection refused: nothing
      listens there (http://127.0.0.1:42621)', figures/prod/doris/fe3/fe: 'connection refused: nothing listens there (http://127.0.0.1:60531)',
    figures: 'connection refused: nothing listens there (http://127.0.0.1:50207)', disks: 'no FE can be asked: fe1/fe:
      connection refused: nothing listens there (127.0.0.1:58677)', repairs: 'no FE can be asked: fe1/fe: connection refused:
      nothing listens there (127.0.0.1:58677)', moves: 'no FE can be asked: fe1/fe: connection refused: nothing listens
      there (127.0.0.1:58677)', repositories: 'no FE can be asked: fe1/fe: connection refused: nothing listens there (127.0.0.1:58677)',
    commits: 'no FE can be asked: fe1/fe: connection refused: nothing listens there (127.0.0.1:58677)', loads: 'no FE
      can be asked: fe1/fe: connection refused: nothing listens there (127.0.0.1:58677)', jobs: 'no FE can be asked: fe1/fe:
      connection refused: nothing listens there (127.0.0.1:58677)', recycled: 'no FE can be asked: fe1/fe: connection
      refused: nothing listens there (127.0.0.1:58677)', databases: 'no FE can be asked: fe1/fe: connection refused: nothing
      listens there (127.0.0.1:58677)', views: 'no FE can be asked: fe1/fe: connection refused: nothing listens there
      (127.0.0.1:58677)', spreads: 'no FE can be asked: fe1/fe: connection refused: nothing listens there (127.0.0.1:58677)',
    colocations: 'no FE can be asked: fe1/fe: connection refused: nothing listens there (127.0.0.1:58677)', routine_loads: 'no
      FE can be asked: fe1/fe: connection refused: nothing listens there (127.0.0.1:58677)', quotas: 'no FE can be asked:
      fe1/fe: connection refused: nothing listens there (127.0.0.1:58677)'}
  servers:
  - {name: prod/doris/fe1/fe, answers: false, error: 'connection refused: nothing listens there (127.0.0.1:58677)'}
  - {name: prod/doris/fe2/fe, answers: false, error: 'connection refused: nothing listens there (127.0.0.1:47695)'}
  - {name: prod/doris/fe3/fe, answers: false, error: 'connection refused: nothing listens there (127.0.0.1:57587)'}
  - {name: prod/doris/be1/be, answers: false, error: 'connection refused: nothing listens there (http://127.0.0.1:43213)'}
  - {name: prod/doris/be2/be, answers: false, error: 'connection refused: nothing listens there (http://127.0.0.1:55237)'}
  - {name: prod/doris/be3/be, answers: false, error: 'connection refused: nothing listens there (http://127.0.0.1:41863)'}
  - {name: prod/doris/be4/be, answers: false, error: 'connection refused: nothing listens there (http://127.0.0.1:57999)'}
checks:
  DORIS_FE_DOWN:
    severity: critical
    objects: [fe1/fe, fe2/fe, fe3/fe]
    causes: [doris.fe_down.all]
