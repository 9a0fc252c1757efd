"""What the inventory may say of Hive. The defaults are those of Hive 4."""

from __future__ import annotations

from dataclasses import dataclass
from typing import ClassVar, Literal

from bdops.core.model import Deployment, Instance, Kerberos, LogFiles, SecretRef, Tls
from bdops.plugin.component import ComponentSettings, Role
from bdops.plugin.driver import RestartRules

METASTORE = "metastore"
SERVER = "hiveserver2"
USUAL_PORTS = {"postgresql": 5432, "mysql": 3306}


@dataclass(frozen=True, slots=True, kw_only=True)
class Database:
    """The metastore's database: what `javax.jdo.option.ConnectionURL` names."""

    __pydantic_config__: ClassVar[dict[str, str]] = {"extra": "forbid"}

    kind: Literal["postgresql", "mysql"] = "postgresql"
    """Which database it is. MariaDB is `mysql`."""
    address: str = "localhost"
    """Its host, as this machine reaches it."""
    port: int | None = None
    """Its port; null: 5432, of MySQL 3306."""
    name: str = "metastore"
    """The name of the database."""
    schema: str | None = None
    """Of PostgreSQL: the `currentSchema` of that URL; null: the user's `search_path` finds the tables."""
    session_pooling: bool = False
    """A pooler at this address keeps each session apart, and resets it. No snapshot goes through any other."""
    user: str = "hive"
    """A user who may read all of its tables. To see who holds a lock, use the metastore's own."""
    password: SecretRef | None = None
    """That user's password; null: the database's own ways, such as ~/.pgpass or ~/.my.cnf."""
    tls: Tls | None = None
    """TLS, with files in PEM; null: it is used where the server offers it."""
    bin_dir: str | None = None
    """The folder on this machine with its programs, such as pg_dump or mysqldump; null: those that are installed."""

    @property
    def tcp_port(self) -> int:
        return self.port or USUAL_PORTS[self.kind]

    @property
    def where(self) -> str:
        return f"{self.address}:{self.tcp_port}"


@dataclass(frozen=True, slots=True, kw_only=True)
class Settings:
    """One metastore or HiveServer2."""

    __pydantic_config__: ClassVar[dict[str, str]] = {"extra": "forbid"}

    port: int = 10000
    """Where clients connect: `hive.server2.thrift.port` (or `.http.port`), of a metastore `metastore.thrift.port`."""
    web_port: int | None = 10002
    """`hive.server2.webui.port`, which tells sessions, queries and metrics; null where it is off."""
    web_tls: bool = False
    """Whether the web port speaks TLS (`hive.server2.webui.use.ssl`). Whom to trust is in `tls`."""
    http_path: str | None = None
    """`hive.server2.thrift.http.path` (cliservice) where the transport mode is http; null: it is binary."""
    auth: Literal["plain", "nosasl", "kerberos"] = "plain"
    """`hive.server2.authentication`: NONE, LDAP, PAM and CUSTOM are `plain`. A metastore knows only `kerberos`
    (`metastore.sasl.enabled`), and otherwise has no login."""
    user: str = "hive"
    """Who bdops says it is, without Kerberos. To kill the queries of others it must be an administrator."""
    password: SecretRef | None = None
    """That user's password, where HiveServer2 checks one."""
    kerberos: Kerberos | None = None
    """Who bdops is, with `auth: kerberos` and at a web port with SPNEGO; null: whoever ran `kinit`."""
    kerberos_service: str = "hive"
    """The first part of the servers' principals."""
    server_name: str | None = None
    """The host's name in its principal and in ZooKeeper; null: its address, or that one's name."""
    tls: Tls | None = None
    """TLS of `port`; null: it has none."""
    zookeeper: tuple[str, ...] = ()
    """`hive.zookeeper.quorum`, each as `host:port`, where clients find HiveServer2 through ZooKeeper; else empty."""
    zookeeper_namespace: str = "hiveserver2"
    """`hive.server2.zookeeper.namespace`."""
    database: Database | None = None
    """The metastore's database, for snapshots and for the checks that read it; null: bdops does not go there."""
    drain_timeout_s: float = 1800.0
    """How long a restart waits for the queries of a HiveServer2. Then the job pauses."""
    idle_session_s: float = 60.0
    """A session that has done nothing for so long does not hold up a restart: pools keep theirs for hours."""
    prove_in_local_mode: bool = False
    """Whether `advise --prove` may run queries where Tez runs inside HiveServer2 (`tez.local.mode`). A query can fill
    that server's heap and end it. Set it for all of Hive, not for one server."""
    compact_in_local_mode: bool = False
    """Whether tables may be compacted where Tez runs inside HiveServer2. Hive 4.0.1 can leave them empty there: set it
    only where the data can be made again. Set it for all of Hive, not for one server."""
    site_file: str | None = None
    """The hive-site.xml on its host that it reads at its start. bdops then refuses a stop while that is broken, or has
    an old password of the database; null: it is not read."""
    data_dirs: tuple[str, ...] = ()
    """Folders on the host whose disks are checked, such as `hive.exec.local.scratchdir`."""
    LOGS: ClassVar = LogFiles(places=("/var/log/hive",), names={METASTORE: "metastore", SERVER: "server2"})
    log_dir: str | None = None
    """The folder on the host with the server's own log files."""
    snapshot_dir: str | None = None
    """The folder, on the machine that bdops runs on, of the database's snapshots; null: one below bdops' own state
    folder."""
    snapshot_max_age_h: float = 26.0
    """How old the newest good snapshot may be, where there is a `snapshot_dir`; critical at twice the age."""
    backup_proved_max_age_d: float | None = None
    """How old the last drill that proved a snapshot may be; null: none is asked for."""
    class_path: tuple[str, ...] = ()
    """Folders on this machine with the jars of Hive, Hadoop and the database's driver, from which a drill starts a
    metastore; empty: the lab's jars."""
    restart: RestartRules = RestartRules()  # noqa: RUF009 - it is frozen
    """How patient a restart is."""

    @property
    def has_kerberos(self) -> bool:
        """Whether bdops has a ticket to show. A web port may want one where its server takes a password."""
        return self.auth == "kerberos" or self.kerberos is not None


SETTINGS = ComponentSettings(
    type=Settings,
    roles=(
        Role(name=METASTORE, ports=("port",), defaults={"port": 9083}, other_names=("hms",)),
        Role(name=SERVER, ports=("port", "web_port"), other_names=("hs2", "hiveserver")),
    ),
    shared_process=False,
    engine=True,
    snapshot_files=(".pgdump", ".mysqldump.gz"),
)


def with_role(deployment: Deployment, role: str) -> tuple[Instance, ...]:
    """The metastores, or the HiveServer2, in the inventory's order."""
    return tuple(instance for instance in deployment.instances if role in instance.roles)
