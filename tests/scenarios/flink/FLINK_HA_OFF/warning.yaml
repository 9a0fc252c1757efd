description: 'orders/application_1652000000000_0001: HA is off, so all its jobs are lost when it stops.'
source: https://github.com/DataLinkDC/dinky/issues/487
state: healthy
changes:
  declared: $remove
  taskmanagers: $remove
  expected:
  - {name: prod/flink/node1/resourcemanager, host: node1, role: resourcemanager}
  jobmanagers:
  - name: orders/application_1652000000000_0001
    setup: {dedicated: true}
  jobs: []
checks:
  FLINK_HA_OFF:
    severity: warning
    objects: [orders/application_1652000000000_0001]
    causes: [flink.ha.off]
