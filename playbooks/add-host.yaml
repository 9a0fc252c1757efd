# yaml-language-server: $schema=playbook.schema.json
version: 1
help: |
  Start the servers of a new host and give them data.
  Its DataNode, Kafka broker and Elasticsearch node each get their share. Its YARN, Flink and Trino servers start after them.
  This also reverses `decommission-host`. Elasticsearch moves shards to a new node automatically.
  The host must be in the inventory, with its servers installed. Kafka's log directories must be formatted, and the HDFS
  include file, if there is one, must list the host.
  A new ZooKeeper server, Kafka controller, NameNode or JournalNode must already be in the other servers' configuration.
parameters:
  host: {help: The host's name.}
  throttle: {help: "The copy rate per Kafka broker: 50MB/s, none, auto.", default: auto}
  tolerance: {help: How far a broker's size may differ from its share., default: 5%}
  threshold: {type: number, help: "The percentage by which a DataNode may differ from the average. 100 moves nothing.", default: 10}
steps:
  - name: current status
    do: check
    exit_codes: [0, 1, 2, 3]
  - name: confirm the quorum configuration
    for_each: {instances: "{{ host }}"}
    when: item.component == 'zk' or 'controller' in item.roles or item.process in ['namenode', 'journalnode', 'zkfc']
    approve: "{{ item.name }} has a vote. Do the other servers have it in their configuration?"
  - name: allow shards on the node
    for_each: {instances: "{{ host }}"}
    when: item.component == 'es'
    do: es undrain
    with: {node: ["{{ item.name }}"]}
  - name: start
    for_each: {instances: "{{ host }}"}
    when: item.component == 'zk'
    do: zk start
    with: {selector: "{{ item.name }}"}
  - name: start
    for_each: {instances: "{{ host }}"}
    when: item.component == 'hdfs'
    do: hdfs start
    with: {selector: "{{ item.name }}"}
  - name: recommission the DataNode
    for_each: {instances: "{{ host }}"}
    when: item.process == 'datanode'
    do: hdfs recommission
    with: {datanode: ["{{ item.name }}"]}
    plan_late: it has to be registered first
  - name: start
    for_each: {instances: "{{ host }}"}
    when: item.component == 'kafka'
    do: kafka start
    with: {selector: "{{ item.name }}"}
  - name: start
    for_each: {instances: "{{ host }}"}
    when: item.component == 'es'
    do: es start
    with: {selector: "{{ item.name }}"}
  - name: start the engines
    when: cluster.engines != []
    do: host undrain
    with: {host: "{{ host }}"}
  - name: the broker gets its share
    for_each: {instances: "{{ host }}"}
    when: item.component == 'kafka' and 'broker' in item.roles
    do: kafka add
    with: {broker: ["{{ item.host }}"], balance: bytes, tolerance: "{{ tolerance }}", throttle: "{{ throttle }}"}
    plan_late: it has to be registered first
  - name: the broker leads its share
    for_each: {instances: "{{ host }}"}
    when: item.component == 'kafka' and 'broker' in item.roles
    do: kafka leaders balance
    with: {tolerance: "{{ tolerance }}"}
    plan_late: the replicas have to be there first
  - name: the DataNode gets its share
    for_each: {instances: "{{ host }}"}
    when: item.process == 'datanode'
    do: hdfs rebalance
    with: {threshold: "{{ threshold }}"}
    plan_late: it has to be registered first
  - name: wait until the host is healthy
    wait_for: {check: "{{ host }}", at_most: warning, timeout: 12h, interval: 10s}
finally:
  - name: final status
    do: check
    exit_codes: [0, 1, 2, 3]
