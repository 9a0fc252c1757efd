description: The autopurge setting is misspelled.
source: https://github.com/kubernetes-retired/contrib/issues/2942
state: healthy
changes:
  expected: $remove
  servers: $remove
  taken_at: '2027-01-10T02:37:06.640517Z'
  files:
    0:
      log: $remove
      config: /conf/zoo.cfg
      changed: false
      uptime_s: 1000.0
      purge_interval_h: 0
      purge_keeps: 3
      syncs: true
      write_limit_bytes: 1048575
      prometheus: false
      unread_settings: [autopurge.purgeInteval]
      folders:
        0: {used_bytes: 71680000000, available_bytes: 30720000000, held_bytes: 61440000000}
checks:
  ZK_SETTINGS:
    severity: warning
    objects: [node1]
    causes: [zk.settings]
