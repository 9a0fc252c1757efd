# The format is described in bdops/upgrades/catalog.py. The conditions are in operations/upgrade.py.
releases: ["3.4", "3.5", "3.6", "3.7", "3.8", "3.9"]

paths:
  - {old: ["3.7", "3.9"], new: ["3.7", "3.9"], rollback: always, source: ZooKeeper 3.9.0 release announcement}
  - {old: ["3.6", "3.8"], new: ["3.6", "3.8"], rollback: always, source: ZooKeeper 3.8.0 release announcement}
  - {old: ["3.5", "3.6"], new: ["3.5", "3.6"], rollback: always, source: ZooKeeper 3.6.0 release announcement}
  - {old: ["3.4", "3.4"], new: ["3.4", "3.4"], rollback: always, source: a patch release}
  - old: ["3.4.6", "3.4"]
    new: ["3.5", "3.5"]
    rollback: never  # 3.4 does not know the transaction types that 3.5 writes for newer clients.
    source: ZooKeeper Dynamic Reconfiguration, "Upgrading to 3.5.0"

rules:
  ZK_UPGRADE_SNAPSHOT_TRUST_EMPTY:
    old_below: "3.5"
    new_from: "3.5"
    severity: warning
    summary: ZooKeeper 3.5 does not start on a transaction log without a snapshot file, which 3.4 may leave
    advice: Set snapshot.trust.empty=true in zoo.cfg for the upgrade (3.5.6 or later), and remove it afterwards.
    source: ZOOKEEPER-3056
  ZK_UPGRADE_FOUR_LETTER_WORDS:
    old_below: "3.5.3"
    new_from: "3.5.3"
    severity: warning
    summary: from 3.5.3 a server answers only the four-letter command srvr, unless zoo.cfg lists others
    advice: Set 4lw.commands.whitelist=srvr,mntr,conf,ruok,isro in zoo.cfg, and add those that your monitoring uses.
    source: ZOOKEEPER-2693
