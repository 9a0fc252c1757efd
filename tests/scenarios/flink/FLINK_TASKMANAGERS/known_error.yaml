description: 'node4/taskmanager: it is not registered.'
source: https://github.com/bitnami/containers/issues/71057
state: healthy
changes:
  taskmanagers:
    2: $remove
    1: {id: 'node5:6122-0b80c8', host: node5, instance: prod/flink/node5/taskmanager}
  logs:
  - name: prod/flink/node4/taskmanager
    lines: ['INFO  TaskExecutor [] - Could not resolve ResourceManager address akka.tcp://flink@jm:6123/user/rpc']
checks:
  FLINK_TASKMANAGERS:
    severity: warning
    objects: [node4/taskmanager]
    causes: [flink.jobmanager_unreachable]
