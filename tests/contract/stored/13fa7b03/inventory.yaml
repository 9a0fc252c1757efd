# Written by `bdops lab up`; every `up` writes it again.
version: 1
clusters:
  lab:
    work_dir: /labs/lab/{host}/bdops
    ssh:
      user: root
      port: 22022
      keys:
      - /labs/lab/ssh/id_ed25519
      known_hosts: /labs/lab/ssh/known_hosts
      agent: false
    service:
      manager: supervisord
      config: /labs/lab/{host}/supervisord.conf
      supervisorctl: /usr/bin/supervisorctl
      unit: '{process}'
    checks:
      HOST_DISK_USE:
        warning: 97%
        critical: 99%
      HOST_PRESSURE:
        enabled: false
    hosts:
      node1:
        address: 127.85.1.1
        rack: r1
      node2:
        address: 127.85.2.1
        rack: r1
      node3:
        address: 127.85.3.1
        rack: r2
      node4:
        address: 127.85.4.1
        rack: r2
    components:
      kafka:
        restart:
          interval_s: 0.4
        roles:
          controller:
            hosts:
            - node1
            - node2
            - node3
          broker:
            hosts:
            - node1
            - node2
            - node3
            - node4
        port: 9092
        controller_port: 9093
        service:
          unit: kafka
        checks:
          KAFKA_DISK_USE:
            limits:
              used:
                warning: 95%
                critical: 97%
        instances:
          node1:
            node_id: 1
            data_dirs:
            - /labs/lab/node1/kafka/data1
            - /labs/lab/node1/kafka/data2
            log_dir: /labs/lab/node1/logs
          node2:
            node_id: 2
            data_dirs:
            - /labs/lab/node2/kafka/data1
            - /labs/lab/node2/kafka/data2
            log_dir: /labs/lab/node2/logs
          node3:
            node_id: 3
            data_dirs:
            - /labs/lab/node3/kafka/data1
            - /labs/lab/node3/kafka/data2
            log_dir: /labs/lab/node3/logs
          node4:
            node_id: 4
            data_dirs:
            - /labs/lab/node4/kafka/data1
            - /labs/lab/node4/kafka-volume/data
            log_dir: /labs/lab/node4/logs
