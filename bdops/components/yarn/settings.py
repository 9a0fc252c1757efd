"""What the inventory may say of YARN: its two roles, their ports, and who bdops is there."""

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
    """The numbers of the gates and drains of YARN."""

    drain_timeout_s: float = 3600.0
    """How long a drain waits for a node's applications. Then the job pauses, and nothing is killed."""
    nodes_share: float = 0.1
    """The part of the NodeManagers that may be restarted together, in one rack; always at least one."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Settings:
    """One type for both roles. Ports are Hadoop's defaults."""

    __pydantic_config__: ClassVar[dict[str, str]] = {"extra": "forbid"}

    user: str = "yarn"
    """The name that RPC and HTTP calls state: one of `yarn.admin.acl`."""
    security: Literal["simple", "kerberos"] = "simple"
    """`hadoop.security.authentication`."""
    kerberos: Kerberos | None = None
    """Who bdops is, with `security: kerberos`; null: whoever ran `kinit`."""
    server_name: str | None = None
    """The host's name in YARN's list of nodes and in its principals; null: its name or address in the inventory."""
    tls: Tls | None = None
    """TLS of the web servers, where `yarn.http.policy` is HTTPS_ONLY; null: they speak plain text."""
    http_port: int = 8088
    """The port of the role's web server. With TLS it is usually 8090, and 8044 for a NodeManager."""
    admin_port: int = 8033
    """The port of `yarn.resourcemanager.admin.address`; Ambari has 8141. Only `drain` and `undrain` use it."""
    site_file: str = "/etc/hadoop/conf/yarn-site.xml"
    """The server's yarn-site.xml on its host. It is parsed before a stop."""
    data_dirs: tuple[str, ...] = ()
    """A NodeManager's local and log folders on the host: their disks are checked."""
    LOGS: ClassVar = LogFiles(
        places=("/var/log/hadoop-yarn", "/var/log/hadoop-yarn/yarn", "/var/log/hadoop/yarn", "/var/log/hadoop"),
        names={MANAGER: MANAGER, NODE: NODE},
    )
    log_dir: str | None = None
    """The folder on the host with the servers' own log files: its disk is checked, and `bdops logs` reads them."""
    ask_nodes: bool = True
    """Whether checks ask each NodeManager too; false where their web ports are shut. Restarts always ask them."""
    failures_window_s: float = 600.0
    """How far back YARN_APPS_FAILING looks."""
    restart: YarnRules = YarnRules()
    """How patient a restart or a drain is, and how many nodes go at once."""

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
