# yaml-language-server: $schema=playbook.schema.json
version: 1
help: |
  Bring up a new machine in the place of a dead host.
  The old one is dead for good. The new one has the same name, address and packages, and empty data.
  Servers start in order (ZooKeeper, HDFS, Kafka, Elasticsearch, engines), fill themselves from the others, and the playbook waits
  until the checks say so. If the old host was drained or decommissioned in Elasticsearch or HDFS, that is taken back.
  HDFS has copied the dead DataNode's blocks elsewhere by now, so its balancer gives the new one its share.
  What bdops cannot do for you is asked: a NameNode and a JournalNode need their data first (bootstrapStandby, or a copy of
  another JournalNode's folder), Kafka's log directories need to be formatted, ZooKeeper needs its myid. `prepare` runs
  before anything starts.
  A broker does not start while a partition has no leader: with its empty disk it could lead, and empty the other replicas.
  A KRaft controller with an empty disk has no vote. The playbook fails until you give it one with kafka-metadata-quorum.sh
  (remove-controller, then add-controller); resume the job after that.
parameters:
  host: {help: The host's name.}
  prepare: {help: "What a shell runs on the new machine before anything starts; nothing if absent.", default: ""}
  threshold: {type: number, help: "How many percent a DataNode may be from the average; 100 moves nothing.", default: 10}
steps:
  - name: how it stands
    do: check
    exit_codes: [0, 1, 2, 3]
    register: before
  - name: approval
    approve: >-
      Is {{ host }} dead for good, and is the new machine there with its name, address, packages and configuration, and
      with empty data directories?
  - name: it can be reached
    do: exec
    with: {selector: "{{ host }}", command: [df, -h]}
    register: disks
  - name: prepare
    when: prepare != ''
    do: exec
    with: {selector: "{{ host }}", command: [sh, -c, "{{ prepare }}"], timeout: 30m}
  - name: the node may have shards
    for_each: {instances: "{{ host }}"}
    when: item.component == 'es'
    do: es undrain
    with: {node: ["{{ item.name }}"]}
  - name: start
    for_each: {instances: "{{ host }}"}
    when: item.component == 'zk'
    do: zk start
    with: {selector: "{{ item.name }}"}
    plan_late: the new machine is only there then
  - name: start
    for_each: {instances: "{{ host }}"}
    when: item.component == 'hdfs'
    do: hdfs start
    with: {selector: "{{ item.name }}"}
    plan_late: the new machine is only there then
  - name: the DataNode may have blocks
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
    plan_late: the new machine is only there then
  - name: start
    for_each: {instances: "{{ host }}"}
    when: item.component == 'es'
    do: es start
    with: {selector: "{{ item.name }}"}
    plan_late: the new machine is only there then
  - name: start the engines
    when: cluster.engines != []
    do: host undrain
    with: {host: "{{ host }}"}
    plan_late: the new machine is only there then
  - name: it is whole again
    wait_for: {check: "{{ host }}", at_most: warning, timeout: 12h, interval: 30s}
  - name: all KRaft voters vote
    for_each: {instances: "{{ host }}"}
    when: item.component == 'kafka' and 'controller' in item.roles
    wait_for: {check: kafka, codes: [KAFKA_QUORUM], at_most: ok, timeout: 1m, interval: 5s}
  - name: give leadership back
    when: "'kafka' in cluster.components"
    do: kafka leaders elect
    plan_late: there is something to give back only then
  - name: the DataNode gets its share
    for_each: {instances: "{{ host }}"}
    when: item.process == 'datanode'
    do: hdfs rebalance
    with: {threshold: "{{ threshold }}"}
    plan_late: it has to be registered first
finally:
  - name: how it stands now
    do: check
    exit_codes: [0, 1, 2, 3]
