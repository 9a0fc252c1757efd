description: A running server's hive-site.xml is not valid XML.
state: healthy
changes:
  site_files:
  - {name: prod/hive/node4/hiveserver2, path: /etc/hive/conf/hive-site.xml, broken: it is not valid XML}
checks:
  HIVE_NEXT_START:
    severity: warning
    objects: [prod/hive/node4/hiveserver2]
    causes: [hive.next_start.do_not_restart]
gate:
  prod/hive/node1/metastore: [ok]
  prod/hive/node2/metastore: [ok]
  prod/hive/node3/hiveserver2: [ok]
  prod/hive/node4/hiveserver2: [refuse, HIVE_NO_START]
  prod/hive/node1/metastore prod/hive/node2/metastore: [refuse, HIVE_LAST_METASTORE]
  prod/hive/node3/hiveserver2 prod/hive/node4/hiveserver2: [refuse, HIVE_LAST_SERVER, HIVE_NO_START, HIVE_ROOM]
