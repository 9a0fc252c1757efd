"""The state of a Flink cluster: what its JobManagers told, and what the inventory expects.

A value that was not told is None: unknown, never zero. Times are ages in seconds by the JobManager's own clock, so that
a wrong clock of this machine changes nothing.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import ClassVar, Literal

from bdops.components.flink.settings import RESTART_WINDOW_S
from bdops.logs.rules import ServerLog
from bdops.snapshots.status import SnapshotStatus

FORBID = {"extra": "forbid"}
NO_LEADER = "no JobManager leads"
ENDING_STATES = ("CANCELLING", "FAILING")
ENDED = frozenset({"FINISHED", "CANCELED", "FAILED"})
"""The states from which a job does not come back. SUSPENDED is none: the next leader recovers it."""
DRILL_MARK = "bd0d0111"
"""With this the id of a drill's job begins. Its name is that of the real job, and it does not count as one."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ExpectedServer:
    """A server as the inventory has it. `name` is the instance's, `prod/flink/node1/jobmanager`."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    name: str
    host: str
    role: Literal["jobmanager", "taskmanager", "resourcemanager"]
    rack: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Setup:
    """What a JobManager's configuration says. It tells it only while some JobManager leads.

    ha: `zookeeper`, `kubernetes` or `none`. ha_place: where the JobManagers meet; all must have the same.
    restarts: whether a job that fails is started again, unless it says otherwise itself.
    takes_jars: whether jobs can be started by REST. elastic: it starts TaskManagers itself, or uses all that come.
    dedicated: it is no session, but there for one program (application mode, or the per-job mode of Flink 1).
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    ha: str = "none"
    ha_place: str | None = None
    ha_storage: str | None = None
    cluster_id: str | None = None
    rpc_address: str | None = None
    heartbeat_s: float = 10.0
    savepoint_dir: str | None = None
    restarts: bool = True
    takes_jars: bool = True
    elastic: bool = False
    dedicated: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class JobManager:
    """One JobManager, asked itself. `name` is the instance's; on YARN it is the application's name and id.

    answers: None where that cannot be told, as with a wrong password. error: why it does not, or why it tells nothing.
    port_shut: on YARN, why it was read through the proxy and not at its own port.
    cut_off: why it gave no answer of the leader, while another one did.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    name: str
    answers: bool | None = True
    error: str | None = None
    version: str | None = None
    setup: Setup | None = None
    port_shut: str | None = None
    cut_off: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class TaskManager:
    """A TaskManager that is registered. `instance` is None for one that the inventory does not have.

    silent_s: since its last heartbeat. jobs: for each slot in use the job's id; only gates and `status` ask for them.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    id: str
    host: str | None = None
    instance: str | None = None
    slots: int | None = None
    free_slots: int | None = None
    silent_s: float | None = None
    jobs: tuple[str, ...] | None = None

    @property
    def used_slots(self) -> int:
        return (self.slots or 0) - (self.free_slots or 0)


