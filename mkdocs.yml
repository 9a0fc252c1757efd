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
  - Begin: [install.md, recipes.md, quickstart.md, lab.md]
  - Your clusters: [inventory.md, hosts.md, security.md, versions.md, monitoring.md]
  - Systems: [kafka.md, hdfs.md, es.md, zk.md, yarn.md, hive.md, hive-advice.md, flink.md, trino.md, doris.md]
  - Changes: [safety.md, jobs.md, reports.md, playbooks.md, rebalance.md, moves.md]
  - Snapshots: [snapshots.md, snapshots-kafka.md, snapshots-hdfs.md, snapshots-es.md, snapshots-zk.md]
  - Trouble: [troubleshooting.md, checks.md, errors.md]
  - Reference: [commands.md, diagnose.md, output.md, captures.md, limits.md, exit-codes.md, journal.md]
  - Development: [architecture.md, adding-a-component.md]
