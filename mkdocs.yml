# `make site` builds it. The pages open from the disk, and load nothing from a network; the search needs a web server.
site_name: bdops
site_dir: build/site
use_directory_urls: false
theme:
  name: material
  font: false
  features: [navigation.sections, content.code.copy, search.highlight]
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default, primary: blue grey}
    - {media: "(prefers-color-scheme: dark)", scheme: slate, primary: blue grey}
markdown_extensions:
  - toc: {permalink: true, toc_depth: 3}
  - pymdownx.superfences
validation: {omitted_files: warn, absolute_links: warn, unrecognized_links: warn, anchors: warn}
nav:
  - index.md
  - Get started: [install.md, quickstart.md, concepts.md, lab.md]
  - Your clusters: [inventory.md, security.md, hosts.md, containers.md]
  - Guides:
      - diagnose.md
      - under-replicated.md
      - rebalance.md
      - rolling-restart.md
      - settings.md
      - upgrades.md
      - patching-hosts.md
      - backup.md
      - monitoring.md
      - recipes.md
      - playbooks.md
      - troubleshooting.md
  - Changes: [safety.md, jobs.md, reports.md]
  - Snapshots: [snapshots.md, snapshots-reference.md]
  - Systems: [kafka.md, kafka-acls.md, hdfs.md, es.md, zk.md, yarn.md, hive.md, flink.md, trino.md, doris.md]
  - Reference:
      - Commands:
          - commands.md
          - commands-kafka.md
          - commands-hdfs.md
          - commands-es.md
          - commands-zk.md
          - commands-yarn.md
          - commands-hive.md
          - commands-flink.md
          - commands-trino.md
          - commands-doris.md
          - commands-host.md
      - Checks:
          - checks.md
          - checks-kafka.md
          - checks-hdfs.md
          - checks-es.md
          - checks-zk.md
          - checks-yarn.md
          - checks-hive.md
          - checks-flink.md
          - checks-trino.md
          - checks-doris.md
          - checks-host.md
      - errors.md
      - exit-codes.md
      - output.md
      - captures.md
      - journal.md
      - moves.md
      - hive-advice.md
      - versions.md
      - limits.md
      - performance.md
  - Development: [architecture.md, adding-a-component.md]
