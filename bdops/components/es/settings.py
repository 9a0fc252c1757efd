"""What the inventory may say of Elasticsearch."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, ClassVar, Literal

from bdops.core.model import LogFiles, SecretRef, Tls
from bdops.plugin.component import ComponentSettings, Role
from bdops.plugin.driver import RestartRules

_PATIENCE = RestartRules()


@dataclass(frozen=True, slots=True, kw_only=True)
class Settings:
    """Settings of one node, or of all of them."""

    __pydantic_config__ = {"extra": "forbid"}  # noqa: RUF012 - read by pydantic from the class

    port: int = 9200
    """`http.port`."""
    transport_port: int = 9300
    """`transport.port`, by which the nodes speak to each other."""
    tls: Tls | None = None
    """TLS of the HTTP layer; null: it speaks plain text."""
    scheme: Literal["http", "https"] = "http"
    """`https` is an older way to say `tls`."""
    ca: str | None = None
    """The older name of `tls.ca`; it counts with `scheme: https`."""
    verify: bool = True
    """The older name of `tls.verify`; it counts with `scheme: https`."""
    user: str | None = None
    """The user's name; null: nobody is named."""
    password: SecretRef | None = None
    """The user's password."""
    api_key: SecretRef | None = None
    """The key as Elasticsearch hands it out: `encoded`, or `id:api_key`; it goes before user and password."""
    node_name: str | None = None
    """Elasticsearch's `node.name`; null: the inventory's host name."""
    data_dirs: tuple[str, ...] = ()
    """`path.data` on the host: whose disks are checked."""
    LOGS: ClassVar = LogFiles(places=("/var/log/elasticsearch", "/var/log/opensearch"))
    log_dir: str | None = None
    """`path.logs` on the host: whose disk is checked, and whose end `bdops host look` brings."""
    snapshot_repositories: tuple[str, ...] = ()
    """The repositories that must hold a good snapshot; none named: any registered one will do."""
    snapshot_max_age_h: float = 26.0
    """How old the newest good snapshot may be before it is a warning; critical at twice the age."""
    backup_proved_max_age_d: float | None = None
    """How old the last restore that proved a snapshot may be; null: none is asked for."""
    restart: RestartRules = _PATIENCE
    """How patient a restart is."""

    @property
    def web_tls(self) -> Tls | None:
        """TLS of the HTTP layer, by whichever name it was given; None: plain text."""
        return self.tls or (Tls(ca=self.ca, verify=self.verify) if self.scheme == "https" else None)


_PORTS = ("port", "transport_port")
_NO_DEFAULTS: dict[str, Any] = {}

_BY_DEFAULT = {"master", "data", "ingest"}

# The names are Elasticsearch's own `node.roles`; `coordinating` is a node with an empty list of roles.
SETTINGS = ComponentSettings(
    type=Settings,
    roles=tuple(
        Role(name=name, ports=_PORTS, defaults=_NO_DEFAULTS, by_default=name in _BY_DEFAULT)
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
