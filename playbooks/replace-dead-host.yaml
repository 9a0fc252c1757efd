# yaml-language-server: $schema=playbook.schema.json
version: 1
help: |
  Bring up a new machine in the place of a dead host.
  The old host must be permanently dead. The new one has the same name, address and packages, and empty data directories.
  Servers start in order (ZooKeeper, HDFS, Kafka, Elasticsearch, engines) and copy their data from the others. The playbook
  waits until the checks pass. An earlier Elasticsearch drain or HDFS decommission of the host is reverted.
  HDFS has already re-replicated the dead DataNode's blocks, so the balancer gives the new one its share.
  You must prepare some things yourself, for example in `prepare`, which runs before anything starts. A NameNode and a
  JournalNode need their data (bootstrapStandby, or a copy of another JournalNode's directory), Kafka's log directories
  must be formatted, and ZooKeeper needs its myid.
  A broker is not started while a partition has no leader, because it could become the leader and truncate the other replicas.
  Format a KRaft controller of a dynamic quorum with --no-initial-controllers. The playbook moves its vote to the new
  directory, and fails unless all voters vote.
parameters:
  host: {help: The host's name.}
  prepare: {help: "An optional shell command to run on the new machine before anything starts.", default: ""}
  threshold: {type: number, help: "The percentage by which a DataNode may differ from the average. 100 moves nothing.", default: 10}
steps:
  - name: current status
    do: check
    exit_codes: [0, 1, 2, 3]
    register: before
  - name: approval
    approve: >-
      Is {{ host }} permanently dead, and is the new machine there with its name, address, packages and configuration, and
      with empty data directories?
  - name: test the connection
    do: exec
    with: {selector: "{{ host }}", command: [df, -h]}
    register: disks
  - name: prepare
    when: prepare != ''
    do: exec
    with: {selector: "{{ host }}", command: [sh, -c, "{{ prepare }}"], timeout: 30m}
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
    plan_late: the new machine must be ready first
  - name: start
    for_each: {instances: "{{ host }}"}
    when: item.component == 'hdfs'
    do: hdfs start
    with: {selector: "{{ item.name }}"}
    plan_late: the new machine must be ready first
  - name: recommission the DataNode
    for_each: {instances: "{{ host }}"}
    when: item.process == 'datanode'
    do: hdfs recommission
    with: {datanode: ["{{ item.name }}"]}
    plan_late: it has to be registered first
  - name: every Kafka partition has a leader
    for_each: {instances: "{{ host }}"}
    when: item.component == 'kafka' and 'broker' in item.roles
    wait_for: {check: kafka, codes: [KAFKA_OFFLINE_PARTITIONS], at_most: ok, timeout: 1m, interval: 5s}
  - name: start
    for_each: {instances: "{{ host }}"}
    when: item.component == 'kafka'
    do: kafka start
    with: {selector: "{{ item.name }}"}
    plan_late: the new machine must be ready first
  - name: move the vote to the new directory
    for_each: {instances: "{{ host }}"}
    when: item.component == 'kafka' and 'controller' in item.roles
    do: kafka voters replace
    with: {voter: "{{ item.name }}", if_dynamic: true}
    plan_late: the controller must be running first
  - name: start
    for_each: {instances: "{{ host }}"}
    when: item.component == 'es'
    do: es start
    with: {selector: "{{ item.name }}"}
    plan_late: the new machine must be ready first
  - name: start the engines
    when: cluster.engines != []
    do: host undrain
    with: {host: "{{ host }}"}
    plan_late: the new machine must be ready first
  - name: wait until the host has recovered
    wait_for: {check: "{{ host }}", at_most: warning, timeout: 12h, interval: 30s}
  - name: all KRaft voters vote
    for_each: {instances: "{{ host }}"}
    when: item.component == 'kafka' and 'controller' in item.roles
    wait_for: {check: kafka, codes: [KAFKA_QUORUM], at_most: ok, timeout: 1m, interval: 5s}
  - name: elect the preferred leaders
    when: "'kafka' in cluster.components"
    do: kafka leaders elect
    plan_late: the broker must be in sync first
  - name: the DataNode gets its share
    for_each: {instances: "{{ host }}"}
    when: item.process == 'datanode'
    do: hdfs rebalance
    with: {threshold: "{{ threshold }}"}
    plan_late: it has to be registered first
finally:
  - name: final status
    do: check
    exit_codes: [0, 1, 2, 3]
