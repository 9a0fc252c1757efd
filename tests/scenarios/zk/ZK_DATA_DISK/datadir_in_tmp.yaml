description: The dataDir is in /tmp.
source: https://github.com/bitnami/bitnami-docker-kafka/issues/106
state: healthy
changes:
  files:
    0:
      log: $remove
      folders:
        0: {path: /tmp/zookeeper, mount: /}
checks:
  ZK_DATA_DISK:
    severity: warning
    objects: [node1]
    causes: [zk.disk.in_tmp]
