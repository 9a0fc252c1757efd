"""Parses the responses of Flink's REST API, versions 1.13 to 2.3.

A field that an older version lacks becomes None. `now_ms` is the JobManager's clock.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import partial
from itertools import pairwise
from typing import Any

from bdops.components.flink.state import Checkpoint, Checkpoints, Failure, Job, Setup, TaskManager
from bdops.core.redaction import redact
from bdops.logs.stack_traces import parse_trace, trace_frames

Json = Mapping[str, Any]
CALLS_KEPT = 25
"""Frames kept at each end of a stack. The inner ones show whose code threw, and the outer ones in which phase."""
SHOWN_CHARS, END_CHARS = 500, 200
"""A long message keeps its end, because a path or a record may precede the reason."""
MAX_OUTER_MESSAGES = 6
NEVER_MS = 1 << 62
"""Flink reports Long.MAX_VALUE as the interval if periodic checkpoints are off."""
NO_RESTARTS = ("none", "off", "disable")
SHUTTING_DOWN = "The TaskExecutor is shutting down"
_CAUSE = re.compile(r"^Caused by: ", re.MULTILINE)
_STACK = re.compile(r"^[ \t]+(?:at |\.{3} \d+ |Suppressed: )", re.MULTILINE)
_FRAME = re.compile(r"^[ \t]+at (?:\S*/)?((?!(?:javax?|jdk|sun|com\.sun|scala)\.)[\w.$<>]+\([^)\n]*\))", re.MULTILINE)
_ONLY_THROWS = re.compile(r"\.(?:Preconditions|ExceptionUtils|Validate)\.")
_GENERIC_WRAPPER = re.compile(
    "Recovery is suppressed by|Could not forward element to next operator|Caught unexpected exception"
    "|Exception while creating StreamOperatorStateContext|One or more fetchers have encountered exception"
)
"""Messages that Flink wraps around any error."""
_PACKAGE = re.compile(r"\b(?:[a-z]\w*\.){1,20}(?=[A-Z][\w$]*(?:Exception|Error|Throwable)\b)")
_UNITS_S = {"": 0.001, "ms": 0.001, "milli": 0.001, "s": 1, "sec": 1, "second": 1, "m": 60, "min": 60, "minute": 60}


def root_cause(stack: str) -> str:
    """Return the root cause in a Java stack trace, such as `IOException: disk full`, or else its first line."""
    return shorten(_messages(stack)[-1] or "no reason given")


def _messages(stack: str) -> list[str]:
    """Return the messages, outermost first, each joined into one line. YARN and SQL put the reason in a later line."""
    return [" ".join(_STACK.split(part, maxsplit=1)[0].split()) for part in _CAUSE.split(stack)]


def thrown_at(stack: str) -> str | None:
    """Return the frame that threw the root cause, such as `com.shop.Parse.map(Parse.java:42)`, if there is one."""
    frames = _FRAME.findall(_CAUSE.split(stack)[-1].partition("Suppressed: ")[0])
    return next((frame for frame in frames if not _ONLY_THROWS.search(frame)), None)


def outer_messages(stack: str) -> tuple[str, ...]:
    """Return the messages that wrap the root cause, outermost first, without those that repeat the next one."""
    lines = _messages(stack)
    own = (line for line, inner in pairwise(lines) if not line.strip().endswith(inner.strip()) and ": " in line)
    return tuple(dict.fromkeys(shorten(line) for line in own if not _GENERIC_WRAPPER.search(line)))[:MAX_OUTER_MESSAGES]


def shorten(line: str) -> str:
    """Remove package names and secrets, and the middle of a long line."""
    text = _PACKAGE.sub("", redact(line)).strip()
    return text if len(text) <= SHOWN_CHARS else f"{text[: SHOWN_CHARS - END_CHARS]}...{text[-END_CHARS:]}"


def _first_value(values: Mapping[str, str], *keys: str) -> str | None:
    return next((values[key] for key in keys if values.get(key)), None)


def _zookeeper_place(values: Mapping[str, str], cluster_id: str) -> str:
    servers = sorted(server.strip() for server in values.get("high-availability.zookeeper.quorum", "").split(","))
    # The list may end in a chroot, as in `zk1:2181,zk2:2181/apps`.
    chroot = next((server.partition("/")[2] for server in servers if "/" in server), "")
    parts = (chroot, values.get("high-availability.zookeeper.path.root") or "flink", cluster_id)
    ensemble = ",".join(server.partition("/")[0] for server in servers)
    return "/".join((ensemble, *(part.strip("/") for part in parts if part)))


def setup(entries: Sequence[Json], features: Json) -> Setup:
    """Parse `/jobmanager/config` and the `features` of `/config`. Current keys take precedence over deprecated ones."""
    values = {entry["key"]: str(entry["value"]) for entry in entries}
    value = partial(_first_value, values)
    named = (value("high-availability.type", "high-availability", "recovery.mode") or "none").lower()
    ha = next((kind for kind in ("zookeeper", "kubernetes") if kind in named), named)
    cluster_id = (
        value("high-availability.cluster-id", "high-availability.zookeeper.path.namespace") or "default"
    ).strip("/")
    place = value("kubernetes.cluster-id") if ha == "kubernetes" else None
    if ha == "zookeeper":
        place = _zookeeper_place(values, cluster_id)
    host, port = value("jobmanager.rpc.address"), value("jobmanager.rpc.port") or "6123"
    return Setup(
        ha=ha,
        ha_place=place,
        ha_storage=value("high-availability.storageDir"),
        cluster_id=cluster_id,
        rpc_address=host and f"{host}:{port}",
        heartbeat_s=_seconds(value("heartbeat.interval")) or 10.0,
        savepoint_dir=value("execution.checkpointing.savepoint-dir", "state.savepoints.dir"),
        restarts=(value("restart-strategy.type", "restart-strategy") or "").lower() not in NO_RESTARTS,
        takes_jars=bool(features.get("web-submit", True)),
        elastic=(value("scheduler-mode") or "").lower() == "reactive"
        or (value("execution.target") or "").startswith(("yarn", "kubernetes")),
        dedicated=(value("execution.target") or "").endswith(("embedded", "-application", "-per-job")),
    )


def _seconds(text: str | None) -> float | None:
    """Parse a duration in Flink's configuration, such as `2 s` or `10000`."""
    match = re.fullmatch(r"(\d+)\s*([a-z]*)", (text or "").strip().lower())
    unit = match and (_UNITS_S.get(match[2]) or _UNITS_S.get(match[2].removesuffix("s")))
    return int(match[1]) * unit if match and unit else None


