# yaml-language-server: $schema=playbook.schema.json
version: 1
help: |
  Take snapshots, prove them, and prune old ones.
  Every night: a snapshot of each component, proved by a restore; then the old ones that bdops has made are pruned.
  Snapshots are made whatever the checks say, and whatever fails for another component. Nothing is pruned while a
  check is critical or unknown. For cron: --yes.
parameters:
  keep: {help: What prune keeps of snapshots., default: 7d 4w 12m}
  min_good: {type: int, help: Always keep at least this many good snapshots., default: 3}
  forget_deleted: {type: bool, help: Also delete the last copies of objects that no longer exist., default: false}
  ignore_losses: {help: "Keep no snapshot because a matching object shrank or was recreated, such as directory tmp*.", default: ""}
  drill: {type: bool, help: Prove the newest snapshots by restoring them beside what lives., default: true}
  zk_destination: {help: "Where snapshots of ZooKeeper go; the inventory's, if absent.", default: ""}
  kafka_destination: {help: "Where snapshots of Kafka's metadata go; the inventory's, if absent.", default: ""}
  es_destination: {help: "The repository of Elasticsearch; the inventory's, if absent.", default: ""}
  hdfs_destination: {help: "The directory of HDFS that snapshots are of; none are made if absent.", default: ""}
steps:
  - name: snapshot of ZooKeeper
    when: "'zk' in cluster.components"
    do: zk snapshot create
    with: {destination: "{{ zk_destination }}"}
    register: zk
    plan_late: what is down must not keep the others from their snapshots
  - name: snapshot of Kafka
    when: "'kafka' in cluster.components"
    do: kafka snapshot create
    with: {destination: "{{ kafka_destination }}"}
    register: kafka
    plan_late: what is down must not keep the others from their snapshots
  - name: snapshot of Elasticsearch
    when: "'es' in cluster.components"
    do: es snapshot create
    with: {destination: "{{ es_destination }}"}
    register: es
    plan_late: what is down must not keep the others from their snapshots
  - name: snapshot of HDFS
    when: "'hdfs' in cluster.components and hdfs_destination != ''"
    do: hdfs snapshot create
    with: {destination: "{{ hdfs_destination }}"}
    register: hdfs
    plan_late: what is down must not keep the others from their snapshots

  - name: prove ZooKeeper's
    when: "drill and 'zk' in cluster.components"
    do: zk snapshot drill
    with: {destination: "{{ zk_destination }}"}
    plan_late: it is of the snapshot that was just made
  - name: prove Kafka's
    when: "drill and 'kafka' in cluster.components"
    do: kafka snapshot drill
    with: {destination: "{{ kafka_destination }}"}
    plan_late: it is of the snapshot that was just made
  - name: prove Elasticsearch's
    when: "drill and 'es' in cluster.components"
    do: es snapshot drill
    with: {destination: "{{ es_destination }}"}
    plan_late: it is of the snapshot that was just made

  - name: checks, which guard what is pruned
    do: check
    exit_codes: [0, 1, 2, 3]
    register: checks
  - name: prune ZooKeeper's
    when: "'zk' in cluster.components and results.checks.exit_code < 2"
    do: zk snapshot prune
    with: {keep: "{{ keep }}", min_good: "{{ min_good }}", forget_deleted: "{{ forget_deleted }}", ignore_losses: "{{ ignore_losses }}", destination: "{{ zk_destination }}"}
    plan_late: what goes depends on what was made and proved
  - name: prune Kafka's
    when: "'kafka' in cluster.components and results.checks.exit_code < 2"
    do: kafka snapshot prune
    with: {keep: "{{ keep }}", min_good: "{{ min_good }}", forget_deleted: "{{ forget_deleted }}", ignore_losses: "{{ ignore_losses }}", destination: "{{ kafka_destination }}"}
    plan_late: what goes depends on what was made and proved
  - name: prune Elasticsearch's
    when: "'es' in cluster.components and results.checks.exit_code < 2"
    do: es snapshot prune
    with: {keep: "{{ keep }}", min_good: "{{ min_good }}", forget_deleted: "{{ forget_deleted }}", ignore_losses: "{{ ignore_losses }}", destination: "{{ es_destination }}"}
    plan_late: what goes depends on what was made and proved
  - name: prune HDFS'
    when: "'hdfs' in cluster.components and hdfs_destination != '' and results.checks.exit_code < 2"
    do: hdfs snapshot prune
    with: {keep: "{{ keep }}", min_good: "{{ min_good }}", forget_deleted: "{{ forget_deleted }}", ignore_losses: "{{ ignore_losses }}", destination: "{{ hdfs_destination }}"}
    plan_late: what goes depends on what was made and proved

# One that fails ends the steps above: those that were not tried yet are made all the same.
on_failure:
  - name: snapshot of Kafka all the same
    when: "'kafka' in cluster.components and 'kafka' not in results"
    do: kafka snapshot create
    with: {destination: "{{ kafka_destination }}"}
    plan_late: only where another one has failed
  - name: snapshot of Elasticsearch all the same
    when: "'es' in cluster.components and 'es' not in results"
    do: es snapshot create
    with: {destination: "{{ es_destination }}"}
    plan_late: only where another one has failed
  - name: snapshot of HDFS all the same
    when: "'hdfs' in cluster.components and hdfs_destination != '' and 'hdfs' not in results"
    do: hdfs snapshot create
    with: {destination: "{{ hdfs_destination }}"}
    plan_late: only where another one has failed
