"""Reads the metrics of tasks and of the TaskManagers' JVMs. Missing metrics stay None."""

from __future__ import annotations

import math
import re
from contextlib import suppress
from dataclasses import replace
from functools import partial

from bdops.collect.parallel import read_all
from bdops.components.flink.client.rest import Rest
from bdops.components.flink.collect import parse
from bdops.components.flink.state import Job, Jvms, Span, Vertex
from bdops.errors import BdopsError

REQUEST_TIMEOUT_S = 2.0
"""The total time for these metrics, regardless of the number of jobs."""
BUSY, WATERMARK = "busyTimeMsPerSecond", "currentInputWatermark"
METASPACE_USED, METASPACE_MAX = "Status.JVM.Memory.Metaspace.Used", "Status.JVM.Memory.Metaspace.Max"
GC_TIME = "Status.JVM.GarbageCollector.All.TimeMsPerSecond"
NO_TIME_MS = 1 << 62
"""Long.MIN_VALUE stands for no watermark, and Long.MAX_VALUE for the end of the input."""
BUSY_SHARE = 0.5
"""Below this total busy share, none of a task's subtasks can be saturated."""
_EVENT_TIME = re.compile(r"EventTime|Window(Aggregate|Join|Rank)|Interval ?Join|TemporalJoin|CepOperator|Match\[")


def vertices(details: parse.Json) -> tuple[Vertex, ...] | None:
    """The running tasks of `/jobs/ID`."""
    with suppress(KeyError, TypeError, AttributeError):
        return tuple(_running(details).values())
    return None


def measured(rest: Rest, job: Job, details: parse.Json) -> Job:
    """Add detailed metrics for up to two tasks: the busiest, and the first that may wait for event time."""
    running = _running(details)
    worked = {entry["id"]: parse.spent_s(entry, "busy") or 0 for entry in details["vertices"] if entry["id"] in running}
    busy = [key for key, task in running.items() if worked[key] * task.parallelism > BUSY_SHARE * task.running_s]
    timed = [
        key for key, task in running.items() if _EVENT_TIME.search(task.name) or (task.feeds and _emits_nothing(task))
    ]
    for key in dict.fromkeys((*sorted(busy, key=worked.__getitem__)[-1:], *timed[:1])):
        spans = _spans(rest, f"/jobs/{job.id}/vertices/{key}/subtasks/metrics", BUSY, WATERMARK)
        running[key] = _with_spans(running[key], spans, details.get("now"), timed=key in timed)
    return replace(job, vertices=tuple(running.values()))


def _running(details: parse.Json) -> dict[str, Vertex]:
    plan = details.get("plan")
    nodes = plan.get("nodes") or () if isinstance(plan, dict) else ()
    feeding = {edge["id"] for node in nodes for edge in node.get("inputs") or ()}
    return {v["id"]: _vertex(v, feeds=v["id"] in feeding) for v in details["vertices"] if v["status"] == "RUNNING"}


def _emits_nothing(vertex: Vertex) -> bool:
    return bool(vertex.read) and vertex.written == 0


def _vertex(entry: parse.Json, *, feeds: bool) -> Vertex:
    return Vertex(
        name=parse.task_name(entry),
        parallelism=entry["parallelism"],
        running_s=max(0, entry["duration"]) / 1000,
        read=entry["metrics"].get("read-records"),
        written=entry["metrics"].get("write-records"),
        feeds=feeds,
    )


def _with_spans(vertex: Vertex, spans: dict[str, Span], now_ms: float | None, *, timed: bool) -> Vertex:
    if busy := spans.get(BUSY):
        vertex = replace(vertex, busy_percent=Span(least=busy.least / 10, most=busy.most / 10))
    if not timed or not now_ms or (mark := spans.get(WATERMARK)) is None:
        return vertex
    if mark.least <= -NO_TIME_MS:
        return replace(vertex, no_watermark=True)
    if mark.most >= NO_TIME_MS:
        return vertex
    return replace(vertex, watermark_age_s=Span(least=(now_ms - mark.most) / 1000, most=(now_ms - mark.least) / 1000))


def jvms(rest: Rest) -> Jvms | None:
    """Return None if Flink has not fetched the metrics yet. Garbage collection time is reported from 1.19."""
    ask = partial(_spans, rest, "/taskmanagers/metrics", METASPACE_USED, METASPACE_MAX, GC_TIME)
    spans: dict[str, Span] = read_all({"spans": ask}, timeout_s=REQUEST_TIMEOUT_S).values.get("spans", {})
    used, limit, gc = (spans.get(name) for name in (METASPACE_USED, METASPACE_MAX, GC_TIME))
    # Divide by the largest limit, which the fullest TaskManager may have.
    share = round(100 * used.most / limit.most, 1) if used and limit and limit.least > 0 else None
    return Jvms(metaspace_percent=share, gc_percent=gc.most / 10 if gc else None) if spans else None


def _spans(rest: Rest, page: str, *names: str) -> dict[str, Span]:
    """Return the minimum and maximum of each metric. A legacy source reports its busy time as NaN."""
    if rest.is_overloaded:
        return {}
    with suppress(BdopsError, KeyError, TypeError, ValueError):
        response = rest.get(f"{page}?get={','.join(names)}&agg=min,max")
        spans = {entry["id"]: Span(least=float(entry["min"]), most=float(entry["max"])) for entry in response}
        return {name: span for name, span in spans.items() if math.isfinite(span.least + span.most)}
    return {}
