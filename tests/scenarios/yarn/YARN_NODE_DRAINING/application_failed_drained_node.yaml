description: An application failed with its drained node.
source: https://github.com/apache/hadoop/pull/5905
state: healthy
changes:
  nodes:
    2: {state: DECOMMISSIONED}
  ended:
    window_s: 3600.0
    count: 20
    failed:
    - {id: application_1_7, state: FAILED, diagnostics: 'exitCode: 1', node: node3.lab.test}
checks:
  YARN_NODE_DRAINING:
    severity: warning
    objects: [node3]
    causes: [yarn.node.out_of_service]
