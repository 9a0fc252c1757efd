"""Flink's inventory settings. The defaults are those of Flink's config.yaml."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import ClassVar

from bdops.core.model import Kerberos, LogFiles, SecretRef, Tls
from bdops.plugin.component import ComponentSettings, Role
from bdops.plugin.driver import RestartRules

JOBMANAGER, TASKMANAGER, RESOURCEMANAGER = "jobmanager", "taskmanager", "resourcemanager"
RESTART_WINDOW_S = 600.0


@dataclass(frozen=True, slots=True, kw_only=True)
class JobSettings:
    """A job that must run, and how it is started."""

    __pydantic_config__: ClassVar[dict[str, str]] = {"extra": "forbid"}

    jar: str | None = None
    """The job's jar, on the machine that runs bdops. If null, `job start` and `job upgrade` need `--jar`."""
    entry_class: str | None = None
    """The class with `main`. The default is the one in the jar's manifest."""
    args: tuple[str, ...] = ()
    """The arguments of `main`. They are read at submission, and are not stored in plans or journals."""
    parallelism: int | None = None
    """The default is the job's last parallelism, or the cluster's default for its first start."""
    drill_args: tuple[str, ...] | None = None
    """The arguments for a restore test, instead of `args`. With them, the job must not write to production or commit
    offsets. If null, the job has no restore test."""
    application: str | None = None
    """On YARN, a pattern for the name or ID of the session to start the job in. The default is the only session."""


@dataclass(frozen=True, slots=True, kw_only=True)
class FlinkRestartRules(RestartRules):
    """Timeouts and limits for restarts and job operations."""

    gate_timeout_s: float = 180.0
    """How long a safety check may wait before it refuses."""
    savepoint_timeout_s: float = 1800.0
    """The timeout for writing a savepoint, and for a job to restore its state and write a checkpoint."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Settings:
    """One JobManager or TaskManager, or a ResourceManager of the YARN on which Flink runs."""

    __pydantic_config__: ClassVar[dict[str, str]] = {"extra": "forbid"}

    rest_port: int = 8081
    """A JobManager's `rest.port`. For the role `resourcemanager`, it is YARN's web port, 8088 by default."""
    tls: Tls | None = None
    """TLS for the REST port (`security.ssl.rest.enabled`). If null, TLS is off."""
    user: str | None = None
    """The user name, if a proxy in front of the REST port requires basic authentication."""
    password: SecretRef | None = None
    """That user's password."""
    kerberos: Kerberos | None = None
    """The Kerberos identity, if the REST port requires SPNEGO. The default is the ticket from `kinit`."""
    server_name: str | None = None
    """The host name that Flink and Kerberos use, if it differs from the name and address in the inventory."""
    applications: str = "*"
    """On YARN, a pattern for the names of the Flink applications that belong to this cluster."""
    yarn_user: str = "yarn"
    """The user name for YARN without Kerberos. With ACLs, it must be allowed to view the applications."""
    jobs: Mapping[str, JobSettings] = field(default_factory=dict)
    """The jobs that must run, by the names that Flink shows."""
    restart_window_s: float = RESTART_WINDOW_S
    """How far back FLINK_JOB_RESTARTING counts the restarts of a job."""
    savepoint_dir: str | None = None
    """Where Flink writes savepoints, such as `hdfs:///flink/savepoints`. The default is the cluster's setting."""
    shared_dirs: tuple[str, ...] = ()
    """Directories that all hosts share, such as NFS mounts. Any other `file:` directory may be on a local disk, so
    bdops refuses to stop a server whose jobs keep checkpoints there, or to stop a job with a savepoint there."""
    snapshot_dir: str | None = None
    """The directory for the list of savepoints, on the machine that runs bdops. All operators must use the same one.
    If null, the list is in bdops' state directory, and the age of savepoints is not checked."""
    snapshot_max_age_h: float = 26.0
    """The maximum age of the newest savepoint of each job in `jobs`, if `snapshot_dir` is set. Twice this age is
    critical."""
    backup_proved_max_age_d: float | None = None
    """The maximum age of the last restore test of each job in `jobs`. If null, none is required."""
    data_dirs: tuple[str, ...] = ()
    """The host's `io.tmp.dirs` and RocksDB directories, whose disks are checked."""
    LOGS: ClassVar = LogFiles(
        places=("/var/log/flink", "/opt/flink/log"),
        names={JOBMANAGER: "standalone(session|job)|jobmanager", TASKMANAGER: "taskexecutor|taskmanager"},
    )
    log_dir: str | None = None
    """The server's log directory on the host. Its disk is checked, and `bdops host look` collects the ends of its
    files."""
    restart: FlinkRestartRules = FlinkRestartRules()
    """Timeouts and limits for restarts."""


SETTINGS = ComponentSettings(
    type=Settings,
    roles=(
        Role(name=JOBMANAGER, ports=("rest_port",), other_names=("master",)),
        Role(name=TASKMANAGER, ports=(), other_names=("taskexecutor", "worker")),
        # This is YARN's server, so its port is not Flink's.
        Role(name=RESOURCEMANAGER, ports=(), defaults={"rest_port": 8088}, by_default=False),
    ),
    shared_process=False,
    engine=True,
)
