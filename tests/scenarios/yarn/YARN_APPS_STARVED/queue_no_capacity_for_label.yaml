description: The queue has no capacity for the label.
source: https://github.com/prestodb/presto-yarn/issues/33
state: healthy
changes:
  nodes:
    0:
      labels: [worker]
  apps:
    0:
      age_s: 7200.0
      containers: 1
      wants:
      - {count: 3, mb: 1024, label: worker, cores: 1}
checks:
  YARN_APPS_STARVED:
    severity: warning
    objects: [application_1798253865690_0001]
    causes: [yarn.pending.no_label_capacity]
