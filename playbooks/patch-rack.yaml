# yaml-language-server: $schema=playbook.schema.json
version: 1
help: |
  Stop, patch and start hosts, one after the other.
  On each host, the safety checks of all components run first. Then YARN, Flink and Trino are drained and stopped, followed
  by Kafka, Elasticsearch, HDFS and ZooKeeper. The command runs, everything starts again, and each instance is verified
  before the next host.
  The command runs once and detached. With reboot=true, the host then reboots. A resumed job continues with the current host.
  For several hosts at a time, with the leaders last, use `bdops host maintain` directly.
parameters:
  hosts: {help: "Which hosts: a selector such as rack:r1."}
  command: {help: "The shell command to run while a host's servers are stopped: apt-get -y upgrade."}
  reboot: {type: bool, help: Reboot each host after the command., default: false}
  only_if: {help: "Skip the hosts where this shell command exits 1: test -e /run/reboot-required.", default: ""}
  accept_risk: {help: "A safety rule to override, such as KAFKA_MIN_ISR.", default: ""}
steps:
  - name: all checks
    do: check
    exit_codes: [0, 1]
  - name: approval
    approve: "Stop, patch and start all that runs on {{ hosts }} of {{ cluster.name }}, one host after the other?"
  - name: patch
    for_each: {hosts: "{{ hosts }}"}
    do: host maintain
    with:
      host: "{{ item.name }}"
      command: [sh, -c, "{{ command }}"]
      reboot: "{{ reboot }}"
      only_if: "{{ only_if }}"
      accept_risk: "{{ accept_risk }}"
    register: patched
  - name: elect the preferred leaders
    when: "'kafka' in cluster.components"
    do: kafka leaders elect
    plan_late: the restarts move it
  - name: wait until everything is healthy
    wait_for: {at_most: warning, timeout: 30m, interval: 10s}
on_failure:
  - name: current status
    do: check
    exit_codes: [0, 1, 2, 3]
