# yaml-language-server: $schema=playbook.schema.json
version: 1
help: |
  Take snapshots, test them, and prune old ones.
  Each component gets a snapshot and a restore test. Then the old snapshots that bdops has made are pruned.
  Snapshots are taken regardless of the checks, and of failures in other components.
  Nothing is pruned while a check is critical or unknown. In cron, add --yes.
parameters:
  keep: {help: The retention policy for snapshots., default: 7d 4w 12m}
  min_good: {type: int, help: Always keep at least this many good snapshots., default: 3}
  forget_deleted: {type: bool, help: Also delete the last copies of objects that no longer exist., default: false}
  ignore_losses: {help: "Keep no snapshot because a matching object shrank or was recreated, such as directory tmp*.", default: ""}
  drill: {type: bool, help: Test the newest snapshots by restoring them to a temporary location., default: true}
  zk_destination: {help: "The destination of ZooKeeper snapshots. Defaults to the inventory's.", default: ""}
  kafka_destination: {help: "The destination of Kafka metadata snapshots. Defaults to the inventory's.", default: ""}
  es_destination: {help: "The Elasticsearch repository. Defaults to the inventory's.", default: ""}
  hdfs_destination: {help: "The HDFS directory to snapshot. Without it, HDFS is skipped.", default: ""}
steps:
  - name: snapshot of ZooKeeper
    when: "'zk' in cluster.components"
    do: zk snapshot create
    with: {destination: "{{ zk_destination }}"}
    register: zk
    plan_late: an outage must not block the other snapshots
  - name: snapshot of Kafka
    when: "'kafka' in cluster.components"
    do: kafka snapshot create
    with: {destination: "{{ kafka_destination }}"}
    register: kafka
    plan_late: an outage must not block the other snapshots
  - name: snapshot of Elasticsearch
    when: "'es' in cluster.components"
    do: es snapshot create
    with: {destination: "{{ es_destination }}"}
    register: es
    plan_late: an outage must not block the other snapshots
  - name: snapshot of HDFS
    when: "'hdfs' in cluster.components and hdfs_destination != ''"
    do: hdfs snapshot create
    with: {destination: "{{ hdfs_destination }}"}
    register: hdfs
    plan_late: an outage must not block the other snapshots

  - name: test the ZooKeeper snapshot
    when: "drill and 'zk' in cluster.components"
    do: zk snapshot drill
    with: {destination: "{{ zk_destination }}"}
    plan_late: it tests the new snapshot
  - name: test the Kafka snapshot
    when: "drill and 'kafka' in cluster.components"
    do: kafka snapshot drill
    with: {destination: "{{ kafka_destination }}"}
    plan_late: it tests the new snapshot
  - name: test the Elasticsearch snapshot
    when: "drill and 'es' in cluster.components"
    do: es snapshot drill
    with: {destination: "{{ es_destination }}"}
    plan_late: it tests the new snapshot

  - name: checks before pruning
    do: check
    exit_codes: [0, 1, 2, 3]
    register: checks
  - name: prune ZooKeeper snapshots
    when: "'zk' in cluster.components and results.checks.exit_code < 2"
    do: zk snapshot prune
    with: {keep: "{{ keep }}", min_good: "{{ min_good }}", forget_deleted: "{{ forget_deleted }}", ignore_losses: "{{ ignore_losses }}", destination: "{{ zk_destination }}"}
    plan_late: it depends on the new snapshots and their tests
  - name: prune Kafka snapshots
    when: "'kafka' in cluster.components and results.checks.exit_code < 2"
    do: kafka snapshot prune
    with: {keep: "{{ keep }}", min_good: "{{ min_good }}", forget_deleted: "{{ forget_deleted }}", ignore_losses: "{{ ignore_losses }}", destination: "{{ kafka_destination }}"}
    plan_late: it depends on the new snapshots and their tests
  - name: prune Elasticsearch snapshots
    when: "'es' in cluster.components and results.checks.exit_code < 2"
    do: es snapshot prune
    with: {keep: "{{ keep }}", min_good: "{{ min_good }}", forget_deleted: "{{ forget_deleted }}", ignore_losses: "{{ ignore_losses }}", destination: "{{ es_destination }}"}
    plan_late: it depends on the new snapshots and their tests
  - name: prune HDFS snapshots
    when: "'hdfs' in cluster.components and hdfs_destination != '' and results.checks.exit_code < 2"
    do: hdfs snapshot prune
    with: {keep: "{{ keep }}", min_good: "{{ min_good }}", forget_deleted: "{{ forget_deleted }}", ignore_losses: "{{ ignore_losses }}", destination: "{{ hdfs_destination }}"}
    plan_late: it depends on the new snapshots and their tests

# A failure ends the steps above. These steps take the snapshots that were not attempted yet.
on_failure:
  - name: snapshot of Kafka after the failure
    when: "'kafka' in cluster.components and 'kafka' not in results"
    do: kafka snapshot create
    with: {destination: "{{ kafka_destination }}"}
    plan_late: it runs only after a failure
  - name: snapshot of Elasticsearch after the failure
    when: "'es' in cluster.components and 'es' not in results"
    do: es snapshot create
    with: {destination: "{{ es_destination }}"}
    plan_late: it runs only after a failure
  - name: snapshot of HDFS after the failure
    when: "'hdfs' in cluster.components and hdfs_destination != '' and 'hdfs' not in results"
    do: hdfs snapshot create
    with: {destination: "{{ hdfs_destination }}"}
    plan_late: it runs only after a failure
