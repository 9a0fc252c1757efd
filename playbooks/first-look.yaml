# yaml-language-server: $schema=playbook.schema.json
version: 1
help: |
  Collect checks, logs and stacks of an incident.
  This changes nothing. It archives the checks, their diagnosis and the status of all components. For the selected
  instances it adds recent logs, configuration files and JVM thread dumps, fetched over SSH.
  Recognizable secrets are redacted. The archive also records what could not be collected.
parameters:
  of: {help: "A selector for the instances whose logs, configuration and stacks are collected.", default: "*"}
  lines: {type: int, help: "The number of lines from the end of each log.", default: 500}
  folder: {help: The local directory for the archive., default: .}
steps:
  - {name: checks, do: check, exit_codes: [0, 1, 2, 3], go_on: true}
  - {name: why, do: why, go_on: true}
  - {name: Kafka, when: "'kafka' in cluster.components", do: kafka status, go_on: true}
  - {name: groups, when: "'kafka' in cluster.components", do: kafka groups, with: {lagging: true}, go_on: true}
  - {name: HDFS, when: "'hdfs' in cluster.components", do: hdfs status, go_on: true}
  - {name: Elasticsearch, when: "'es' in cluster.components", do: es status, go_on: true}
  - {name: ZooKeeper, when: "'zk' in cluster.components", do: zk status, go_on: true}
  - name: hosts
    do: exec
    with:
      selector: "{{ of }}"
      command: [sh, -c, "uptime; free -m; df -h; df -i; ss -s; dmesg -T 2>/dev/null | tail -n 50; true"]
      keep_going: true
    go_on: true
  - name: instances
    for_each: {hosts: "{{ of }}"}
    do: host look
    with: {selector: "{{ cluster.name }}/{{ item.name }}", lines: "{{ lines }}"}
    go_on: true
  - name: archive
    archive: "{{ folder }}"
