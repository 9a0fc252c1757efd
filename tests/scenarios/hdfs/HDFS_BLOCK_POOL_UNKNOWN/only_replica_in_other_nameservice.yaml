description: A DataNode holds the only replica of another nameservice's file.
state: healthy_2
changes:
  beside:
  - cluster: archive
    taken_at: '2026-11-23T12:00:00Z'
    nameservice: archive
    expected:
    - {name: archive/hdfs/node1/namenode, role: namenode, host: node1, address: 10.0.1.1, port: 8020, rack: r1, nn_id: nn1}
    - {name: archive/hdfs/node1/zkfc, role: zkfc, host: node1, address: 10.0.1.1, port: 8019, rack: r1}
    - {name: archive/hdfs/node1/journalnode, role: journalnode, host: node1, address: 10.0.1.1, port: 8485, rack: r1}
    - {name: archive/hdfs/node1/datanode, role: datanode, host: node1, address: 10.0.1.1, port: 9866, rack: r1}
    - {name: archive/hdfs/node2/namenode, role: namenode, host: node2, address: 10.0.2.1, port: 8020, rack: r1, nn_id: nn2}
    - {name: archive/hdfs/node2/zkfc, role: zkfc, host: node2, address: 10.0.2.1, port: 8019, rack: r1}
    - {name: archive/hdfs/node2/journalnode, role: journalnode, host: node2, address: 10.0.2.1, port: 8485, rack: r1}
    - {name: archive/hdfs/node2/datanode, role: datanode, host: node2, address: 10.0.2.1, port: 9866, rack: r1}
    - {name: archive/hdfs/node3/journalnode, role: journalnode, host: node3, address: 10.0.3.1, port: 8485, rack: r2}
    - {name: archive/hdfs/node3/datanode, role: datanode, host: node3, address: 10.0.3.1, port: 9866, rack: r2}
    - {name: archive/hdfs/node4/datanode, role: datanode, host: node4, address: 10.0.4.1, port: 9866, rack: r2}
    namenodes:
    - instance: archive/hdfs/node1/namenode
      state: active
      ready: true
      safe_mode: false
      heap_used_bytes: 4294967296
      heap_max_bytes: 17179869184
      last_txid: 81235
      checkpoint_txid: 80000
      checkpoint_at: '2026-11-23T11:30:00Z'
      failed_name_dirs: []
      started_at: '2026-11-20T08:00:00Z'
      version: 3.5.0
      live_datanodes: 4
      reported_datanodes: 4
      rpc_wait_ms: 0.4
      rpc_waiting: 0
    - instance: archive/hdfs/node2/namenode
      state: standby
      ready: true
      safe_mode: false
      heap_used_bytes: 4294967296
      heap_max_bytes: 17179869184
      last_txid: 81235
      checkpoint_txid: 80000
      checkpoint_at: '2026-11-23T11:30:00Z'
      failed_name_dirs: []
      started_at: '2026-11-20T08:00:00Z'
      version: 3.5.0
      live_datanodes: 4
      reported_datanodes: 4
      rpc_wait_ms: 0.4
      rpc_waiting: 0
    zkfcs:
    - {instance: archive/hdfs/node1/zkfc}
    - {instance: archive/hdfs/node2/zkfc}
    journalnodes:
    - {instance: archive/hdfs/node1/journalnode, promised_epoch: 7, last_txid: 81235}
    - {instance: archive/hdfs/node2/journalnode, promised_epoch: 7, last_txid: 81235}
    - {instance: archive/hdfs/node3/journalnode, promised_epoch: 7, last_txid: 81235}
    journal_streams:
    - {address: '10.0.1.1:8485', written_txid: 81235}
    - {address: '10.0.2.1:8485', written_txid: 81235}
    - {address: '10.0.3.1:8485', written_txid: 81235}
    datanodes:
    - hostname: node1.example
      address: 10.0.1.1
      port: 9866
      live: true
      uuid: dn-1
      rack: /r1
      contact_age_s: 1.0
      block_report_age_s: 7200.0
      capacity_bytes: 13194139533312
      used_bytes: 5497558138880
      remaining_bytes: 6597069766656
      blocks: 90000
      volumes:
      - {uuid: DS-1a, capacity_bytes: 6597069766656, used_bytes: 2748779069440, remaining_bytes: 3298534883328}
      - {uuid: DS-1b, capacity_bytes: 6597069766656, used_bytes: 2748779069440, remaining_bytes: 3298534883328}
      version: 3.5.0
      transfers: 12
    - hostname: node2.example
      address: 10.0.2.1
      port: 9866
      live: true
      uuid: dn-2
      rack: /r1
      contact_age_s: 1.0
      block_report_age_s: 7200.0
      capacity_bytes: 13194139533312
      used_bytes: 5497558138880
      remaining_bytes: 6597069766656
      blocks: 90000
      volumes:
      - {uuid: DS-2a, capacity_bytes: 6597069766656, used_bytes: 2748779069440, remaining_bytes: 3298534883328}
      - {uuid: DS-2b, capacity_bytes: 6597069766656, used_bytes: 2748779069440, remaining_bytes: 3298534883328}
      version: 3.5.0
      transfers: 12
    - hostname: node3.example
      address: 10.0.3.1
      port: 9866
      live: true
      uuid: dn-3
      rack: /r2
      contact_age_s: 1.0
      block_report_age_s: 7200.0
      capacity_bytes: 13194139533312
      used_bytes: 5497558138880
      remaining_bytes: 6597069766656
      blocks: 90000
      volumes:
      - {uuid: DS-3a, capacity_bytes: 6597069766656, used_bytes: 2748779069440, remaining_bytes: 3298534883328}
      - {uuid: DS-3b, capacity_bytes: 6597069766656, used_bytes: 2748779069440, remaining_bytes: 3298534883328}
      version: 3.5.0
      transfers: 12
    - hostname: node4.example
      address: 10.0.4.1
      port: 9866
      live: true
      uuid: dn-4
      rack: /r2
      contact_age_s: 1.0
      block_report_age_s: 7200.0
      capacity_bytes: 13194139533312
      used_bytes: 5497558138880
      remaining_bytes: 6597069766656
      blocks: 90000
      volumes:
      - {uuid: DS-4a, capacity_bytes: 6597069766656, used_bytes: 2748779069440, remaining_bytes: 3298534883328}
      - {uuid: DS-4b, capacity_bytes: 6597069766656, used_bytes: 2748779069440, remaining_bytes: 3298534883328}
      version: 3.5.0
      transfers: 12
    replicated_blocks: {low_redundancy: 0, missing: 0, corrupt: 0}
    ec_groups: {low_redundancy: 0, missing: 0, corrupt: 0, total: 0}
    pending: {reconstruction: 0, total_blocks: 120000}
    corrupt_files:
      paths: []
    degraded_blocks:
      blocks: []
      scanned_files: 0
      complete: true
    datanode_probes: []
    survey: {scanned_files: 40000, complete: true, lowest_copies: 2}
    rolling_upgrade: {under_way: false}
    backup_policy:
      directories: [/data]
      proved_max_age_d: 30.0
    backups:
    - {path: /data, snapshots: 40, limit: 65536, newest: nightly-2, newest_at: '2026-11-23T02:00:00Z', proved_at: '2026-11-20T02:00:00Z'}
    - {path: /scratch, snapshots: 3, limit: 65536}
    images: {folder: /mnt/backups, good: 5, newest: prod-image-2, newest_at: '2026-11-23T02:00:00Z', proved_at: '2026-11-20T03:00:00Z',
      proved_max_age_d: 30.0}
checks: {HDFS_BLOCK_POOL_UNKNOWN: null}
gate:
  prod/hdfs/node1/namenode: [ok]
  prod/hdfs/node1/zkfc: [ok]
  prod/hdfs/node1/journalnode: [ok]
  prod/hdfs/node1/datanode: [ok]
  prod/hdfs/node2/namenode: [ok]
  prod/hdfs/node2/zkfc: [ok]
  prod/hdfs/node2/journalnode: [ok]
  prod/hdfs/node2/datanode: [ok]
  prod/hdfs/node3/journalnode: [ok]
  prod/hdfs/node1/namenode prod/hdfs/node1/zkfc: [ok]
  prod/hdfs/node2/datanode prod/hdfs/node3/journalnode: [ok]
