description: The only node has bad directories.
source: https://github.com/viirya/puppet-hadoop/issues/1
state: healthy
changes:
  expected: {3: $remove, 4: $remove, 5: $remove}
  nodemanagers: {1: $remove, 2: $remove, 3: $remove}
  nodes:
    1: $remove
    2: $remove
    3: $remove
    0: {state: UNHEALTHY, health: '1/1 local-dirs turned bad: /home/yarn/a'}
checks:
  YARN_NODES_UNHEALTHY:
    severity: critical
    objects: [node1]
    causes: [yarn.health.bad_directories]
