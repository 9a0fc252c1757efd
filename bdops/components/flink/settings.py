"""What the inventory may say of Flink. The defaults are those of Flink's own config.yaml."""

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
    """Its jar, on the machine that bdops runs on; null: `job start` and `job upgrade` need `--jar`."""
    entry_class: str | None = None
    """The class with `main`; null: the one that the jar's manifest names."""
    args: tuple[str, ...] = ()
    """The arguments of `main`. They are read when the job is submitted, and no plan or journal has them."""
    parallelism: int | None = None
    """null: the parallelism that the job last ran with, or for its first start the cluster's default."""
    drill_args: tuple[str, ...] | None = None
    """The arguments of a drill, instead of `args`. With them the job must write nowhere that matters, and commit no
    offsets; null: no drill of this job is possible."""
    application: str | None = None
    """On YARN: the session that it is started in, as a pattern of its name or id; null: the only one there is."""


@dataclass(frozen=True, slots=True, kw_only=True)
class FlinkRestartRules(RestartRules):
    """How patient a job is, and what it asks of Flink's jobs before a server stops."""

    gate_timeout_s: float = 180.0
    """How long a gate that says `wait` is asked again before it counts as a refusal."""
    savepoint_timeout_s: float = 1800.0
    """For a savepoint to be written, and for a job to restore its state and write a checkpoint."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Settings:
    """One JobManager or TaskManager, or a ResourceManager of the YARN on which Flink runs."""

    __pydantic_config__: ClassVar[dict[str, str]] = {"extra": "forbid"}

    rest_port: int = 8081
    """A JobManager's `rest.port`. Of the role `resourcemanager` it is the port of YARN's web pages, by default 8088."""
    tls: Tls | None = None
    """TLS of that port (`security.ssl.rest.enabled`); null: it has none."""
    user: str | None = None
    """The user, where a proxy in front of that port asks for a name and a password."""
    password: SecretRef | None = None
    """That user's password."""
    kerberos: Kerberos | None = None
    """Who bdops is where that port asks for Kerberos (SPNEGO); null: whoever ran `kinit`."""
    server_name: str | None = None
    """The host's name as Flink and Kerberos know it, where that is not its name or address in the inventory."""
    applications: str = "*"
    """On YARN: which Flink applications belong to this cluster, as a pattern of their names."""
    yarn_user: str = "yarn"
    """On YARN without Kerberos: who asks. With ACLs only who may view an application is told its port."""
    jobs: Mapping[str, JobSettings] = field(default_factory=dict)
    """The jobs that must run, by the names that Flink shows."""
    restart_window_s: float = RESTART_WINDOW_S
    """How far back FLINK_JOB_RESTARTING counts the restarts of a job."""
    savepoint_dir: str | None = None
    """Where Flink writes savepoints: `hdfs:///flink/savepoints`; null: the cluster's own default."""
    shared_dirs: tuple[str, ...] = ()
    """Folders that are the same on all hosts, such as NFS mounts. Checkpoints in any other `file:` folder may be on
    one host's own disk, so no server of their job is stopped. Nor is a job stopped with a savepoint there."""
    snapshot_dir: str | None = None
    """The folder, on the machine that bdops runs on, with the list of the savepoints: Flink keeps none. All who run
    bdops need the same one. null: one below bdops' own state folder, and the age of savepoints is not checked."""
    snapshot_max_age_h: float = 26.0
    """How old the newest savepoint of each job in `jobs` may be, where there is a `snapshot_dir`; critical at twice
    the age."""
    backup_proved_max_age_d: float | None = None
    """How old the last drill of each job in `jobs` may be; null: none is asked for."""
    data_dirs: tuple[str, ...] = ()
    """`io.tmp.dirs` and the folders of RocksDB on the host: whose disks are checked."""
    LOGS: ClassVar = LogFiles(
        places=("/var/log/flink", "/opt/flink/log"),
        names={JOBMANAGER: "standalone(session|job)|jobmanager", TASKMANAGER: "taskexecutor|taskmanager"},
    )
    log_dir: str | None = None
    """The folder on the host with the server's own log files: its disk is checked, and `bdops host look` brings
    their ends."""
    restart: FlinkRestartRules = FlinkRestartRules()
    """How patient a restart is, and what it asks for."""


SETTINGS = ComponentSettings(
    type=Settings,
    roles=(
        Role(name=JOBMANAGER, ports=("rest_port",), other_names=("master",)),
        Role(name=TASKMANAGER, ports=(), other_names=("taskexecutor", "worker")),
        # YARN's own server: its port is not Flink's.
        Role(name=RESOURCEMANAGER, ports=(), defaults={"rest_port": 8088}, by_default=False),
    ),
    shared_process=False,
    engine=True,
)
