"""The inventory keys of Doris. The defaults are those of fe.conf and be.conf."""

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
    """The MySQL protocol port of an FE."""
    http_port: int = 8030
    """`http_port` of an FE, `webserver_port` of a BE."""
    edit_log_port: int = 9010
    """The port that identifies an FE in the cluster. bdops does not connect to it."""
    heartbeat_port: int = 9050
    """The `heartbeat_service_port`, which identifies a BE in the cluster. bdops does not connect to it."""
    known_as: str | None = None
    """The host in `SHOW FRONTENDS` or `SHOW BACKENDS`, if the address does not resolve to it."""
    user: str = "root"
    """The user that bdops logs in as. Most checks need ADMIN_PRIV."""
    password: SecretRef | None = None
    """The user's password; null: no password."""
    tls: Tls | None = None
    """TLS of the query port (`enable_ssl`); null: plain text."""
    http_tls: Tls | None = None
    """TLS of `http_port`; null: plain text. For an FE with `enable_https`, set `http_port` to its `https_port`."""
    backup_repositories: tuple[str, ...] = ()
    """The repositories (`SHOW REPOSITORIES`) that must each have a recent backup; none: backups are not checked."""
    job_databases: int | None = None
    """The most databases whose jobs are read, with eight queries each; null: all.

    DORIS_JOBS is unknown if any is skipped.
    """
    data_dirs: tuple[str, ...] = ()
    """The `meta_dir` of an FE, or the `storage_root_path` of a BE. The host checks cover their disks."""
    LOGS: ClassVar = LogFiles(
        places=("/opt/apache-doris/fe/log", "/opt/apache-doris/be/log", "/var/log/doris"),
        names={"fe": r"^fe\.(log|out)", "be": r"^be\.(INFO|out)"},
    )
    log_dir: str | None = None
    """The server's log directory. The host checks cover its disk, and `bdops host look` collects its newest lines."""


SETTINGS = ComponentSettings(
    type=Settings,
    roles=(
        Role(name="fe", other_names=("frontend",), ports=("query_port", "http_port", "edit_log_port")),
        Role(name="be", other_names=("backend",), ports=("http_port", "heartbeat_port"), defaults={"http_port": 8040}),
    ),
    shared_process=False,
)
