# The format is described in bdops/upgrades/catalog.py. The conditions are in operations/upgrade.py.
# Versions below 5 are OpenSearch's.
releases: [
  "1.0", "1.1", "1.2", "1.3",
  "2.0", "2.1", "2.2", "2.3", "2.4", "2.5", "2.6", "2.7", "2.8", "2.9",
  "2.10", "2.11", "2.12", "2.13", "2.14", "2.15", "2.16", "2.17", "2.18", "2.19",
  "3.0", "3.1", "3.2", "3.3",
  "7.10", "7.11", "7.12", "7.13", "7.14", "7.15", "7.16", "7.17",
  "8.0", "8.1", "8.2", "8.3", "8.4", "8.5", "8.6", "8.7", "8.8", "8.9",
  "8.10", "8.11", "8.12", "8.13", "8.14", "8.15", "8.16", "8.17", "8.18", "8.19",
  "9.0", "9.1", "9.2", "9.3", "9.4", "9.5",
]

paths:
  - {old: ["7.10", "7.17"], new: ["7.10", "7.17"], rollback: never, source: &elastic "Elasticsearch Guide, \"Upgrade Elasticsearch\""}
  - {old: ["7.17", "8.19"], new: ["8.0", "8.19"], rollback: never, source: *elastic}
  - {old: ["8.18", "8.18"], new: ["9.0", "9.0"], rollback: never, source: *elastic}
  - {old: ["9.0", "9.0"], new: ["9.0", "9.0"], rollback: never, source: *elastic}
  - {old: ["8.19", "9.5"], new: ["9.1", "9.5"], rollback: never, source: *elastic}
  - {old: ["1.0", "1.3"], new: ["1.0", "1.3"], rollback: never, source: &opensearch "OpenSearch documentation, \"Rolling upgrade\""}
  - {old: ["1.3", "2.19"], new: ["2.0", "2.19"], rollback: never, source: *opensearch}
  - {old: ["2.19", "3.3"], new: ["3.0", "3.3"], rollback: never, source: *opensearch}

rules:
  ES_UPGRADE_SNAPSHOT:
    severity: critical
    acceptable: true
    summary: there is no repository for the snapshot, which is the only way to return to the old version
    advice: Register a repository with `bdops es repository register`.
    source: *elastic
  ES_UPGRADE_DEPRECATIONS:
    new_from: "8.0"
    severity: critical
    summary: the deprecation API reports critical issues for the next major version
    advice: Resolve the critical issues of `GET _migration/deprecations`. Without that API, follow the migration guide.
    source: Elasticsearch Guide, "Deprecation info APIs"
  ES_UPGRADE_SYSTEM_FEATURES:
    new_from: "8.0"
    severity: critical
    summary: system indices must be migrated before the next major version
    advice: Run `POST _migration/system_features`, and wait until it has finished.
    source: Elasticsearch Guide, "Feature migration APIs"
  ES_UPGRADE_OLD_INDICES:
    severity: critical
    acceptable: true
    summary: the new version does not start with indices from two major versions before it
    advice: Reindex these indices, or delete them if nobody needs their documents.
    source: IndexMetadataVerifier
  ES_UPGRADE_CLUSTER_SETTINGS:
    severity: critical
    summary: settings that the new version lacks are archived, and archived settings block rolling restarts
    advice: Remove each one with `bdops es settings set KEY=default`.
    source: Elasticsearch Guide, "Archived settings"
  ES_UPGRADE_NODE_SETTINGS:
    severity: critical
    acceptable: true
    summary: the new version does not start with these settings in the node's configuration file
    advice: Remove or replace them in the file. Accept this rule if the --run command replaces the file.
    source: Elasticsearch Guide, "Migrating to 8.0"
  ES_UPGRADE_SECURITY_DEFAULT:
    old_below: "8.0"
    new_from: "8.0"
    severity: critical
    acceptable: true
    summary: version 8 enables security by default, and such a node cannot join a cluster without it
    advice: Set xpack.security.enabled in elasticsearch.yml. Accept this rule if the --run command replaces the file.
    source: Elasticsearch Guide, "Security settings"
  ES_UPGRADE_ORDER:
    severity: critical
    acceptable: true
    summary: the selector skips nodes that must go first, so they may be unable to rejoin or to receive shards
    advice: Select these nodes too, or omit the selector.
    source: *elastic
  ES_UPGRADE_PLUGINS:
    severity: notice
    summary: a node does not start with plugins of another version
    advice: If nodes have plugins, let the --run command install them again.
    source: *elastic
