description: A server was started without its service manager.
source: https://github.com/clemlabprojects/ambari/issues/47
state: healthy_3
changes:
  expected:
    0: {name: nodenode1}
  hosts:
    0:
      name: nodenode1
      services:
      - {instance: meta/zk/node1, state: stopped}
  serving: {prod/zk/node1: $remove, prod/zk/node2: $remove, prod/zk/node3: $remove, prod/zk/node4: $remove, prod/zk/node5: $remove,
    prod/zk/node6: $remove, prod/zk/node7: $remove, prod/zk/node8: $remove, meta/zk/node1: true}
checks:
  HOST_SERVICE:
    severity: warning
    objects: [zk/node1]
    causes: [host.service.unmanaged]
