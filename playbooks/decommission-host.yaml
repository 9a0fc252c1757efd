# yaml-language-server: $schema=playbook.schema.json
version: 1
help: |
  Drain a host and remove it permanently.
  Its YARN, Flink and Trino servers are drained and stopped first.
  Its Kafka broker, Elasticsearch node and DataNode are drained before they stop, so no data loses a replica.
  If any of them cannot be drained, the playbook refuses before it changes anything.
  A ZooKeeper server is stopped last, if the quorum allows it. Afterwards, remove the host from the inventory by hand.
  If the host has a NameNode, JournalNode or failover controller, move that first.
parameters:
  host: {help: The host's name.}
  throttle: {help: "The copy rate per Kafka broker: 50MB/s, none, auto.", default: auto}
  es_risk: {help: "An Elasticsearch safety rule to override.", default: ""}
  hdfs_risk: {help: "An HDFS safety rule to override, such as HDFS_LEAVE_COPIES.", default: ""}
  engine_risk: {help: "A YARN, Flink or Trino safety rule to override.", default: ""}
steps:
  - name: all checks
    do: check
    exit_codes: [0, 1]
  - name: no NameNode is there
    for_each: {instances: "{{ host }}"}
    when: item.process in ['namenode', 'journalnode', 'zkfc']
    approve: "{{ item.name }} must be moved first. Has it been moved, so that its data is no longer needed?"
  - name: no Doris is there
    for_each: {instances: "{{ host }}"}
    when: item.component == 'doris'
    approve: "bdops does not empty or stop {{ item.name }}. Has it been taken out of its cluster by hand?"
  - name: approval
    approve: "Remove {{ host }} from {{ cluster.name }} permanently?"
  - name: drain and stop the engines
    when: cluster.engines != []
    do: host drain
    with: {host: "{{ host }}", accept_risk: "{{ engine_risk }}"}
  - name: drain and unregister the broker
    for_each: {instances: "{{ host }}"}
    when: item.component == 'kafka' and 'broker' in item.roles
    do: kafka decommission
    with: {broker: "{{ item.host }}", throttle: "{{ throttle }}"}
    register: broker
  - name: wait until Kafka is in sync
    when: "'kafka' in cluster.components"
    wait_for: {check: kafka, codes: [KAFKA_UNDER*, KAFKA_OFFLINE*], at_most: ok, timeout: 1h, interval: 10s}
  - name: drain and stop the node
    for_each: {instances: "{{ host }}"}
    when: item.component == 'es'
    do: es drain
    with: {node: ["{{ item.name }}"], stop: true, accept_risk: "{{ es_risk }}"}
  - name: decommission and stop the DataNode
    for_each: {instances: "{{ host }}"}
    when: item.process == 'datanode'
    do: hdfs decommission
    with: {datanode: ["{{ item.name }}"], stop: true, accept_risk: "{{ hdfs_risk }}"}
  - name: stop the controller
    for_each: {instances: "{{ host }}"}
    when: item.component == 'kafka' and 'broker' not in item.roles
    do: kafka stop
    with: {selector: "{{ item.name }}"}
  - name: stop the server
    for_each: {instances: "{{ host }}"}
    when: item.component == 'zk'
    do: zk stop
    with: {selector: "{{ item.name }}"}
  - name: remaining manual steps
    say: >-
      Now remove {{ host }} from the inventory, the HDFS include file, the seed hosts and voting configuration of
      Elasticsearch, and the ZooKeeper members.
on_failure:
  - name: current status
    do: check
    exit_codes: [0, 1, 2, 3]
