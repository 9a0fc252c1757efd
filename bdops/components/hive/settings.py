"""Inventory settings for Hive. The defaults are those of Hive 4."""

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
    """The metastore's database, as given by `javax.jdo.option.ConnectionURL`."""

    __pydantic_config__: ClassVar[dict[str, str]] = {"extra": "forbid"}

    kind: Literal["postgresql", "mysql"] = "postgresql"
    """The database product. Use `mysql` for MariaDB."""
    address: str = "localhost"
    """The database host, as this machine reaches it."""
    port: int | None = None
    """The database port. The default is 5432 for PostgreSQL and 3306 for MySQL."""
    name: str = "metastore"
    """The name of the database."""
    schema: str | None = None
    """The `currentSchema` of a PostgreSQL URL. If null, the user's `search_path` must find the tables."""
    session_pooling: bool = False
    """Set this if the address is a pooler that isolates and resets each session. Snapshots refuse other poolers."""
    user: str = "hive"
    """A user who may read all metastore tables. To see who holds a lock, use the metastore's own user."""
    password: SecretRef | None = None
    """The user's password. If null, the client uses its defaults, such as ~/.pgpass or ~/.my.cnf."""
    tls: Tls | None = None
    """TLS settings, with PEM files. If null, TLS is used if the server offers it."""
    bin_dir: str | None = None
    """The local directory of the client programs, such as pg_dump or mysqldump.

    If null, the installed ones are used.
    """

    @property
    def tcp_port(self) -> int:
        return self.port or USUAL_PORTS[self.kind]

    @property
    def where(self) -> str:
        return f"{self.address}:{self.tcp_port}"


@dataclass(frozen=True, slots=True, kw_only=True)
class Settings:
    """The settings of one metastore or HiveServer2."""

    __pydantic_config__: ClassVar[dict[str, str]] = {"extra": "forbid"}

    port: int = 10000
    """The client port: `hive.server2.thrift.port` (or `.http.port`), or `metastore.thrift.port` for a metastore."""
    web_port: int | None = 10002
    """`hive.server2.webui.port`, which reports sessions, queries and metrics. Set it to null if the web UI is off."""
    web_tls: bool = False
    """Whether the web port uses TLS (`hive.server2.webui.use.ssl`). The trusted certificates come from `tls`."""
    http_path: str | None = None
    """`hive.server2.thrift.http.path` (cliservice) for the HTTP transport mode. Null means the binary mode."""
    auth: Literal["plain", "nosasl", "kerberos"] = "plain"
    """`hive.server2.authentication`.

    NONE, LDAP, PAM and CUSTOM are `plain`. A metastore supports only `kerberos` (`metastore.sasl.enabled`), and
    otherwise has no authentication.
    """
    user: str = "hive"
    """The user name that bdops sends without Kerberos. Killing other users' queries requires an administrator."""
    password: SecretRef | None = None
    """The user's password, if HiveServer2 checks it."""
    kerberos: Kerberos | None = None
    """The Kerberos login for `auth: kerberos` and for a web port with SPNEGO. If null, the `kinit` ticket is used."""
    kerberos_service: str = "hive"
    """The first part of the servers' principals."""
    server_name: str | None = None
    """The host name in the server's principal and in ZooKeeper. If null, it is derived from the host's address."""
    tls: Tls | None = None
    """TLS settings for `port`. Null means no TLS."""
    zookeeper: tuple[str, ...] = ()
    """`hive.zookeeper.quorum` as a list of `host:port`, if clients discover HiveServer2 through ZooKeeper."""
    zookeeper_namespace: str = "hiveserver2"
    """`hive.server2.zookeeper.namespace`."""
    database: Database | None = None
    """The metastore's database, for snapshots and database checks. If null, bdops does not connect to it."""
    drain_timeout_s: float = 1800.0
    """How long a restart waits for the queries of a HiveServer2. Then the job pauses."""
    idle_session_s: float = 60.0
    """A session that has been idle this long does not delay a restart. Connection pools keep sessions for hours."""
    prove_in_local_mode: bool = False
    """Whether `advise --prove` may run queries if Tez runs inside HiveServer2 (`tez.local.mode`).

    A query can then exhaust the server's heap. Set it for all of Hive, not for one server.
    """
    compact_in_local_mode: bool = False
    """Whether tables may be compacted if Tez runs inside HiveServer2.

    Hive 4.0.1 can then leave them empty, so set it only if the data can be recreated. Set it for all of Hive, not for
    one server.
    """
    site_file: str | None = None
    """The path of the server's hive-site.xml on its host. bdops refuses to stop the server while that file is invalid
    or has an outdated database password.

    If null, it is not read.
    """
    data_dirs: tuple[str, ...] = ()
    """Directories on the host whose disks are checked, such as `hive.exec.local.scratchdir`."""
    LOGS: ClassVar = LogFiles(places=("/var/log/hive",), names={METASTORE: "metastore", SERVER: "server2"})
    log_dir: str | None = None
    """The directory of the server's log files on its host."""
    snapshot_dir: str | None = None
    """The local directory for database snapshots. The default is inside bdops' state directory."""
    snapshot_max_age_h: float = 26.0
    """The maximum age of the newest good snapshot, if `snapshot_dir` is set. Twice this age is critical."""
    backup_proved_max_age_d: float | None = None
    """The maximum age of the last successful restore test. If null, none is required."""
    class_path: tuple[str, ...] = ()
    """Local directories with the Hive, Hadoop and JDBC jars from which a restore test starts a metastore.

    If empty, the lab's jars are used.
    """
    restart: RestartRules = RestartRules()  # noqa: RUF009 - it is frozen
    """Timeouts and limits for restarts."""

    @property
    def has_kerberos(self) -> bool:
        """Whether bdops uses a Kerberos ticket. A web port may require one even if its server accepts a password."""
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
    """Return the instances with this role, in inventory order."""
    return tuple(instance for instance in deployment.instances if role in instance.roles)
