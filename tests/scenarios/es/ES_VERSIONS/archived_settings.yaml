description: 'The check reports warning: archived settings block changes to all other cluster settings.'
source: https://github.com/opensearch-project/OpenSearch/issues/20835
state: healthy
changes:
  servers:
    0: {version: 3.5.0}
    1: {version: 3.5.0}
    2: {version: 3.5.0}
  indices: []
  settings:
    defaults: $remove
    persistent: {archived.plugins.index_state_management.template_migration.control: '-1'}
checks:
  ES_VERSIONS:
    severity: warning
    objects: [persistent archived.*]
    causes: [es.versions.archived_settings]
