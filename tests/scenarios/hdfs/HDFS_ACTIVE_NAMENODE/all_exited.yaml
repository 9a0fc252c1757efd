description: Both NameNodes exited while the JournalNodes respond.
source: https://wikitech.wikimedia.org/wiki/Incidents/2022-05-31_Analytics_Hadoop_failure
state: healthy_2
changes:
  journal_streams: $remove
  datanodes: $remove
  replicated_blocks: $remove
  ec_groups: $remove
  pending: $remove
  corrupt_files: $remove
  degraded_blocks: $remove
  survey: $remove
  rolling_upgrade: $remove
  backups: $remove
  namenodes:
  - {instance: prod/hdfs/node1/namenode, error: nothing listens on port 8020 of 10.0.1.1, error_kind: not_running}
  - {instance: prod/hdfs/node2/namenode, error: nothing listens on port 8020 of 10.0.2.1, error_kind: not_running}
checks:
  HDFS_ACTIVE_NAMENODE:
    severity: critical
    objects: [prod/hdfs/node1/namenode, prod/hdfs/node2/namenode]
    causes: [hdfs.active.namenodes_exited]
  HDFS_NAMENODE_DOWN:
    severity: critical
    objects: [prod/hdfs/node1/namenode, prod/hdfs/node2/namenode]
    causes: [hdfs.namenode.down_without_active]
