description: Snapshots keep deleted files.
source: https://docs.cloudera.com/cdp-private-cloud-base/7.1.3/replication-manager/topics/rm-dc-orphaned-snapshots.html
state: healthy_3
changes:
  datanodes:
    0: {used_bytes: 9895604649984, remaining_bytes: 1099511627776}
    1: {used_bytes: 9895604649984, remaining_bytes: 1099511627776}
    2: {used_bytes: 9895604649984, remaining_bytes: 1099511627776}
    3: {used_bytes: 9895604649984, remaining_bytes: 1099511627776}
  backups:
  - {path: /apps/hive, snapshots: 400, limit: 65536}
  - {path: /new, limit: 65536}
checks:
  HDFS_CAPACITY:
    severity: critical
    objects: []
    causes: [hdfs.capacity.snapshots]
