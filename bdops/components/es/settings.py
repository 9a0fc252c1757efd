"""The inventory settings of Elasticsearch."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, ClassVar, Literal

from bdops.core.model import LogFiles, SecretRef, Tls
from bdops.plugin.component import ComponentSettings, Role
from bdops.plugin.driver import RestartRules

_DEFAULT_RESTART = RestartRules()


@dataclass(frozen=True, slots=True, kw_only=True)
class Settings:
    """The settings of one node, or of all nodes."""

    __pydantic_config__ = {"extra": "forbid"}  # noqa: RUF012 - read by pydantic from the class

    port: int = 9200
    """The HTTP port (`http.port`)."""
    transport_port: int = 9300
    """The port for traffic between nodes (`transport.port`)."""
    tls: Tls | None = None
    """TLS for the HTTP layer. null means plain text."""
    scheme: Literal["http", "https"] = "http"
    """`https` is an older way to enable `tls`."""
    ca: str | None = None
    """The older name of `tls.ca`. It applies with `scheme: https`."""
    verify: bool = True
    """The older name of `tls.verify`. It applies with `scheme: https`."""
    user: str | None = None
    """The user name. null means no authentication."""
    password: SecretRef | None = None
    """The user's password."""
    api_key: SecretRef | None = None
    """An API key, as `encoded` or `id:api_key`. It takes precedence over the user and password."""
    node_name: str | None = None
    """The `node.name`. null means the inventory's host name."""
    data_dirs: tuple[str, ...] = ()
    """The `path.data` directories, whose disks are checked."""
    LOGS: ClassVar = LogFiles(places=("/var/log/elasticsearch", "/var/log/opensearch"))
    log_dir: str | None = None
    """The `path.logs` directory. Its disk is checked, and `bdops host look` shows the end of its log."""
    snapshot_repositories: tuple[str, ...] = ()
    """The repositories that must hold a successful snapshot. If empty, any repository counts."""
    snapshot_max_age_h: float = 26.0
    """The age of the newest successful snapshot that is a warning. Twice this age is critical."""
    backup_proved_max_age_d: float | None = None
    """The maximum age of the last restore test. null means that none is required."""
    restart: RestartRules = _DEFAULT_RESTART
    """The timeouts of a rolling restart."""

    @property
    def web_tls(self) -> Tls | None:
        """Return the HTTP layer's TLS settings under either name, or None for plain text."""
        return self.tls or (Tls(ca=self.ca, verify=self.verify) if self.scheme == "https" else None)


_PORTS = ("port", "transport_port")
_NO_DEFAULTS: dict[str, Any] = {}

_DEFAULT_ROLES = {"master", "data", "ingest"}

# The names are Elasticsearch's own `node.roles`; `coordinating` is a node with an empty list of roles.
SETTINGS = ComponentSettings(
    type=Settings,
    roles=tuple(
        Role(name=name, ports=_PORTS, defaults=_NO_DEFAULTS, by_default=name in _DEFAULT_ROLES)
        for name in (
            "master",
            "data",
            "data_content",
            "data_hot",
            "data_warm",
            "data_cold",
            "data_frozen",
            "ingest",
            "ml",
            "transform",
            "coordinating",
        )
    ),
    shared_process=True,
    other_names=("elasticsearch", "elastic"),
)
