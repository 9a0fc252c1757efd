# yaml-language-server: $schema=inventory.schema.json
#
# A production cluster of 60 hosts in three racks, with TLS and SASL everywhere. What is said once is said for
# all; what differs is said where it differs:   cluster -> component -> role -> host -> instance
version: 1
clusters:
  prod:
    ssh:
      user: bdops
      keys: [/etc/bdops/ssh/id_ed25519]
      known_hosts: /etc/bdops/ssh/known_hosts # strict: an unknown or changed host key is refused
      jump: bastion.example.com
    service: {manager: systemd, sudo: true}
    vars: {datacentre: fra1, oncall: data-platform}

    hosts:
      # Masters: quorums and NameNodes, one in each rack.
      master1: {rack: r1, address: "{name}.prod.example.com", groups: [masters]}
      master2: {rack: r2, address: "{name}.prod.example.com", groups: [masters]}
      master3: {rack: r3, address: "{name}.prod.example.com", groups: [masters]}
      # Brokers.
      kafka[01-04]: {rack: r1, address: "{name}.prod.example.com"}
      kafka[05-08]: {rack: r2, address: "{name}.prod.example.com"}
      kafka[09-12]: {rack: r3, address: "{name}.prod.example.com"}
      # DataNodes. The newest sit behind another ssh port.
      data[01-10]: {rack: r1, address: "{name}.prod.example.com"}
      data[11-20]: {rack: r2, address: "{name}.prod.example.com"}
      data[21-28]: {rack: r3, address: "{name}.prod.example.com"}
      data[29-30]: {rack: r3, address: "{name}.prod.example.com", ssh: {port: 2222}, vars: {disks: nvme}}
      # Search: three hot and two warm nodes in each rack.
      hot[1-3]: {rack: r1, address: "{name}.prod.example.com", groups: [search]}
      hot[4-6]: {rack: r2, address: "{name}.prod.example.com", groups: [search]}
      hot[7-9]: {rack: r3, address: "{name}.prod.example.com", groups: [search]}
      warm[1-2]: {rack: r1, address: "{name}.prod.example.com", groups: [search]}
      warm[3-4]: {rack: r2, address: "{name}.prod.example.com", groups: [search]}
      warm[5-6]: {rack: r3, address: "{name}.prod.example.com", groups: [search]}

    checks:
      HOST_CLOCK_SKEW: {warning: 100ms, critical: 1s}
      HOST_DISK_USE: {warning: 80%, critical: 90%}
    mutes:
      # A mute names what it silences and why, and it ends.
      - {check: HOST_REACHABLE, object: "data30*", until: 2027-01-15, reason: "waits for a mainboard, OPS-2231"}

    components:
      zk:
        hosts:
          master1: {myid: 1, roles: participant}
          master2: {myid: 2, roles: participant}
          master3: {myid: 3, roles: participant}
        service: {unit: zookeeper}
        client_port: 2281
        admin_port: 8443
        admin_tls: true
        tls: {ca: /etc/bdops/tls/ca.pem, cert: /etc/bdops/tls/bdops.pem, key: /etc/bdops/tls/bdops.key}
        user: bdops
        password: {file: /etc/bdops/secrets/zk}
        data_dirs: [/var/lib/zookeeper/data, /var/lib/zookeeper/log]
        log_dir: /var/log/zookeeper
        checks:
          ZK_LATENCY: {limits: {latency_avg: {warning: 50ms, critical: 200ms}}}

      kafka:
        roles:
          controller: {hosts: "@masters", service: {unit: kafka-controller}}
          broker: {hosts: "kafka[01-12]", service: {unit: kafka}}
        port: 9093
        controller_port: 9094
        security:
          protocol: SASL_SSL
          ca: /etc/bdops/tls/ca.pem
          sasl:
            mechanism: SCRAM-SHA-512
            user: bdops
            password: {command: [pass, show, prod/kafka/bdops]}
        controller_security: # mutual TLS between controllers
          protocol: SSL
          ca: /etc/bdops/tls/ca.pem
          cert: /etc/bdops/tls/bdops.pem
          key: /etc/bdops/tls/bdops.key
          key_password: {env: BDOPS_TLS_KEY_PASSWORD}
        data_dirs: [/data/1/kafka, /data/2/kafka, /data/3/kafka, /data/4/kafka]
        log_dir: /var/log/kafka
        instances:
          kafka[09-12]: {data_dirs: [/nvme/1/kafka, /nvme/2/kafka]} # new machines: fewer, larger disks
        checks:
          KAFKA_DISK_USE: {warning: 70%, critical: 80%}
          KAFKA_LEADER_SKEW: {enabled: false}
        mutes:
          - {check: "KAFKA_GROUP_*", object: "replay-*", until: 2026-12-31T18:00Z, reason: "replays of Q4, OPS-2240"}

      hdfs:
        nameservice: prod
        tls: {ca: /etc/bdops/tls/ca.pem}
        service: {unit: "hadoop-hdfs-{process}"}
        roles:
          namenode: {hosts: "master[1-2]", http_port: 9871}
          zkfc: {hosts: "master[1-2]"}
          journalnode: {hosts: "@masters", http_port: 8481}
          datanode:
            hosts: "data[01-30]"
            http_port: 9865
            data_dirs: [/data/1/hdfs, /data/2/hdfs, /data/3/hdfs, /data/4/hdfs, /data/5/hdfs, /data/6/hdfs]
        instances:
          master1/namenode: {nn_id: nn1}
          master2/namenode: {nn_id: nn2}
          data[29-30]/datanode: {data_dirs: [/nvme/1/hdfs, /nvme/2/hdfs]}
        checks:
          HDFS_CAPACITY: {warning: 75%, critical: 85%}

      es:
        tls: {ca: /etc/bdops/tls/ca.pem}
        user: bdops
        password: {keyring: bdops/es-prod} # needs the extra `keyring`
        snapshot_repositories: [nightly]
        hosts:
          master[1-3]: {roles: master, service: {unit: elasticsearch-master}}
          hot[1-9]: {roles: [data_hot, data_content, ingest]}
          warm[1-6]: {roles: [data_warm]}
        service: {unit: elasticsearch}
        data_dirs: [/data/1/es, /data/2/es]
