# The format is described in bdops/upgrades/catalog.py. The conditions are in operations/upgrade/conditions.py.
releases: ["2.10", "3.0", "3.1", "3.2", "3.3", "3.4", "3.5"]

# A downgrade needs the old storage layouts. The DataNode's has been -57 since 2.8. The NameNode's went from -66 (3.3.1)
# to -67 (3.4.0), but a NameNode writes the old one until the upgrade is finalized. Releases before 3.3.1 get no downgrade
# from another release line, because later ones changed the image's string table and the edits of erasure coding.
paths:
  - {old: ["3.3.1", "3.5"], new: ["3.3", "3.5"], rollback: until-finalize, source: "HDFS-8432; NameNodeLayoutVersion"}
  - {old: ["3.2", "3.2"], new: ["3.2", "3.2"], rollback: until-finalize, source: HDFS Rolling Upgrade}
  - {old: ["3.1", "3.1"], new: ["3.1", "3.1"], rollback: until-finalize, source: HDFS Rolling Upgrade}
  - {old: ["3.0", "3.0"], new: ["3.0", "3.0"], rollback: until-finalize, source: HDFS Rolling Upgrade}
  - {old: ["2.10", "2.10"], new: ["2.10", "2.10"], rollback: until-finalize, source: HDFS Rolling Upgrade}
  - {old: ["2.10", "3.3.0"], new: ["3.2.1", "3.5"], rollback: never, source: "HDFS-13596, HDFS-14831"}

rules:
  HDFS_UPGRADE_HA:
    severity: critical
    summary: a rolling upgrade needs two NameNodes, each with a failover controller
    advice: Add the second NameNode and the ZKFCs to the inventory. Without HA, upgrade manually with downtime.
    source: HDFS Rolling Upgrade, "Upgrade without Downtime"
  HDFS_UPGRADE_SAFE_MODE:
    severity: critical
    summary: a NameNode is in safe mode, in which it cannot prepare an upgrade or take over
    advice: Find the cause with `bdops hdfs check`.
    source: FSNamesystem.startRollingUpgrade
  HDFS_UPGRADE_START_COMMAND:
    severity: critical
    summary: an upgraded NameNode must start with `-rollingUpgrade started`, and the inventory has no command for that
    advice: Set service.start_upgraded for the NameNodes. See `bdops docs upgrades`.
    source: FSImage.recoverTransitionRead
  HDFS_UPGRADE_UNFINALIZED:
    severity: critical
    summary: an earlier upgrade with `-upgrade` is not finalized, so the NameNode rejects a rolling upgrade
    advice: If the cluster runs well, run `hdfs dfsadmin -finalizeUpgrade`. You cannot roll back after that.
    source: FSImage.checkUpgrade
  HDFS_UPGRADE_ORDER:
    severity: critical
    summary: DataNodes would be newer than a NameNode, whose protocol they may not speak
    advice: Upgrade the NameNodes first, or omit the selector.
    source: HDFS Rolling Upgrade, "Downgrade"
  HDFS_UPGRADE_SHARED_HOST:
    severity: critical
    acceptable: true
    summary: upgrading a JournalNode may replace the jars of the NameNode on its host, which would then fail to start
    advice: Upgrade the NameNodes first, or select them too.
    source: FSImage.recoverTransitionRead
  HDFS_UPGRADE_FEDERATION:
    severity: critical
    summary: the DataNodes also serve a nameservice whose NameNodes are not upgraded
    advice: Upgrade each nameservice with the selector @namenode first, then the DataNodes, then finalize each.
    source: HDFS Rolling Upgrade, "Upgrading Federated Clusters"
  HDFS_UPGRADE_ALREADY_PREPARED:
    severity: warning
    summary: a rolling upgrade is already open, so a rollback would return to its start
    advice: If it belongs to an earlier, finished upgrade, run `bdops hdfs upgrade finalize` first.
    source: FSNamesystem.startRollingUpgrade
  HDFS_UPGRADE_JAVA:
    old_below: "3.5"
    new_from: "3.5"
    severity: warning
    summary: the servers of Hadoop 3.5 need Java 17
    advice: Install Java 17 on all hosts and set JAVA_HOME in hadoop-env.sh, before the upgrade or in --run.
    source: the class files of hadoop-hdfs 3.5.0 have version 61
  HDFS_UPGRADE_SPACE_LOW:
    severity: warning
    summary: the disks would fill within a day, because DataNodes keep deleted blocks until the upgrade is finalized
    advice: Delete data or add DataNodes before the upgrade, or reduce the writes.
    source: BlockPoolSliceStorage.getTrashDirectory
  HDFS_UPGRADE_SPACE:
    severity: notice
    summary: deleting files frees no space until the upgrade is finalized
    advice: Finalize before the disks are full.
    source: BlockPoolSliceStorage.getTrashDirectory
  HDFS_UPGRADE_SKIPPED:
    severity: notice
    summary: dead DataNodes are not upgraded
    advice: Run the upgrade again when they are back, before or after finalizing.
    source: HDFS Rolling Upgrade, "Upgrade without Downtime"
  HDFS_UPGRADE_JOURNALNODES:
    severity: notice
    summary: JournalNodes on upgraded hosts keep their version until their next start
    advice: Upgrade them with the selector @journalnode, before anything else restarts them.
    source: HDFS Rolling Upgrade, "Upgrade without Downtime"
