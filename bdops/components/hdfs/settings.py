"""What the inventory may say of HDFS: one nameservice, its roles and their ports."""

from __future__ import annotations

from dataclasses import dataclass
from typing import ClassVar, Literal

from bdops.core.model import Kerberos, LogFiles, Tls
from bdops.plugin.component import ComponentSettings, Role
from bdops.plugin.driver import RestartRules


@dataclass(frozen=True, slots=True, kw_only=True)
class HdfsRules(RestartRules):
    """The numbers of the gates and verifications of HDFS."""

    gate_timeout_s: float = 600.0
    """How long a gate that says `wait` is asked again before it counts as a refusal; longer than elsewhere, for the
    NameNode replaces stale and missing copies in its own time."""
    contact_age_s: float = 10.0
    """A DataNode that the NameNode has not heard of for longer does not count as serving."""
    standby_lag_txns: int = 1_000_000
    """With more transactions to apply a standby does not count as ready to take over."""
    standby_edits_age_s: float = 1800.0
    """A standby that lacks edits, be it a few, and has read none for longer is not ready to take over: it cannot read
    them. A checkpoint of a large image holds it up for some minutes. Higher where dfs.ha.log-roll.period is longer, or
    negative."""
    journal_lag_txns: int = 10_000
    """With more transactions to write a JournalNode does not count as caught up."""
    blocks_share: float = 0.99
    """The part of its blocks that a DataNode must have again after its restart."""
    pending_slack: int = 20
    """So many more copies may be on the way than before: blocks being written count as such for a moment
    (BlockManager.addExpectedReplicasToPending, HDFS-11755)."""
    surveyed_files: int = 5_000_000
    """How many files the walk looks at that finds files of one copy; what it did not see is unknown, and hence
    refused."""
    survey_timeout_s: float = 60.0
    """How long a job may spend on that walk, or on the block lists of DataNodes."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Settings:
    """One type for all roles; a port that a role does not use is ignored. Ports are Hadoop 3's defaults."""

    __pydantic_config__: ClassVar[dict[str, str]] = {"extra": "forbid"}

    nameservice: str = "hdfs"
    """`dfs.nameservices`."""
    journal_id: str | None = None
    """The journal's name in the URI of the shared edits; null: that of the nameservice."""
    nn_id: str | None = None
    """A NameNode's id, of `dfs.ha.namenodes.*`; for a NameNode's instance."""
    user: str = "hdfs"
    """The name that RPC and HTTP calls state: an HDFS superuser."""
    security: Literal["simple", "kerberos"] = "simple"
    """`hadoop.security.authentication`."""
    kerberos: Kerberos | None = None
    """Who bdops is, with `security: kerberos`; null: whoever ran `kinit`."""
    server_name: str | None = None
    """The host's name in its servers' principals (`hdfs/NAME@REALM`); null: its address, or that one's name."""
    tls: Tls | None = None
    """TLS of the web servers, where `dfs.http.policy` is HTTPS_ONLY; null: they speak plain text."""
    http_scheme: Literal["http", "https"] = "http"
    """`https` is an older way to say `tls`."""
    ca_file: str | None = None
    """The older name of `tls.ca`; it counts with `http_scheme: https`."""
    rpc_port: int = 8020
    """The port of the role's RPC."""
    http_port: int = 9870
    """The port of the role's web server, of either scheme."""
    data_port: int = 9866
    """The port at which a DataNode hands out and takes blocks."""
    ipc_port: int = 9867
    """The port of a DataNode's own RPC."""
    data_dirs: tuple[str, ...] = ()
    """The role's data folders on the host: whose disks are checked."""
    # Cloudera and Bigtop, Ambari, and others. Hadoop's scripts name the files `hadoop-USER-ROLE-HOST.log`, Cloudera
    # Manager `hadoop-cmf-hdfs-NAMENODE-HOST.log.out`. A SecondaryNameNode is another server.
    LOGS: ClassVar = LogFiles(
        places=("/var/log/hadoop-hdfs", "/var/log/hadoop/hdfs", "/var/log/hadoop"),
        names={
            "namenode": "(^|[^y])namenode",
            "datanode": "datanode",
            "journalnode": "journalnode",
            "zkfc": "zkfc|failovercontroller",
        },
    )
    log_dir: str | None = None
    """The folder on the host with the servers' own log files: its disk is checked, and `bdops host look` brings
    their ends."""
    named_objects: int = 1000
    """How many corrupt files and under-replicated blocks are named at the most."""
    scanned_files: int = 2000
    """A namespace with up to this many files and directories is listed by checks and safety checks. For a larger one,
    bdops queries the NameNode's block lists."""
    snapshot_dirs: tuple[str, ...] = ()
    """The directories in HDFS that snapshots are kept of, the first one the default destination."""
    quota_dirs: tuple[str, ...] = ()
    """The directories in HDFS that have a quota, whose use is checked. Name none without: all below it would be
    counted."""
    routers: tuple[str, ...] = ()
    """Web servers of a federation's routers to check: `host:port` of dfs.federation.router.http-address."""
    snapshot_catalogue: str = "/.bdops"
    """The directory in HDFS where bdops notes what it knows of snapshots (the superuser's alone), and where drills copy
    to."""
    snapshot_max_age_h: float = 26.0
    """How old the newest good snapshot may be before it is a warning; critical at twice the age."""
    hadoop_command: str = "hadoop"
    """Hadoop's own program on the cluster's hosts, by which restores copy: a path, or a name to be looked up."""
    site_file: str = "/etc/hadoop/conf/hdfs-site.xml"
    """The server's hdfs-site.xml on its host. It is parsed before a stop. `disks --add`, `--remove` and
    `decommission --streams` change it."""
    image_dir: str | None = None
    """The folder, on the machine that bdops runs on, for images of the NameNode."""
    hadoop_home: str | None = None
    """An unpacked Hadoop on that machine, whose jars the drill of an image runs; null: the lab's jars."""
    image_max_age_h: float = 26.0
    """How old the newest good image may be before it is a warning; critical at twice the age."""
    backup_proved_max_age_d: float | None = None
    """How old the last drill that proved a snapshot may be; null: none is asked for."""
    restart: HdfsRules = HdfsRules()
    """How patient a restart is, and the numbers of its gates."""

    @property
    def web_tls(self) -> Tls | None:
        """TLS of the web servers, by whichever name it was given; None: plain text."""
        return self.tls or (Tls(ca=self.ca_file) if self.http_scheme == "https" else None)


SETTINGS = ComponentSettings(
    type=Settings,
    roles=(
        Role(
            name="namenode",
            other_names=("namenode",),
            ports=("rpc_port", "http_port"),
            defaults={"rpc_port": 8020, "http_port": 9870},
        ),
        Role(name="zkfc", other_names=("zkfc",), ports=("rpc_port",), defaults={"rpc_port": 8019}),
        Role(
            name="journalnode",
            other_names=("journalnode",),
            ports=("rpc_port", "http_port"),
            defaults={"rpc_port": 8485, "http_port": 8480},
            many_clusters=True,
        ),
        Role(
            name="datanode",
            other_names=("datanode",),
            ports=("data_port", "ipc_port", "http_port"),
            defaults={"http_port": 9864},
            many_clusters=True,
        ),
    ),
    shared_process=False,
    other_names=("hadoop",),
    snapshot_files=(".fsimage",),
)
