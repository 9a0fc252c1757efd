description: A node cannot run container-executor.
source: https://github.com/apache/hadoop/pull/6960
state: healthy
changes:
  nodemanagers:
    2: {failed: 140}
  ended:
    window_s: 3600.0
    count: 20
    failed:
    - {id: application_1_7, state: FAILED, diagnostics: 'Diagnostics: Application application_1_7 initialization failed
        (exitCode=-1) with output: null', node: node3.lab.test}
checks:
  YARN_NODE_FAILS_ALL:
    severity: warning
    objects: [node3]
    causes: [yarn.node.fails_containers, yarn.application_init_failed]
