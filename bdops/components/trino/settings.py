"""Trino's inventory settings. The defaults are Trino's own."""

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
    """Timeouts and limits for restarts."""

    gate_timeout_s: float = 600.0
    """How long a job waits for free memory, and for the last query before the coordinator stops."""
    interval_s: float = 3.0
    """The interval between polls. Each poll runs one small query."""
    drain_timeout_s: float = 1800.0
    """How long a worker may take to finish its queries, beyond twice `grace_period_s`."""
    keep_percent: float = KEEP_PERCENT
    """The share of workers that must stay active. With two or more workers, one may always stop."""

    def __post_init__(self) -> None:
        if not 0 <= self.keep_percent <= 100:
            raise ValueError("keep_percent must be between 0 and 100")


@dataclass(frozen=True, slots=True, kw_only=True)
class Settings:
    """One server. Names in parentheses refer to its config.properties."""

    __pydantic_config__: ClassVar[dict[str, str]] = {"extra": "forbid"}

    port: int = 8080
    """`http-server.http.port`, or `http-server.https.port` where there is `tls`."""
    tls: Tls | None = None
    """TLS for that port. If null, bdops uses plain HTTP. If only the coordinator has TLS, set this under its role."""
    user: str | None = None
    """The user name. The default is the name in the token, ticket or certificate, or else `bdops`."""
    password: SecretRef | None = None
    """The user's password. It is sent only over TLS."""
    token: SecretRef | None = None
    """A JSON web token instead of a password. It is sent only over TLS."""
    kerberos: Kerberos | None = None
    """The Kerberos identity. `{}` uses the ticket from `kinit`, and null turns Kerberos off."""
    kerberos_service: str = "trino"
    """The first part of the server's principal (`http-server.authentication.krb5.service-name`)."""
    server_name: str | None = None
    """The host name in the server's principal. The default is its address, or that address's DNS name."""
    workers: int | None = None
    """The expected number of workers, if the inventory does not list them all, as on Kubernetes."""
    grace_period_s: float = GRACE_PERIOD_S
    """`shutdown.grace-period` of the workers. A worker that shuts down waits this long twice."""
    skip_catalogs: tuple[str, ...] = ()
    """Shell-style patterns for catalogs that are not probed, such as those that cost money or are often off."""
    failure_window_s: float = FAILURE_WINDOW_S
    """TRINO_FAILURES looks at the queries that ended in this time. Trino keeps them for `query.min-expire-age`."""
    data_dirs: tuple[str, ...] = ()
    """The host's `node.data-dir` and spill directories, whose disks are checked."""
    LOGS: ClassVar = LogFiles(
        places=("/var/log/trino", "/var/trino/data/var/log", "/var/lib/trino/data/var/log", "/data/trino/var/log"),
        names={"": "^server|trino"},
    )
    log_dir: str | None = None
    """The directory of `server.log` on the host. The log shows why a server exited, and when a drain began."""
    restart: TrinoRestartRules = TrinoRestartRules()
    """Timeouts and limits for restarts."""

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
