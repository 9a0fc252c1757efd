description: Files with one replica have lost it.
source: https://docs.cloudera.com/HDPDocuments/Ambari-2.7.4.0/managing-and-monitoring-ambari/content/amb_hdfs_service_alerts.html
state: healthy_2
changes:
  replicated_blocks: {missing: 12, missing_rf1: 12}
checks:
  HDFS_MISSING_BLOCKS:
    severity: critical
    objects: []
    causes: [hdfs.missing.no_datanode_down, hdfs.missing.single_replica]
