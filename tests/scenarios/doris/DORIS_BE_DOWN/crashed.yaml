description: 'be1/be: no heartbeat for 3 s: java.net.NoRouteToHostException.'
state: healthy
changes:
  servers: []
  backends:
    0: {alive: false, error: java.net.NoRouteToHostException}
  disks: []
  databases:
    0: {id: 11}
  jobs: []
checks:
  DORIS_BE_DOWN:
    severity: critical
    objects: [be1/be]
    causes: [doris.be_down.crashed]
