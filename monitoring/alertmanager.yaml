# Inhibits other exporters' alerts about a host while a bdops job works on it. Merge this into your alertmanager.yml.
# It needs the alert BdopsPlannedWork of prometheus-rules.yaml.
route:
  receiver: default
  routes:
    - matchers: ['alertname="BdopsPlannedWork"']
      receiver: nobody
receivers:
  - name: default
  - name: nobody
inhibit_rules:
  # List only alerts that mean "this server is down". They need a `host` label with the host's name in the inventory.
  - source_matchers: ['alertname="BdopsPlannedWork"']
    target_matchers: ['alertname=~"InstanceDown|TargetDown"']
    equal: [host]
