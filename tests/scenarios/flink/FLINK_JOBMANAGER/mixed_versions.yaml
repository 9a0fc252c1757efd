description: The standby still runs an older minor version.
state: healthy
changes:
  jobmanagers:
    1: {version: 1.20.3}
checks:
  FLINK_JOBMANAGER:
    severity: ok
    objects: []
    causes: [flink.jobmanager.mixed_versions]
