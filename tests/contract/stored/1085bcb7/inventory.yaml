# yaml-language-server: $schema=inventory.schema.json
#
# Three hosts that run everything. Copy this, change the names, then:
#   bdops inventory validate -i FILE       names every mistake with its line
#   bdops inventory explain demo/kafka/node2 port -i FILE       says where a value comes from
version: 1
clusters:
  demo: # the cluster's name: demo/kafka/node1 is one of its instances
    # How every host is reached; a host may say otherwise.
    ssh: {user: ops, keys: [~/.ssh/id_ed25519]}

    # Who starts and stops the processes; each component adds its unit below.
    service: {manager: systemd, sudo: true}

    hosts:
      # A range stands for several hosts; {name} is each one's name. Without an address the name is used.
      node[1-2]: {rack: r1, address: "{name}.example.com"}
      node3: {rack: r2, address: node3.example.com}

    # Limits, and which checks are on. Both limits are said; null stands for none.
    checks:
      HOST_DISK_USE: {warning: 75%, critical: 85%}

    components:
      zk:
        # Hosts as a mapping where each one has values of its own.
        hosts:
          node1: {myid: 1, roles: participant}
          node2: {myid: 2, roles: participant}
          node3: {myid: 3, roles: participant}
        service: {unit: zookeeper}
        data_dirs: [/var/lib/zookeeper]

      kafka:
        # Every host is broker and controller, in one process.
        hosts: "*"
        service: {unit: kafka}
        data_dirs: [/data/1/kafka, /data/2/kafka]
        instances:
          node1: {node_id: 1}
          node2: {node_id: 2}
          node3: {node_id: 3, port: 9192} # overrides Kafka's default on this host alone

      hdfs:
        nameservice: demo
        service: {unit: "hadoop-hdfs-{process}"} # hadoop-hdfs-namenode and so on
        roles:
          namenode: {hosts: "node[1-2]"}
          zkfc: {hosts: "node[1-2]"}
          journalnode: {hosts: "*"}
          datanode: {hosts: "*", data_dirs: [/data/1/hdfs, /data/2/hdfs]}
        instances:
          node1/namenode: {nn_id: nn1}
          node2/namenode: {nn_id: nn2}

      es:
        hosts:
          node[1-3]: {roles: [master, data, ingest]}
        service: {unit: elasticsearch}
        user: bdops
        password: {file: ~/.config/bdops/es-password} # mode 600; never the password itself