def clock_ms(overview: Sequence[Json]) -> float | None:
    """Derive the JobManager's clock from the live jobs in `/jobs/overview`, if there are any."""
    return max((j["start-time"] + j["duration"] for j in overview if j["end-time"] < 0 < j["start-time"]), default=None)


def _age_s(at_ms: float, now_ms: float) -> float:
    return round(max(0.0, now_ms - at_ms) / 1000, 3)


def job(entry: Json, now_ms: float) -> Job:
    """Parse an entry of `/jobs/overview`."""
    tasks = entry.get("tasks", {})
    return Job(
        id=entry["jid"],
        name=entry["name"],
        state=entry["state"],
        batch=entry.get("jobType") == "BATCH",
        says_streaming=entry.get("jobType") == "STREAMING",
        age_s=_age_s(entry["start-time"], now_ms),
        in_state_s=_age_s(entry.get("last-modification", entry["start-time"]), now_ms),
        tasks=tasks.get("total", 0),
        tasks_running=tasks.get("running", 0),
        tasks_finished=tasks.get("finished", 0),
        tasks_waiting=tasks.get("scheduled", 0),
        tasks_deploying=tasks.get("deploying", 0),
        tasks_initializing=tasks.get("initializing", 0),
        tasks_created=tasks.get("created", 0),
    )


def looks_like_batch(job: Job) -> bool:
    """Guess the job type for older versions. A batch job has no checkpoints, and some tasks wait for others."""
    unsaved = not job.says_streaming and job.checkpoints is not None and job.checkpoints.interval_s is None
    return unsaved and job.state == "RUNNING" and job.tasks_created > 0 < job.tasks_running + job.tasks_finished


def taskmanagers(entries: Sequence[Json], now_ms: float | None) -> tuple[TaskManager, ...]:
    """Parse `/taskmanagers`. `timeSinceLastHeartbeat` is a timestamp. Without a clock, the newest one counts as now."""
    beats = {entry["id"]: at for entry in entries if (at := entry.get("timeSinceLastHeartbeat", 0)) > 10**12}
    now_ms = now_ms or max(beats.values(), default=0)
    return tuple(
        TaskManager(
            id=entry["id"],
            host=match[1].strip("[]") if (match := re.search(r"@(.+):\d+/", entry.get("path", ""))) else None,
            slots=entry.get("slotsNumber"),
            free_slots=entry.get("freeSlots"),
            silent_s=_age_s(beats[entry["id"]], now_ms) if entry["id"] in beats else None,
        )
        for entry in entries
    )


def checkpoints(config: Json, statistics: Json, now_ms: float) -> Checkpoints:
    """Of `/jobs/ID/checkpoints/config` and `/jobs/ID/checkpoints`."""
    latest = {kind: _checkpoint(entry, now_ms) for kind, entry in statistics["latest"].items() if entry}
    in_hand = [
        _checkpoint(entry, now_ms) for entry in statistics.get("history", ()) if entry["status"] == "IN_PROGRESS"
    ]
    oldest = {entry.is_savepoint: entry for entry in in_hand}
    kept, counts = config.get("externalization") or {}, statistics.get("counts") or {}
    return Checkpoints(
        interval_s=config["interval"] / 1000 if 0 < config["interval"] < NEVER_MS else None,
        timeout_s=config["timeout"] / 1000,
        min_pause_s=config.get("min_pause", 0) / 1000,
        completed=latest.get("completed"),
        savepoint=latest.get("savepoint"),
        failed=latest.get("failed"),
        restored=latest.get("restored"),
        running=oldest.get(False),
        saving=oldest.get(True),
        retained=kept["enabled"] and not kept.get("delete_on_cancellation") if "enabled" in kept else None,
        count_begun=counts.get("total"),
        count_failed=counts.get("failed"),
    )


