"""The inventory settings of HDFS: one nameservice, its roles and their ports."""

from __future__ import annotations

from dataclasses import dataclass
from typing import ClassVar, Literal

from bdops.core.model import Kerberos, LogFiles, Tls
from bdops.plugin.component import ComponentSettings, Role
from bdops.plugin.driver import RestartRules


@dataclass(frozen=True, slots=True, kw_only=True)
class HdfsRules(RestartRules):
    """The limits that HDFS safety checks and restart verifications use."""

    gate_timeout_s: float = 600.0
    """How long to wait for a safety check before refusing.

    The NameNode can be slow to replace stale and missing replicas.
    """
    contact_age_s: float = 10.0
    """A DataNode whose last heartbeat is older does not count as serving."""
    standby_lag_txns: int = 1_000_000
    """A standby with more transactions to apply is not ready to take over."""
    standby_edits_age_s: float = 1800.0
    """A standby that is behind and has read no edits for longer is not ready to take over.

    A large checkpoint pauses it for some minutes. Raise this if dfs.ha.log-roll.period is longer or negative.
    """
    journal_lag_txns: int = 10_000
    """A JournalNode that lags by more transactions is not in sync."""
    blocks_share: float = 0.99
    """The fraction of its blocks that a DataNode must report again after a restart."""
    pending_slack: int = 20
    """How many more blocks may be pending replication than at the start.

    Blocks that are being written count briefly (HDFS-11755).
    """
    surveyed_files: int = 5_000_000
    """How many files are scanned for single replicas.

    If there are more, the result is unknown and the stop is refused.
    """
    survey_timeout_s: float = 60.0
    """How long a job may spend on that scan, or on the block lists of DataNodes."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Settings:
    """The settings of all roles. A role ignores ports that it does not use. The default ports are those of Hadoop 3."""

    __pydantic_config__: ClassVar[dict[str, str]] = {"extra": "forbid"}

    nameservice: str = "hdfs"
    """`dfs.nameservices`."""
    journal_id: str | None = None
    """The journal's name in the shared edits URI; null for the nameservice's name."""
    nn_id: str | None = None
    """The ID of a NameNode instance, from `dfs.ha.namenodes.*`."""
    user: str = "hdfs"
    """The HDFS superuser as whom bdops makes RPC and HTTP calls."""
    security: Literal["simple", "kerberos"] = "simple"
    """`hadoop.security.authentication`."""
    kerberos: Kerberos | None = None
    """The principal of bdops with `security: kerberos`; null for the ticket from `kinit`."""
    server_name: str | None = None
    """The host name in the servers' principals (`hdfs/NAME@REALM`); null to derive it from the address."""
    tls: Tls | None = None
    """TLS for the web servers, if `dfs.http.policy` is HTTPS_ONLY; null for plain HTTP."""
    http_scheme: Literal["http", "https"] = "http"
    """`https` is an older way to enable `tls`."""
    ca_file: str | None = None
    """The older name of `tls.ca`; it applies with `http_scheme: https`."""
    rpc_port: int = 8020
    """The role's RPC port."""
    http_port: int = 9870
    """The role's web port, for HTTP or HTTPS."""
    data_port: int = 9866
    """A DataNode's data transfer port."""
    ipc_port: int = 9867
    """A DataNode's RPC port."""
    data_dirs: tuple[str, ...] = ()
    """The role's data directories on the host. Their disks are checked."""
    # These are the log directories of Cloudera and Bigtop, Ambari, and others. Hadoop names the files
    # `hadoop-USER-ROLE-HOST.log`, and Cloudera Manager `hadoop-cmf-hdfs-NAMENODE-HOST.log.out`. The NameNode's pattern
    # must not match a SecondaryNameNode.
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
    """The servers' log directory on the host.

    Its disk is checked, and `bdops host look` shows the ends of its files.
    """
    named_objects: int = 1000
    """The maximum number of corrupt files and under-replicated blocks that are listed."""
    scanned_files: int = 2000
    """A namespace with up to this many files and directories is listed by checks and safety checks. For a larger one,
    bdops queries the NameNode's block lists."""
    compared_datanodes: int = 16
    """How many DataNodes a check compares the settings of. Each costs an HTTP request and an SSH connection.
    `bdops hdfs settings` reads all."""
    snapshot_dirs: tuple[str, ...] = ()
    """The HDFS directories that should have snapshots. The first is the default destination."""
    quota_dirs: tuple[str, ...] = ()
    """The HDFS directories whose quotas are checked. List only directories with a quota; others must be counted."""
    routers: tuple[str, ...] = ()
    """Web servers of a federation's routers to check: `host:port` of dfs.federation.router.http-address."""
    snapshot_catalogue: str = "/.bdops"
    """The HDFS directory for snapshot records and restore tests. Only the superuser can read it."""
    snapshot_max_age_h: float = 26.0
    """How old the newest good snapshot may be before it is a warning; critical at twice the age."""
    hadoop_command: str = "hadoop"
    """The path or name of the `hadoop` program on the cluster's hosts, for restores and the balancer."""
    site_file: str = "/etc/hadoop/conf/hdfs-site.xml"
    """The server's hdfs-site.xml on its host. It is parsed before a stop, and compared with the running settings.
    `settings rollout`, `disks --add`, `--remove` and `decommission --streams` change it."""
    image_dir: str | None = None
    """The directory for NameNode images on the machine that runs bdops."""
    hadoop_home: str | None = None
    """An unpacked Hadoop on that machine, for restore tests of images; null for the lab's jars."""
    image_max_age_h: float = 26.0
    """How old the newest good image may be before it is a warning; critical at twice the age."""
    backup_proved_max_age_d: float | None = None
    """How old the last successful restore test may be; null to require none."""
    restart: HdfsRules = HdfsRules()
    """The timeouts and safety limits of a restart."""

    @property
    def web_tls(self) -> Tls | None:
        """Return the TLS settings of the web servers under either name, or None for plain HTTP."""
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
