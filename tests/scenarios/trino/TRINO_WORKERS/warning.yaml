description: 'node9: down.'
state: healthy
changes:
  expected:
    4: {name: prod/trino/node4, host: node4, address: node4.example.com}
    5: {name: prod/trino/node5, host: node5, address: node5.example.com}
    6: {name: prod/trino/node6, host: node6, address: node6.example.com}
    7: {name: prod/trino/node7, host: node7, address: node7.example.com}
    8: {name: prod/trino/node8, host: node8, address: node8.example.com}
    9: {name: prod/trino/node9, host: node9, address: node9.example.com}
    10: {name: prod/trino/node10, host: node10, address: node10.example.com}
  servers:
    4:
      name: prod/trino/node4
      addresses: [10.0.0.4]
      node_id: id4
      version: '476'
      environment: prod
      coordinator: false
      starting: false
      state: ACTIVE
      memory: {max_bytes: 10737418240, reserved_bytes: 1073741824}
    5:
      name: prod/trino/node5
      addresses: [10.0.0.5]
      node_id: id5
      version: '476'
      environment: prod
      coordinator: false
      starting: false
      state: ACTIVE
      memory: {max_bytes: 10737418240, reserved_bytes: 1073741824}
    6:
      name: prod/trino/node6
      addresses: [10.0.0.6]
      node_id: id6
      version: '476'
      environment: prod
      coordinator: false
      starting: false
      state: ACTIVE
      memory: {max_bytes: 10737418240, reserved_bytes: 1073741824}
    7:
      name: prod/trino/node7
      addresses: [10.0.0.7]
      node_id: id7
      version: '476'
      environment: prod
      coordinator: false
      starting: false
      state: ACTIVE
      memory: {max_bytes: 10737418240, reserved_bytes: 1073741824}
    8:
      name: prod/trino/node8
      addresses: [10.0.0.8]
      node_id: id8
      version: '476'
      environment: prod
      coordinator: false
      starting: false
      state: ACTIVE
      memory: {max_bytes: 10737418240, reserved_bytes: 1073741824}
    9:
      name: prod/trino/node9
      failure: refused
      error: down
      addresses: [10.0.0.9]
    10:
      name: prod/trino/node10
      failure: refused
      error: down
      addresses: [10.0.0.10]
  nodes:
    4: {id: id4, uri: 'http://10.0.0.4:8080', version: '476'}
    5: {id: id5, uri: 'http://10.0.0.5:8080', version: '476'}
    6: {id: id6, uri: 'http://10.0.0.6:8080', version: '476'}
    7: {id: id7, uri: 'http://10.0.0.7:8080', version: '476'}
    8: {id: id8, uri: 'http://10.0.0.8:8080', version: '476'}
checks:
  TRINO_WORKERS:
    severity: warning
    objects: [node10, node9]
    causes: [trino.server.down]
