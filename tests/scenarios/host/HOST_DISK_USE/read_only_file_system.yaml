description: The kernel has remounted a data disk read-only.
source: https://wikitech.wikimedia.org/wiki/Incident_documentation/20140608-Kafka
state: healthy
changes:
  hosts:
    0:
      data_dirs:
        0: {read_only: true}
checks:
  HOST_DISK_USE:
    severity: critical
    objects: ['node1:/data']
    causes: [host.disk.read_only]
