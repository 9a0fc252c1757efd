description: All servers use a network of their own.
state: healthy_3
changes:
  expected:
    0:
      address: nn-0.svc
      ips: [192.168.0.0]
    1:
      address: nn-0.svc
      ips: [192.168.0.1]
    2:
      address: nn-1.svc
      ips: [192.168.0.2]
    3:
      address: nn-1.svc
      ips: [192.168.0.3]
    4:
      address: jn-0.svc
      ips: [192.168.0.4]
    5:
      address: jn-1.svc
      ips: [192.168.0.5]
    6:
      address: jn-2.svc
      ips: [192.168.0.6]
    7:
      address: dn-1.svc
      ips: [192.168.0.7]
    8:
      address: dn-2.svc
      ips: [192.168.0.8]
    9:
      address: dn-3.svc
      ips: [192.168.0.9]
    10:
      address: dn-4.svc
      ips: [192.168.0.10]
    11:
      name: batch/hdfs/dn-5/datanode
      role: datanode
      host: dn-5
      address: dn-5.svc
      port: 9866
      ips: [192.168.0.11]
  namenodes:
    0: {live_datanodes: 5, reported_datanodes: 5}
    1: {live_datanodes: 5, reported_datanodes: 5}
  pending: {total_blocks: 150000}
  datanode_probes:
    4: {instance: batch/hdfs/dn-5/datanode, uptime_s: 900000}
checks:
  HDFS_DATANODE_MISSING:
    severity: critical
    objects: [batch/hdfs/dn-5/datanode]
    causes: [hdfs.inventory.not_registered]
