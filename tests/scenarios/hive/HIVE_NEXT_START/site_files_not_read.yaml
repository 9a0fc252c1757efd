description: A site file that could not be read is unknown.
state: healthy
changes:
  unread: {site_files: no answer in time}
checks:
  HIVE_NEXT_START:
    severity: unknown
    objects: [prod/hive/node1/metastore, prod/hive/node2/metastore, prod/hive/node3/hiveserver2, prod/hive/node4/hiveserver2]
    causes: [hive.next_start.do_not_restart]
