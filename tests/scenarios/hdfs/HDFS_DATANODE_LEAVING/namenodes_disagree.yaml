description: The NameNodes disagree about a decommission.
state: healthy_2
changes:
  namenodes:
    0:
      out_of_service: ['10.0.4.1:9866']
      hosts_file: {'10.0.4.1:9866': DECOMMISSIONED}
    1:
      out_of_service: []
      hosts_file: {'10.0.4.1:9866': DECOMMISSIONED}
  datanodes:
    3: {admin_state: decommissioned}
checks:
  HDFS_DATANODE_LEAVING:
    severity: warning
    objects: [prod/hdfs/node4/datanode]
    causes: [hdfs.leaving.namenodes_disagree]