def _checkpoint(entry: Json, now_ms: float) -> Checkpoint:
    path = entry.get("external_path")
    usable = path and not path.startswith("<") and not entry.get("discarded")  # <checkpoint-not-externally-addressable>
    return Checkpoint(
        id=entry["id"],
        age_s=_age_s(entry.get("restore_timestamp") or entry["trigger_timestamp"], now_ms),
        took_s=entry["end_to_end_duration"] / 1000 if "end_to_end_duration" in entry else None,
        size_bytes=entry.get("state_size"),
        path=path if usable else None,
        is_savepoint=entry["is_savepoint"],
        final=entry.get("checkpoint_type") == "SYNC_SAVEPOINT",
        error=entry.get("failure_message"),
    )


def task_name(vertex: Json) -> str:
    """Return the name of a task in `/jobs/ID`. In an SQL job, it may quote a table's options."""
    return redact(vertex["name"])


def late_task(checkpoint: Json, details: Json) -> str | None:
    """Find the first late task in `/jobs/ID/checkpoints/details/N`. Downstream tasks only wait for it."""
    for vertex in details["vertices"]:
        progress = checkpoint["tasks"].get(vertex["id"])
        if progress and (late := progress["num_subtasks"] - progress["num_acknowledged_subtasks"]) > 0:
            return f"{late} of {progress['num_subtasks']} subtasks of {task_name(vertex)}"
    return None


def failures(response: Json, now_ms: float) -> tuple[Failure, ...]:
    """Parse `/jobs/ID/exceptions`, newest first. Before 1.13, it has only the last exception."""
    last = (
        [{"timestamp": response["timestamp"], "stacktrace": response["root-exception"]}]
        if response.get("root-exception")
        else []
    )
    return tuple(
        Failure(
            age_s=_age_s(item["timestamp"], now_ms),
            cause=root_cause(item["stacktrace"]),
            outer=outer_messages(item["stacktrace"]),
            task=re.sub(r" - execution #\d+$", "", item.get("taskName") or "") or None,
            taskmanager=item.get("taskManagerId"),
            planned=SHUTTING_DOWN in item["stacktrace"],
            thrown_at=thrown_at(item["stacktrace"]),
            calls=_calls(item["stacktrace"]),
        )
        for item in response.get("exceptionHistory", {}).get("entries", last)
    )


def _calls(stack: str) -> tuple[str, ...]:
    all_calls = [
        call
        for call in dict.fromkeys(trace_frames(parse_trace(stack.splitlines())))
        if not call.startswith(("java.", "jdk."))
    ]
    return tuple(dict.fromkeys((*all_calls[:CALLS_KEPT], *all_calls[-CALLS_KEPT:])))


def spent_s(vertex: Json, on: str) -> float | None:
    """Return a task's average `backpressured` or `busy` time per subtask, or None before 1.16."""
    time_ms = vertex["metrics"].get(f"accumulated-{on}-time")
    return time_ms / 1000 / max(1, vertex["parallelism"]) if isinstance(time_ms, int | float) and time_ms >= 0 else None


def has_metrics(details: Json) -> bool:
    """Whether the JobManager has the metrics of a job's tasks. It starts to fetch them on the first request."""
    return all(v["metrics"].get("write-records-complete") for v in details["vertices"] if v["status"] == "RUNNING")


def pressure_percent(response: Json) -> float | None:
    """Return the highest subtask value in `/jobs/ID/vertices/ID/backpressure`."""
    return max((round(100 * subtask["ratio"], 1) for subtask in response.get("subtasks") or ()), default=None)


def with_config(job: Job, response: Json, *, restarts_by_default: bool) -> Job:
    """Add the settings from `/jobs/ID/config` to a job."""
    config = response.get("execution-config", {})
    strategy = config.get("restart-strategy") or "Cluster level"
    restarts = restarts_by_default if strategy.startswith("Cluster level") else "deactivated" not in strategy
    return replace(job, restarts=restarts, parallelism=job_parallelism(response))


def job_parallelism(config: Json) -> int | None:
    """Return the default parallelism in `/jobs/ID/config`."""
    return max(0, config.get("execution-config", {}).get("job-parallelism", 0)) or None


def stuck_results(response: Json) -> tuple[str, ...]:
    """Find jobs in `/applications/overview` that failed before they ran, unnoticed by their application."""
    return tuple(
        application["id"]
        for application in response["applications"]
        if application["status"] == "RUNNING"
        and application["name"].startswith("SingleJobApplication")
        and application["jobs"] == {"FAILED": 1}
    )
