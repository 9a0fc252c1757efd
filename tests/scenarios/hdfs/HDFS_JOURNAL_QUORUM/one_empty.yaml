description: One JournalNode has an empty edits directory.
source: https://github.com/mattshma/bigdata/issues/45
state: healthy_3
changes:
  open_blocks: $remove
  cluster: myhadoop
  taken_at: '2016-06-21T03:00:00Z'
  nameservice: myhadoop
  expected:
    0: {name: myhadoop/hdfs/nn1/namenode, host: nn1, nn_id: nn1}
    1: {name: myhadoop/hdfs/nn1/zkfc, host: nn1}
    2: {name: myhadoop/hdfs/nn2/namenode, host: nn2, nn_id: nn2}
    3: {name: myhadoop/hdfs/nn2/zkfc, host: nn2}
    4: {name: myhadoop/hdfs/jn1/journalnode, host: jn1}
    5: {name: myhadoop/hdfs/jn2/journalnode, host: jn2}
    6: {name: myhadoop/hdfs/jn3/journalnode, host: jn3}
    7: {name: myhadoop/hdfs/dn1/datanode, host: dn1}
    8: {name: myhadoop/hdfs/dn2/datanode, host: dn2}
    9: {name: myhadoop/hdfs/dn3/datanode, host: dn3}
    10: {name: myhadoop/hdfs/dn4/datanode, host: dn4}
  namenodes:
    0: {started_at: $remove, instance: myhadoop/hdfs/nn1/namenode, heap_used_bytes: 4294967296, heap_max_bytes: 17179869184,
      checkpoint_at: '2016-06-21T02:00:00Z', version: 2.6.0}
    1: {started_at: $remove, instance: myhadoop/hdfs/nn2/namenode, heap_used_bytes: 4294967296, heap_max_bytes: 17179869184,
      checkpoint_at: '2016-06-21T02:00:00Z', version: 2.6.0}
  zkfcs:
  - {instance: myhadoop/hdfs/nn1/zkfc}
  - {instance: myhadoop/hdfs/nn2/zkfc}
  journalnodes:
  - {instance: myhadoop/hdfs/jn1/journalnode, promised_epoch: 7, last_txid: 81235, txns_written: 900}
  - {instance: myhadoop/hdfs/jn2/journalnode, promised_epoch: 7, last_txid: 81235, txns_written: 900}
  - {instance: myhadoop/hdfs/jn3/journalnode, error: 'JournalNotFormattedException: Journal Storage Directory /hadoop/dfs/jn/myhadoop
      not formatted', error_kind: answered}
  journal_streams:
    2: {written_txid: 0, behind_txns: 235, behind_s: 60.0, out_of_sync: true}
  datanodes:
    0: {hostname: dn1, uuid: dn-1, rack: /r2, block_report_age_s: 7200.0, capacity_bytes: 8796093022208, used_bytes: 3518437208883,
      remaining_bytes: 5277655813325, version: 2.6.0}
    1: {hostname: dn2, uuid: dn-2, rack: /r1, block_report_age_s: 7200.0, capacity_bytes: 8796093022208, used_bytes: 3518437208883,
      remaining_bytes: 5277655813325, version: 2.6.0}
    2: {hostname: dn3, uuid: dn-3, rack: /r2, block_report_age_s: 7200.0, capacity_bytes: 8796093022208, used_bytes: 3518437208883,
      remaining_bytes: 5277655813325, version: 2.6.0}
    3: {hostname: dn4, uuid: dn-4, rack: /r1, block_report_age_s: 7200.0, capacity_bytes: 8796093022208, used_bytes: 3518437208883,
      remaining_bytes: 5277655813325, version: 2.6.0}
  replicated_blocks: {total: $remove, highest_priority: null, badly_distributed: null}
  ec_groups: {highest_priority: null, badly_distributed: null}
  datanode_probes:
    0: {instance: myhadoop/hdfs/dn1/datanode}
    1: {instance: myhadoop/hdfs/dn2/datanode}
    2: {instance: myhadoop/hdfs/dn3/datanode}
    3: {instance: myhadoop/hdfs/dn4/datanode}
  survey: {on_one_rack: $remove, scanned_files: 40000}
  backup_policy: {}
checks:
  HDFS_JOURNAL_QUORUM:
    severity: warning
    objects: [myhadoop/hdfs/jn3/journalnode]
    causes: [hdfs.journal.one_empty]
gate:
  myhadoop/hdfs/nn1/namenode: [ok]
  myhadoop/hdfs/nn1/zkfc: [ok]
  myhadoop/hdfs/nn2/namenode: [ok]
  myhadoop/hdfs/nn2/zkfc: [ok]
  myhadoop/hdfs/jn1/journalnode: [refuse, HDFS_JOURNAL_QUORUM]
  myhadoop/hdfs/jn2/journalnode: [refuse, HDFS_JOURNAL_QUORUM]
  myhadoop/hdfs/jn3/journalnode: [ok]
  myhadoop/hdfs/dn1/datanode: [ok]
  myhadoop/hdfs/dn2/datanode: [ok]
  myhadoop/hdfs/nn1/namenode myhadoop/hdfs/nn1/zkfc: [ok]
  myhadoop/hdfs/dn1/datanode myhadoop/hdfs/dn2/datanode: [refuse, HDFS_RACKS]