@dataclass(frozen=True, slots=True, kw_only=True)
class Checkpoint:
    """A checkpoint or savepoint. `age_s` is since it began; of one that was restored, since that.

    path: None where it cannot be restored from outside. final: the job stopped with it. error: why it failed.
    late: the first task that has not done its part; asked only of one that has expired or takes long.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    id: int = 0
    age_s: float
    took_s: float | None = None
    size_bytes: int | None = None
    path: str | None = None
    is_savepoint: bool = False
    final: bool = False
    error: str | None = None
    late: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Checkpoints:
    """A job's checkpoints. `interval_s` None: it writes none by itself. The others are the newest of each kind.

    running, saving: the checkpoint and the savepoint in hand. retained: whether the last one outlives a cancel.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    interval_s: float | None = None
    timeout_s: float = 600.0
    min_pause_s: float = 0.0
    completed: Checkpoint | None = None
    savepoint: Checkpoint | None = None
    failed: Checkpoint | None = None
    restored: Checkpoint | None = None
    running: Checkpoint | None = None
    saving: Checkpoint | None = None
    retained: bool | None = None
    count_begun: int | None = None
    count_failed: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Failure:
    """What made a job restart, or fail. Flink keeps the last 16.

    cause: the deepest one in the stack. outer: the messages around it, the outermost first; None where not kept.
    planned: a TaskManager was told to stop. taskmanager: the id of where it was.
    thrown_at: the first frame of the deepest cause that is not Java's own.
    calls: those of the stack that tell whose code threw it, and in which phase; None where not kept.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    age_s: float
    cause: str
    outer: tuple[str, ...] | None = None
    task: str | None = None
    taskmanager: str | None = None
    planned: bool = False
    thrown_at: str | None = None
    calls: tuple[str, ...] | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Pressure:
    """The task of a job that waits most for those behind it.

    percent: of the last minute. held_s: in all since it started. busiest: the task that works most of its time.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    percent: float = 0.0
    held_s: float = 0.0
    task: str | None = None
    busiest: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Span:
    """The least and the most among the subtasks of a task."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    least: float
    most: float


@dataclass(frozen=True, slots=True, kw_only=True)
class Vertex:
    """A task that runs, with all its subtasks.

    read, written: records from and to other tasks; Flink does not count what a source reads or a sink writes.
    feeds: another task reads from it. The rest is asked only of a task that stands out. no_watermark: a subtask has
    none. watermark_age_s: negative in the future.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    name: str
    parallelism: int = 1
    running_s: float = 0.0
    read: int | None = None
    written: int | None = None
    feeds: bool = False
    busy_percent: Span | None = None
    no_watermark: bool | None = None
    watermark_age_s: Span | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Jvms:
    """The worst among the TaskManagers. `gc_percent`: of the last minute."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    metaspace_percent: float | None = None
    gc_percent: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Job:
    """A job that runs, or has ended and is still remembered.

    age_s: since it was started, or recovered by a new leader. in_state_s: since its state last changed.
    tasks_waiting: for a slot. restarts: whether it is started again after a failure; only gates ask for that, and for
    its parallelism. vertices: from the sources on; read with the pressure.
    says_streaming: older versions tell no job's kind, and `batch` is a guess there.
    jobmanager: on YARN, whose job it is. unread: why some of the rest is not told.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    id: str
    name: str
    state: str = "RUNNING"
    batch: bool = False
    says_streaming: bool = False
    age_s: float = 0.0
    in_state_s: float = 0.0
    tasks: int = 0
    tasks_running: int = 0
    tasks_finished: int = 0
    tasks_waiting: int = 0
    tasks_deploying: int = 0
    tasks_initializing: int = 0
    tasks_created: int = 0
    checkpoints: Checkpoints | None = None
    failures: tuple[Failure, ...] | None = None
    pressure: Pressure | None = None
    vertices: tuple[Vertex, ...] | None = None
    restarts: bool | None = None
    parallelism: int | None = None
    jobmanager: str | None = None
    unread: str | None = None

    @property
    def ended(self) -> bool:
        return self.state in ENDED

    @property
    def is_drill(self) -> bool:
        return self.id.startswith(DRILL_MARK)

    @property
    def all_tasks_running(self) -> bool:
        """Whether all of its tasks run or have finished. Flink calls a job RUNNING that has no slot at all."""
        return self.state == "RUNNING" and self.tasks_running + self.tasks_finished >= self.tasks > 0


@dataclass(frozen=True, slots=True, kw_only=True)
class FlinkState:
    """A cluster at one moment. `unread` says why a reading is None, and under `jobs/NAME` whose jobs are missing.

    declared: the names of the jobs that must run. leader: the instance; ZooKeeper tells it, Flink does not.
    stuck_results: the ids of jobs whose result ends each new leader (Flink 2.3). savepoints: by declared job.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    component: Literal["flink"] = "flink"
    version: Literal[1] = 1
    cluster: str
    taken_at: datetime
    expected: tuple[ExpectedServer, ...] = ()
    declared: tuple[str, ...] = ()
    shared_dirs: tuple[str, ...] = ()
    restart_window_s: float = RESTART_WINDOW_S
    jobmanagers: tuple[JobManager, ...] | None = None
    leader: str | None = None
    taskmanagers: tuple[TaskManager, ...] | None = None
    jvms: Jvms | None = None
    jobs: tuple[Job, ...] | None = None
    stuck_results: tuple[str, ...] | None = None
    savepoints: Mapping[str, SnapshotStatus] | None = None
    logs: tuple[ServerLog, ...] | None = None
    unread: Mapping[str, str] = field(default_factory=dict)

    @property
    def on_yarn(self) -> bool:
        return {server.role for server in self.expected} == {"resourcemanager"}

    @property
    def kept_back(self) -> tuple[str, ...]:
        """What does not apply: on YARN TaskManagers come and go with the jobs."""
        return ("taskmanagers",) if self.on_yarn else ()
