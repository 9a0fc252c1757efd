# yaml-language-server: $schema=playbook.schema.json
version: 1
help: |
  Start a new Kafka broker and move replicas to it of data.
  Replicas and leaders are rebalanced onto it, moving the fewest bytes.
  The broker must be installed and in the inventory, and its log directories must be formatted.
parameters:
  host: {help: The new broker's host.}
  throttle: {help: "The copy rate per broker: 50MB/s, none, or auto, which adapts to the cluster's load.", default: auto}
  balance: {help: The metric to balance., choices: [count, bytes, leaders, bytes-in], default: bytes}
  tolerance: {help: The allowed imbalance., default: 5%}
steps:
  - name: check Kafka
    do: kafka check
    exit_codes: [0, 1, 2]
    register: before
  - name: start the broker
    do: kafka start
    with: {selector: "kafka/{{ host }}"}
  - name: wait until it is registered
    wait_for: {check: "kafka/{{ host }}", codes: "KAFKA_*", at_most: warning, timeout: 15m}
  - name: move replicas to it
    do: kafka add
    with:
      broker: ["{{ host }}"]
      balance: "{{ balance }}"
      tolerance: "{{ tolerance }}"
      throttle: "{{ throttle }}"
    plan_late: it has to be registered first
    register: share
  - name: balance the leaders
    do: kafka leaders balance
    with: {tolerance: "{{ tolerance }}"}
    plan_late: the replicas have to be there first
  - name: elect the preferred leaders
    do: kafka leaders elect
    plan_late: the preferred leaders are known only then
  - name: wait until Kafka is healthy
    wait_for: {check: kafka, at_most: warning, timeout: 1h, interval: 10s}
finally:
  - name: current status
    do: kafka status
