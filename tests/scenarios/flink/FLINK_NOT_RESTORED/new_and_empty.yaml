description: orders started 10 m ago without state.
source: https://github.com/lyft/flinkk8soperator/issues/201
state: healthy
changes:
  jobs:
    0: {age_s: 600.0, in_state_s: 600.0}
checks:
  FLINK_NOT_RESTORED:
    severity: ok
    objects: []
    causes: [flink.state.new_and_empty]
