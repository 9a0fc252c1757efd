description: 'The check reports warning: 1 data path over a disk watermark, on node1.'
source: https://www.tothenew.com/blog/?p=77885
state: healthy
changes:
  cluster_uuid: $remove
  master: $remove
  health: $remove
  shards: $remove
  coordination: $remove
  running_snapshots: $remove
  servers:
    0:
      disks:
        0: {total_bytes: 1098437885952, available_bytes: 100931731456}
    1:
      disks:
        0: {total_bytes: 1098437885952, available_bytes: 751619276800}
    2:
      disks:
        0: {total_bytes: 1098437885952, available_bytes: 751619276800}
  indices:
  - {name: logs}
  settings:
    persistent: {cluster.routing.allocation.enable: none}
checks:
  ES_DISK:
    severity: warning
    objects: ['node1:/data']
    causes: [es.disk.delete_indices, es.disk.allocation_disabled]
