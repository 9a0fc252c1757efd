"""ZooKeeper's inventory keys. The defaults are those of ZooKeeper 3.9."""

from __future__ import annotations

from dataclasses import dataclass
from typing import ClassVar, Literal

from bdops.core.model import Kerberos, LogFiles, SecretRef, Tls
from bdops.plugin.component import ComponentSettings, Role
from bdops.plugin.driver import RestartRules

MAX_BEHIND = 1000
"""The default of `restart.max_behind`."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ZkRestartRules(RestartRules):
    """The timeouts of a restart, and what it requires of a server before and after."""

    max_behind: int = MAX_BEHIND
    """How many transactions a server may be behind the leader and still count as in sync."""
    verify_write: bool = True
    """Whether a znode is created, read and deleted on each restarted server, below `probe_under`."""
    probe_under: str = "/"
    """A znode under which the inventory's `user` may create children."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Sasl:
    """The SASL credentials of a session, as in the `Client` section of a JAAS file."""

    __pydantic_config__: ClassVar[dict[str, str]] = {"extra": "forbid"}

    mechanism: Literal["GSSAPI", "DIGEST-MD5"] = "GSSAPI"
    """GSSAPI (Kerberos) if the servers use Krb5LoginModule, or DIGEST-MD5 if they use DigestLoginModule."""
    user: str = ""
    """The user's name, with DIGEST-MD5."""
    password: SecretRef | None = None
    """The user's password, with DIGEST-MD5."""
    kerberos: Kerberos | None = None
    """The credentials for GSSAPI. If null, the ticket from `kinit` is used."""
    kerberos_service: str = "zookeeper"
    """The first part of the servers' principals (`zookeeper.sasl.client.username` of Java's clients)."""
    server_name: str | None = None
    """The host name in the server's principal. If null, it is derived from the host's address."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Settings:
    """One server. Port numbers are as in zoo.cfg."""

    __pydantic_config__: ClassVar[dict[str, str]] = {"extra": "forbid"}

    client_port: int = 2181
    """`clientPort`, or `secureClientPort` with `tls`."""
    admin_port: int | None = 8080
    """The AdminServer's port (`admin.serverPort`), or null if it is off."""
    admin_path: str = "/commands"
    """The AdminServer's `admin.commandURL`."""
    admin_tls: bool = False
    """Whether the AdminServer uses TLS, with the settings in `tls`."""
    four_letter_words: bool = True
    """Set this to false if no four-letter commands are allowed, so that bdops does not warn about them."""
    peer_port: int = 2888
    """The port at which followers reach the leader."""
    election_port: int = 3888
    """The port for leader elections."""
    myid: int | None = None
    """The server's id in the ensemble."""
    tls: Tls | None = None
    """TLS for the client port, and for the AdminServer if `admin_tls` is set. If null, plain text is used."""
    user: str | None = None
    """The user of a digest identity, for commands that read or write znodes, and for snapshots."""
    password: SecretRef | None = None
    """The password of that identity."""
    sasl: Sasl | None = None
    """The SASL credentials, if the servers require them."""
    data_dirs: tuple[str, ...] = ()
    """`dataDir` and `dataLogDir` on the host. Their disks are checked."""
    LOGS: ClassVar = LogFiles(places=("/var/log/zookeeper", "/var/log/kafka"), names={"": "zoo|^zk"})
    log_dir: str | None = None
    """The directory of the server's log files. Its disk is checked, and `bdops host look` reads it."""
    snapshot_dir: str | None = None
    """The local directory for the ensemble's snapshots. If null, bdops' state directory is used."""
    snapshot_max_age_h: float = 26.0
    """The maximum age of the newest good snapshot in `snapshot_dir`. Twice this age is critical."""
    backup_proved_max_age_d: float | None = None
    """The maximum age of the last successful restore test. If null, none is required."""
    zookeeper_home: str | None = None
    """A local ZooKeeper installation, whose jars restore tests use. If null, the lab's jars are used."""
    restart: ZkRestartRules = ZkRestartRules()
    """The timeouts and requirements of a restart."""


PORTS = ("client_port", "admin_port", "peer_port", "election_port")

SETTINGS = ComponentSettings(
    type=Settings,
    roles=(Role(name="participant", ports=PORTS), Role(name="observer", ports=PORTS, by_default=False)),
    shared_process=True,
    other_names=("zookeeper",),
    snapshot_files=(".zksnap",),
)
