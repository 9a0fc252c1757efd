description: The topology does not know a new DataNode.
source: https://wikitech.wikimedia.org/wiki/Data_Platform/Systems/Hadoop/Alerts
state: healthy_3
changes:
  datanodes:
    0: {rack: /eqiad/A/1}
    1: {rack: /eqiad/A/1}
    2: {rack: /eqiad/B/3}
    3: {rack: /eqiad/default/rack}
checks:
  HDFS_DEFAULT_RACK:
    severity: warning
    objects: [batch/hdfs/dn-4/datanode]
    causes: [hdfs.default_rack]
