description: 'be1/be: no heartbeat for 3 s: epoch is not greater than local. ignore heartbeat.'
state: healthy
changes:
  servers: []
  backends:
    0: {alive: false, error: epoch is not greater than local. ignore heartbeat.}
  disks: []
  databases:
    0: {id: 11}
  jobs: []
checks:
  DORIS_BE_DOWN:
    severity: critical
    objects: [be1/be]
    causes: [doris.epoch_not_greater_than_local]
