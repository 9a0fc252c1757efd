"""What the inventory may say of Doris. The defaults are those of its own fe.conf and be.conf."""

from __future__ import annotations

from dataclasses import dataclass
from typing import ClassVar

from bdops.core.model import LogFiles, SecretRef, Tls
from bdops.plugin.component import ComponentSettings, Role


@dataclass(frozen=True, slots=True, kw_only=True)
class Settings:
    """One frontend (FE) or backend (BE)."""

    __pydantic_config__: ClassVar[dict[str, str]] = {"extra": "forbid"}

    query_port: int = 9030
    """Where an FE speaks MySQL's protocol."""
    http_port: int = 8030
    """`http_port` of an FE, `webserver_port` of a BE."""
    edit_log_port: int = 9010
    """By this port the cluster knows an FE. bdops does not connect to it."""
    heartbeat_port: int = 9050
    """By this port (`heartbeat_service_port`) the cluster knows a BE. bdops does not connect to it."""
    known_as: str | None = None
    """Its host in `SHOW FRONTENDS` or `SHOW BACKENDS`, where its address does not lead there; null: its address."""
    user: str = "root"
    """Who bdops is at the FEs. Most checks need ADMIN_PRIV."""
    password: SecretRef | None = None
    """The password of that user; null: it has none."""
    tls: Tls | None = None
    """TLS of the query port (`enable_ssl`); null: plain text."""
    http_tls: Tls | None = None
    """TLS of `http_port`; null: plain text. An FE with `enable_https` has it on its `https_port`: name that port."""
    backup_repositories: tuple[str, ...] = ()
    """The repositories (`SHOW REPOSITORIES`) that must each have a recent backup; none: backups are not checked."""
    job_databases: int | None = None
    """At most so many databases are asked for their jobs, with eight queries each; null: all. DORIS_JOBS is unknown
    if any is left out."""
    data_dirs: tuple[str, ...] = ()
    """`meta_dir` of an FE, `storage_root_path` of a BE: whose disks are checked on the host."""
    LOGS: ClassVar = LogFiles(
        places=("/opt/apache-doris/fe/log", "/opt/apache-doris/be/log", "/var/log/doris"),
        names={"fe": r"^fe\.(log|out)", "be": r"^be\.(INFO|out)"},
    )
    log_dir: str | None = None
    """The folder on the host with the server's own log files: its disk is checked, and `bdops host look` brings
    their ends."""


SETTINGS = ComponentSettings(
    type=Settings,
    roles=(
        Role(name="fe", other_names=("frontend",), ports=("query_port", "http_port", "edit_log_port")),
        Role(name="be", other_names=("backend",), ports=("http_port", "heartbeat_port"), defaults={"http_port": 8040}),
    ),
    shared_process=False,
)
