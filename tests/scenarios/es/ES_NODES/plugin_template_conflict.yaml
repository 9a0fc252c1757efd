description: 'The check reports critical: 1 of 3 nodes down or not in the cluster: prod/es/node3.'
source: https://github.com/opensearch-project/observability/issues/1771
state: healthy
changes:
  servers:
    2: {master: $remove, disks: $remove, error: connection refused, error_kind: unreachable, refused: true}
  members: {2: $remove}
  indices: []
  logs:
  - name: prod/es/node3
    lines: ['[2023-10-09T14:54:01,342][ERROR][o.e.b.Bootstrap] [localhost] Exception', 'java.lang.IllegalArgumentException:
        index template [ss4o_metrics_template] has index patterns [ss4o_metrics-*-*] matching patterns from existing templates
        [ss4o_metric_template] that have the same priority [1], multiple index templates may not match during index creation,
        please use a different priority']
checks:
  ES_NODES:
    severity: critical
    objects: [prod/es/node3]
    causes: [es.plugin_template_conflict]
