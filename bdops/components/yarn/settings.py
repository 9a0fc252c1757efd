"""YARN's inventory keys."""

from __future__ import annotations

from dataclasses import dataclass
from typing import ClassVar, Final, Literal

from bdops.core.model import Kerberos, LogFiles, Tls
from bdops.plugin.component import ComponentSettings, Role
from bdops.plugin.driver import RestartRules

MANAGER: Final = "resourcemanager"
NODE: Final = "nodemanager"


@dataclass(frozen=True, slots=True, kw_only=True)
class YarnRules(RestartRules):
    """The limits of YARN's restarts and drains."""

    drain_timeout_s: float = 3600.0
    """How long a drain waits for a node's applications. After that the job pauses without killing anything."""
    nodes_share: float = 0.1
    """The fraction of the NodeManagers that may restart together, within one rack. At least one always may."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Settings:
    """The settings of both roles. The ports are Hadoop's defaults."""

    __pydantic_config__: ClassVar[dict[str, str]] = {"extra": "forbid"}

    user: str = "yarn"
    """The user name for RPC and HTTP calls. It must be in `yarn.admin.acl`."""
    security: Literal["simple", "kerberos"] = "simple"
    """`hadoop.security.authentication`."""
    kerberos: Kerberos | None = None
    """The credentials for `security: kerberos`. If null, the ticket from `kinit` is used."""
    server_name: str | None = None
    """The host's name in YARN's node list and principals. If null, its inventory name or address is used."""
    tls: Tls | None = None
    """TLS for the web servers, if `yarn.http.policy` is HTTPS_ONLY. If null, plain HTTP is used."""
    http_port: int = 8088
    """The port of the role's web server. With TLS it is usually 8090, and 8044 for a NodeManager."""
    admin_port: int = 8033
    """The port of `yarn.resourcemanager.admin.address`; Ambari has 8141. Only `drain` and `undrain` use it."""
    site_file: str = "/etc/hadoop/conf/yarn-site.xml"
    """The server's yarn-site.xml on its host. It is parsed before a stop."""
    data_dirs: tuple[str, ...] = ()
    """A NodeManager's local and log directories. Their disks are checked."""
    LOGS: ClassVar = LogFiles(
        places=("/var/log/hadoop-yarn", "/var/log/hadoop-yarn/yarn", "/var/log/hadoop/yarn", "/var/log/hadoop"),
        names={MANAGER: MANAGER, NODE: NODE},
    )
    log_dir: str | None = None
    """The directory of the server's log files. Its disk is checked, and `bdops logs` reads it."""
    ask_nodes: bool = True
    """Whether checks query each NodeManager. Set it to false if their web ports are blocked. Restarts always do."""
    failures_window_s: float = 600.0
    """How far back YARN_APPS_FAILING looks."""
    restart: YarnRules = YarnRules()
    """The timeouts of restarts and drains, and how many nodes restart at once."""

    @property
    def web_tls(self) -> Tls | None:
        return self.tls


SETTINGS = ComponentSettings(
    type=Settings,
    roles=(
        Role(name=MANAGER, other_names=(MANAGER,), ports=("http_port", "admin_port")),
        Role(name=NODE, other_names=(NODE,), ports=("http_port",), defaults={"http_port": 8042}),
    ),
    shared_process=False,
    engine=True,
)
