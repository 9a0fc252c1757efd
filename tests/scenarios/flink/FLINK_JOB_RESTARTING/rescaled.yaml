description: orders restarted 10 m ago without an error.
source: https://github.com/lyft/flinkk8soperator/issues/201
state: healthy
changes:
  jobs:
    0: {age_s: 7200.0, in_state_s: 600.0}
checks:
  FLINK_JOB_RESTARTING:
    severity: ok
    objects: []
    causes: [flink.restarts.rescaled]
