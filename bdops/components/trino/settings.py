"""What the inventory may say of Trino. The defaults are Trino's own."""

from __future__ import annotations

from dataclasses import dataclass
from typing import ClassVar

from bdops.core.model import Kerberos, LogFiles, SecretRef, Tls
from bdops.plugin.component import ComponentSettings, Role
from bdops.plugin.driver import RestartRules

GRACE_PERIOD_S = 120.0
KEEP_PERCENT = 80.0
FAILURE_WINDOW_S = 300.0


@dataclass(frozen=True, slots=True, kw_only=True)
class TrinoRestartRules(RestartRules):
    """How patient a job is, and how many workers it takes at once."""

    gate_timeout_s: float = 600.0
    """How long a job waits for free memory, and for the last query before the coordinator stops."""
    interval_s: float = 3.0
    """Between two readings while something is waited for. Each reading runs one small query."""
    drain_timeout_s: float = 1800.0
    """How long a worker may take to finish its queries, beyond twice `grace_period_s`."""
    keep_percent: float = KEEP_PERCENT
    """This share of the workers must take work at all times. One of two or more may always stop."""

    def __post_init__(self) -> None:
        if not 0 <= self.keep_percent <= 100:
            raise ValueError("keep_percent must be between 0 and 100")


@dataclass(frozen=True, slots=True, kw_only=True)
class Settings:
    """One server. The names in brackets are those of its config.properties."""

    __pydantic_config__: ClassVar[dict[str, str]] = {"extra": "forbid"}

    port: int = 8080
    """`http-server.http.port`, or `http-server.https.port` where there is `tls`."""
    tls: Tls | None = None
    """TLS of that port; null: plain HTTP. Often only the coordinator has it: then put it below that role."""
    user: str | None = None
    """Who bdops is to Trino; null: the name that the token, ticket or certificate has, else `bdops`."""
    password: SecretRef | None = None
    """The user's password. It is sent only over TLS."""
    token: SecretRef | None = None
    """A JSON web token instead of a password. It is sent only over TLS."""
    kerberos: Kerberos | None = None
    """Who bdops is where Trino wants Kerberos; `{}`: whoever ran `kinit`; null: no Kerberos."""
    kerberos_service: str = "trino"
    """The first part of the server's principal (`http-server.authentication.krb5.service-name`)."""
    server_name: str | None = None
    """The host's name in the server's principal; null: its address, or that one's name."""
    workers: int | None = None
    """How many workers there should be, where the inventory does not list them all, as on Kubernetes."""
    grace_period_s: float = GRACE_PERIOD_S
    """`shutdown.grace-period` of the workers. A worker that shuts down waits this long twice."""
    skip_catalogs: tuple[str, ...] = ()
    """Catalogs that checks do not probe, as shell-style patterns: those whose source costs money, or is often off."""
    failure_window_s: float = FAILURE_WINDOW_S
    """TRINO_FAILURES looks at the queries that ended in this time. Trino keeps them for `query.min-expire-age`."""
    data_dirs: tuple[str, ...] = ()
    """`node.data-dir` and the folders for spilling on the host: their disks are checked."""
    LOGS: ClassVar = LogFiles(
        places=("/var/log/trino", "/var/trino/data/var/log", "/var/lib/trino/data/var/log", "/data/trino/var/log"),
        names={"": "^server|trino"},
    )
    log_dir: str | None = None
    """The folder on the host with `server.log`. It tells why a server ended, and since when a worker drains."""
    restart: TrinoRestartRules = TrinoRestartRules()
    """How patient a restart is, and what it asks for."""

    def __post_init__(self) -> None:
        if self.password and self.token:
            raise ValueError("give `password` or `token`, not both")


SETTINGS = ComponentSettings(
    type=Settings,
    roles=(Role(name="coordinator", ports=("port",), by_default=False), Role(name="worker", ports=("port",))),
    shared_process=True,
    engine=True,
    other_names=("prestosql", "starburst"),
)
