description: 'The check reports warning: archived settings block changes to all other cluster settings.'
source: https://github.com/opensearch-project/OpenSearch/issues/2609
state: healthy
changes:
  servers:
    0: {version: 1.2.4}
    1: {version: 1.2.4}
    2: {version: 1.2.4}
  indices: []
  settings:
    persistent: {archived.plugins.index_state_management.template_migration.control: '-1', cluster.blocks.read_only: 'true'}
checks:
  ES_VERSIONS:
    severity: warning
    objects: [persistent archived.*]
    causes: [es.versions.archived_and_read_only]
