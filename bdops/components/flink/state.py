"""The state of a Flink cluster: what its JobManagers report, and what the inventory expects.

None means unknown. Times are ages in seconds by the JobManager's clock, so this machine's clock does not matter.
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
"""Terminal states. SUSPENDED is not one, because the next leader recovers the job."""
DRILL_MARK = "bd0d0111"
"""The ID prefix of a restore test's job. It has the real job's name, but does not count as a run of it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ExpectedServer:
    """A server of the inventory. `name` is the instance name, such as `prod/flink/node1/jobmanager`."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    name: str
    host: str
    role: Literal["jobmanager", "taskmanager", "resourcemanager"]
    rack: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Setup:
    """A JobManager's configuration, which it reports only while the cluster has a leader.

    ha: `zookeeper`, `kubernetes` or `none`.
    ha_place: where the JobManagers coordinate. All must have the same value.
    restarts: whether a failed job is restarted by default.
    takes_jars: whether jobs can be submitted through REST.
    elastic: the cluster starts its own TaskManagers, or scales to all that register.
    dedicated: the cluster runs one program (application mode, or Flink 1's per-job mode).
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
    """One JobManager's own response. `name` is the instance name, or on YARN the application's name and ID.

    answers: None if that is unknown, for example with a wrong password.
    error: why it does not respond, or reports nothing.
    port_shut: on YARN, why it was read through the proxy instead of its own port.
    cut_off: why it could not forward a request to the leader, while another JobManager could.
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
    """A registered TaskManager. `instance` is None if it is not in the inventory.

    silent_s: the time since its last heartbeat.
    jobs: the job ID of each slot in use. It is read only for safety checks and `status`.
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
    """A checkpoint or savepoint. `age_s` counts from its start, or from its restore.

    path: None if it is not externally addressable.
    final: the job stopped with it.
    late: the first task that has not acknowledged it. It is read only for an expired or slow checkpoint.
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
    """A job's checkpoint settings, and its newest checkpoint of each kind.

    interval_s: None if periodic checkpoints are off.
    running, saving: the checkpoint and the savepoint in progress.
    retained: whether the last checkpoint survives a cancel.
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
    """The exception that made a job restart or fail. Flink keeps the last 16.

    cause: the root cause.
    outer: the messages that wrap it, outermost first.
    planned: a TaskManager was shut down on purpose.
    taskmanager: the ID of the TaskManager where it happened.
    thrown_at: the root cause's first frame outside the JDK.
    calls: the frames that show whose code threw it, and in which phase.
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
    """The task of a job with the most backpressure.

    percent: of the last minute.
    held_s: the total time under backpressure since the task started.
    busiest: the task with the highest busy time.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    percent: float = 0.0
    held_s: float = 0.0
    task: str | None = None
    busiest: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Span:
    """The minimum and maximum among a task's subtasks."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    least: float
    most: float


@dataclass(frozen=True, slots=True, kw_only=True)
class Vertex:
    """A running task with all its subtasks. The metrics after `feeds` are read only for a task that stands out.

    read, written: records from and to other tasks. Flink does not count a source's input or a sink's output.
    feeds: another task reads from it.
    no_watermark: at least one subtask has no watermark.
    watermark_age_s: negative for a watermark in the future.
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
    """The highest values among the TaskManagers. `gc_percent` covers the last minute."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    metaspace_percent: float | None = None
    gc_percent: float | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Job:
    """A running job, or an ended one that Flink still remembers.

    age_s: the time since it was started, or recovered by a new leader.
    in_state_s: the time since its last state change.
    tasks_waiting: tasks that wait for a slot.
    restarts, parallelism: read only for safety checks.
    vertices: ordered from the sources, and read together with `pressure`.
    says_streaming: Flink reported the job type. Older versions do not, and `batch` is a guess there.
    jobmanager: on YARN, the job's application.
    unread: why some fields are unknown.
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
        """Whether all tasks run or have finished. Flink reports RUNNING even for a job without any slot."""
        return self.state == "RUNNING" and self.tasks_running + self.tasks_finished >= self.tasks > 0


@dataclass(frozen=True, slots=True, kw_only=True)
class FlinkState:
    """A cluster at one moment.

    declared: the names of the jobs that must run.
    leader: the leading instance, according to ZooKeeper.
    stuck_results: the IDs of jobs whose result crashes each new leader (Flink 2.3).
    savepoints: the savepoint status of each declared job.
    unread: why a field is None. `jobs/NAME` holds the error of one YARN application.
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
        """Return the fields that do not apply. On YARN, TaskManagers come and go with the jobs."""
        return ("taskmanagers",) if self.on_yarn else ()
