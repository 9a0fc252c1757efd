description: The ResourceManagers' versions differ.
state: healthy_2
changes:
  managers:
    0: {version: 3.3.6}
checks:
  YARN_RM_DOWN:
    severity: ok
    objects: []
    causes: [yarn.rm.version_skew]
