description: 'The check reports warning: 3 data paths over a disk watermark, on node1, node2, node3.'
source: https://github.com/elastic/elasticsearch/issues/12745
state: healthy
changes:
  servers:
    0:
      disks:
        0: {total_bytes: 10995116277760, available_bytes: 1099511627776}
    1:
      disks:
        0: {total_bytes: 10995116277760, available_bytes: 1099511627776}
    2:
      disks:
        0: {total_bytes: 10995116277760, available_bytes: 1099511627776}
  indices: []
checks:
  ES_DISK:
    severity: warning
    objects: ['node1:/data', 'node2:/data', 'node3:/data']
    causes: [es.disk.large_disks]
