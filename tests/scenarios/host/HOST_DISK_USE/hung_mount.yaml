description: The file server behind a mount is gone, so df hangs.
source: https://github.com/openzfs/zfs/issues/16480
state: healthy
changes:
  hosts:
    0:
      data_dirs:
        0: {mount: /data/1, size_bytes: 102400, used_bytes: 40960, available_bytes: 61440, inodes: 100, inodes_used: 40}
        1: {path: /nfs/2, exists: true, stuck: true}
checks:
  HOST_DISK_USE:
    severity: critical
    objects: ['node1:/nfs/2']
    causes: [host.disk.hung]
