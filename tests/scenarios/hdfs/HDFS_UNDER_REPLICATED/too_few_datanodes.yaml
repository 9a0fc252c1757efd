description: Files need more replicas than there are DataNodes.
state: healthy
changes:
  backups: $remove
  images: $remove
  datanodes:
    0: {volumes: $remove, uuid: u-dn-1, capacity_bytes: 1073741824000, used_bytes: 322122547200, remaining_bytes: 644245094400,
      blocks: 2000, version: 3.1.1}
    1: {volumes: $remove, uuid: u-dn-2, capacity_bytes: 1073741824000, used_bytes: 322122547200, remaining_bytes: 644245094400,
      blocks: 2000, version: 3.1.1}
    2: {volumes: $remove, uuid: u-dn-3, capacity_bytes: 1073741824000, used_bytes: 322122547200, remaining_bytes: 644245094400,
      blocks: 2000, version: 3.1.1}
    3: {volumes: $remove, uuid: u-dn-4, capacity_bytes: 1073741824000, used_bytes: 322122547200, remaining_bytes: 644245094400,
      blocks: 2000, version: 3.1.1}
    4: {volumes: $remove, uuid: u-dn-5, capacity_bytes: 1073741824000, used_bytes: 322122547200, remaining_bytes: 644245094400,
      blocks: 2000, version: 3.1.1}
    5: {volumes: $remove, uuid: u-dn-6, capacity_bytes: 1073741824000, used_bytes: 322122547200, remaining_bytes: 644245094400,
      blocks: 2000, version: 3.1.1}
  replicated_blocks: {total: $remove, low_redundancy: 4}
  pending: {total_blocks: 4000}
  degraded_blocks:
    blocks:
    - file: /user/testa/.staging/job_1663581298239_2800/job.jar
      block: blk_1084400_1
      length_bytes: 134217728
      wanted: 10
      live: 6
      locations: ['10.0.3.1:9866', '10.0.3.2:9866', '10.0.3.3:9866', '10.0.3.4:9866', '10.0.3.5:9866', '10.0.3.6:9866']
      racks: 1
    - file: /user/testa/.staging/job_1663581298239_2800/job.split
      block: blk_1084401_1
      length_bytes: 134217728
      wanted: 10
      live: 6
      locations: ['10.0.3.1:9866', '10.0.3.2:9866', '10.0.3.3:9866', '10.0.3.4:9866', '10.0.3.5:9866', '10.0.3.6:9866']
      racks: 1
    - file: /user/testa/.staging/job_1663581298239_2801/job.jar
      block: blk_1084410_1
      length_bytes: 134217728
      wanted: 10
      live: 6
      locations: ['10.0.3.1:9866', '10.0.3.2:9866', '10.0.3.3:9866', '10.0.3.4:9866', '10.0.3.5:9866', '10.0.3.6:9866']
      racks: 1
    - file: /user/testa/.staging/job_1663581298239_2801/job.split
      block: blk_1084411_1
      length_bytes: 134217728
      wanted: 10
      live: 6
      locations: ['10.0.3.1:9866', '10.0.3.2:9866', '10.0.3.3:9866', '10.0.3.4:9866', '10.0.3.5:9866', '10.0.3.6:9866']
      racks: 1
    scanned_files: 900
  datanode_probes:
    0: {uptime_s: 90000}
    1: {uptime_s: 90000}
    2: {uptime_s: 90000}
    3: {uptime_s: 90000}
    4: {uptime_s: 90000}
    5: {uptime_s: 90000}
  survey:
    degraded:
    - file: /user/testa/.staging/job_1663581298239_2800/job.jar
      block: blk_1084400_1
      length_bytes: 134217728
      wanted: 10
      live: 6
      locations: ['10.0.3.1:9866', '10.0.3.2:9866', '10.0.3.3:9866', '10.0.3.4:9866', '10.0.3.5:9866', '10.0.3.6:9866']
      racks: 1
    - file: /user/testa/.staging/job_1663581298239_2800/job.split
      block: blk_1084401_1
      length_bytes: 134217728
      wanted: 10
      live: 6
      locations: ['10.0.3.1:9866', '10.0.3.2:9866', '10.0.3.3:9866', '10.0.3.4:9866', '10.0.3.5:9866', '10.0.3.6:9866']
      racks: 1
    - file: /user/testa/.staging/job_1663581298239_2801/job.jar
      block: blk_1084410_1
      length_bytes: 134217728
      wanted: 10
      live: 6
      locations: ['10.0.3.1:9866', '10.0.3.2:9866', '10.0.3.3:9866', '10.0.3.4:9866', '10.0.3.5:9866', '10.0.3.6:9866']
      racks: 1
    - file: /user/testa/.staging/job_1663581298239_2801/job.split
      block: blk_1084411_1
      length_bytes: 134217728
      wanted: 10
      live: 6
      locations: ['10.0.3.1:9866', '10.0.3.2:9866', '10.0.3.3:9866', '10.0.3.4:9866', '10.0.3.5:9866', '10.0.3.6:9866']
      racks: 1
checks:
  HDFS_UNDER_REPLICATED:
    severity: warning
    objects: [/user/testa/.staging/job_1663581298239_2800/job.jar, /user/testa/.staging/job_1663581298239_2800/job.split,
      /user/testa/.staging/job_1663581298239_2801/job.jar, /user/testa/.staging/job_1663581298239_2801/job.split]
    causes: [hdfs.under_replicated.too_few_datanodes]
gate:
  batch/hdfs/nn-0/namenode: [ok]
  batch/hdfs/nn-0/zkfc: [ok]
  batch/hdfs/nn-1/namenode: [ok]
  batch/hdfs/nn-1/zkfc: [ok]
  batch/hdfs/jn-0/journalnode: [ok]
  batch/hdfs/jn-1/journalnode: [ok]
  batch/hdfs/jn-2/journalnode: [ok]
  batch/hdfs/dn-1/datanode: [ok]
  batch/hdfs/dn-2/datanode: [ok]
  batch/hdfs/nn-0/namenode batch/hdfs/nn-0/zkfc: [ok]
  batch/hdfs/dn-1/datanode batch/hdfs/dn-2/datanode: [ok]
