"""Finds where a statement spent its time, from what Hive printed while it ran.

It parses the progress output of Tez (lines or a terminal table), MapReduce and Spark, and the summary's times.
"""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from itertools import pairwise

from bdops.core.units import format_duration, plural
from bdops.logs.rules import LogRule, Match

LONG_S, LARGE_SHARE = 60, 0.25
"""A wait is reported if it lasts this long and takes this share of the time that the progress output covers."""
STILL_S = 300
"""The threshold for states that a healthy job also has for a minute or two, such as staying at one percentage."""
PRINTED_EVERY_S = 3
"""Tez repeats its progress line after this long without a change (RenderStrategy.PRINT_INTERVAL)."""
FEW_TASKS, MANY_TASKS = 4, 5000

_TIME = re.compile(r"(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d:\d\d)")
_THREAD = re.compile(r"\bThread-\d+")
_BEGINS = re.compile(r"(?:Compiling|Executing) command|Query ID = ")
_ENDS = re.compile(r"(?:^|Completed executing command.{0,200})Time taken: (\d+)")
_NO_NUMBER = re.compile(r"\d[\d,]{30}")
_NAME = r"(?:Map|Reducer) \d+"
_IN_LINE = re.compile(rf"({_NAME}|Stage-\d+_\d+): (?:-/-|(\d+)(?:\((?:\+(\d+))?,?(?:-(\d+))?\))?/(\d+))")
_IN_TABLE = re.compile(rf"({_NAME})[ .]++(?:container|llap)? *[A-Z]+ +(-?\d+) +(\d+) +(\d+) +-?\d+ +(\d+) +\d+\s*$")
_ELAPSED = re.compile(r"ELAPSED TIME: (\d+)")
_STAGE = re.compile(r"(Stage-\d+) map = (\d+)%, +reduce = (\d+)%")
_TASKS = re.compile(r"(Stage-\d+): number of mappers: (\d+); number of reducers: (\d+)")
_VERTEX_TIMES = re.compile(rf"({_NAME}) ([ \d,]++)\.\d\d +(\d[\d,]*) +(\d[\d,]*) +(\d[\d,]*) +(\d[\d,]*)\s*$")

NO_ROOM = (
    "YARN gives it few or no containers. `bdops yarn apps` and `bdops yarn queues` show the limit and who "
    "uses the capacity. Idle sessions keep their containers. A container that is larger than any node's free "
    "memory waits too"
)
SPLITS = (
    "Tez lists the files and reads their footers. `bdops hive tables --problems` shows small files and many "
    "partitions. For ORC, `SET hive.exec.orc.split.strategy=BI` skips the footers. Otherwise check the "
    "NameNode or object store, and the heap of the Tez application master"
)
SKEW = (
    "Usually one key of a join, GROUP BY, window or dynamic partition has most rows, such as NULL or ''. "
    "Count the rows per key on both sides, or run `bdops hive advise --prove`. Handle that key separately, "
    "because more reducers do not help. If it is always the same host, check that host"
)
LAST_MAPPERS = (
    "Compare their input with that of the other tasks. A gzip file cannot be split, and a map join or LATERAL "
    "VIEW can multiply one task's rows. `jstack` of the task shows a slow function or a full heap. If it is "
    "always the same host, check that host. If some rows are expensive, first spread them with DISTRIBUTE BY "
    "an id in a subquery. `bdops hive advise` says where that can lose rows"
)
FEW_MAPPERS = (
    "Hive sizes these tasks by file size, not by work. Lower {setting}. That does not split a gzip file or "
    "a single ORC stripe, so rewrite those as several files. `bdops hive advise` shows a join without a key"
)
FEW_REDUCERS = (
    "ORDER BY, count(DISTINCT), a window over all rows and a join without a key use one reducer, and each "
    "bucket uses one. `bdops hive advise` shows these. Otherwise Hive has underestimated the size. Run "
    "ANALYZE, lower `hive.exec.reducers.bytes.per.reducer`, and check that `mapreduce.job.reduces` is -1"
)
TOO_MANY = (
    "`bdops hive advise` shows whether the files are small or too many partitions are read. For fewer tasks "
    "raise `tez.grouping.min-size`, or in MapReduce use CombineHiveInputFormat and a larger "
    "`mapred.max.split.size`"
)
RETRIES = "Pass the output of `yarn logs -applicationId ID` to `bdops hive log`. The first failed attempt has the cause"
COPYING = (
    "The reducers do not run, or cannot fetch. Check the queue's capacity with `bdops yarn queues`, then a "
    "reducer's log, which names the host or shuffle port that it cannot reach"
)
EARLY_REDUCERS = (
    "If mappers are pending, reducers may hold their containers: `SET mapreduce.job.reduce.slowstart.completedmaps=1`"
)
OUTSIDE = (
    "After `Loading data`, Hive moves files and reads each for statistics. Write fewer files, or `SET "
    "hive.stats.autogather=false` and ANALYZE later. On an object store, or from a staging directory on "
    "another file system, a move is a copy. Before its first job, a statement waits for locks, YARN and the "
    "file listing"
)
_MAP_SPLIT = "`mapreduce.input.fileinputformat.split.maxsize`"
_PHASES = (
    (
        r"End of local task; Time Taken: (?P<s>\d+)",
        "loading the small side of a map join took {}",
        (
            "One process reads and unpacks all of it. If it is large or in many files, reduce or merge it "
            "first, or `SET hive.auto.convert.join=false` for this statement"
        ),
    ),
    (
        r"(?:Completed compiling command.{0,200}Time taken: |Compile Query +)(?P<s>\d+)",
        "compiling took {}",
        (
            "Usually Hive loads very many partitions or their statistics, which `bdops hive advise` counts. "
            "Otherwise the statement is huge (long IN lists, nested views), or the metastore is slow: `bdops "
            "hive check`"
        ),
    ),
    (
        r"(?:Prepare Plan|Get Query Coordinator \(AM\)|Submit Plan|Start DAG) +(?P<s>\d+)",
        "it waited {} between its plan and its first task",
        (
            "It waited for a lock (`bdops hive check`), a free Tez session "
            "(`hive.server2.tez.sessions.per.default.queue`), or YARN capacity (`bdops yarn apps --waiting`)"
        ),
    ),
    (
        r"Time taken (?:to|for) load dynamic partitions ?: (?:(?P<s>\d+)[.\d]* seconds|(?P<ms>\d+))",
        "moving the result into its partitions took {}",
        (
            "The tasks had ended. Write fewer partitions at once, and fewer files by DISTRIBUTE BY on their keys. "
            "`bdops hive advise` says where that can lose rows. "
            "`hive.load.dynamic.partitions.thread` and `hive.mv.files.thread` move more at a time. On an object store, "
            "or from a staging folder on another file system, each move is a copy"
        ),
    ),
)


@dataclass(frozen=True, slots=True)
class Vertex:
    """The tasks of one Tez or Spark vertex. `total` is -1 until they are counted."""

    name: str
    total: int
    done: int
    running: int
    failed: int

    @property
    def reads(self) -> bool:
        return self.name.startswith(("Map", "Stage-0_"))


@dataclass(frozen=True, slots=True)
class Wait:
    """What delays a statement, and what to do. It is reported once it has lasted `least_s`."""

    what: str
    advice: str
    least_s: int = LONG_S


@dataclass(frozen=True, slots=True)
class Moment:
    """One progress report. `at_s` is None if its line has no time. `job` distinguishes concurrent jobs."""

    at_s: float | None
    wait: Wait | None
    line: str
    job: str = ""
    is_done: bool = False


def slow_steps(lines: Sequence[str]) -> list[Match]:
    """Return each kind of step that took a minute or more, with its count and newest line."""
    lines = [line for line in lines if not _NO_NUMBER.search(line)]
    slow = [*_phases(lines), *_vertices(lines), *(vertex for run in _runs(lines) for vertex in _run_waits(run))]
    slow = slow or list(_longest_vertex(lines))
    by_advice: dict[str, list[tuple[Wait, str]]] = defaultdict(list)
    for wait, line in slow:
        by_advice[wait.advice].append((wait, line.strip()))
    return [
        Match(LogRule(id="hive.slow_step", meaning=some[-1][0].what, advice=a), len(some), some[-1][1])
        for a, some in by_advice.items()
    ]


def _phases(lines: Sequence[str]) -> Iterator[tuple[Wait, str]]:
    for pattern, what, advice in _PHASES:
        for match in filter(None, map(re.compile(pattern).search, lines)):
            if (seconds := int(match["s"] or int(match["ms"]) / 1000)) >= LONG_S:
                yield Wait(what.format(format_duration(seconds)), advice), match.string


def _vertices(lines: Sequence[str]) -> Iterator[tuple[Wait, str]]:
    for match in filter(None, map(_VERTEX_TIMES.search, lines)):
        cpu_ms, gc_ms, rows_in, rows_out = (int(number.replace(",", "")) for number in match.groups()[2:])
        if gc_ms >= max(LONG_S * 1000, LARGE_SHARE * cpu_ms):
            what = f"the tasks of {match[1]} collected garbage for {format_duration(gc_ms / 1000)}"
            advice = (
                "Raise `hive.tez.container.size`, or broadcast less: `hive.auto.convert.join.noconditionaltask.size`"
            )
            yield Wait(what, advice), match.string
        if cpu_ms >= LONG_S * 1000 and rows_out >= 10 * rows_in > 0:
            advice = (
                "A join whose key repeats on both sides, a LATERAL VIEW or grouping sets do that: `bdops hive advise`"
            )
            yield Wait(f"{match[1]} made {rows_out:,} rows of {rows_in:,}", advice), match.string


def _longest_vertex(lines: Sequence[str]) -> Iterator[tuple[Wait, str]]:
    """A run's summary has no task counts, so it cannot distinguish too few tasks from one straggler."""
    rows = filter(None, map(_VERTEX_TIMES.search, lines))
    # Before Hive 2.1 the time is in seconds, and follows the counts of tasks and attempts.
    per_s = 1 if any("DURATION_SECONDS" in line for line in lines) else 1000
    timed = [
        (int(reported[-1]) / per_s, row) for row in rows if (reported := re.findall(r"\d+", row[2].replace(",", "")))
    ]
    seconds, row = max(timed, key=lambda pair: pair[0], default=(0, None))
    if row and seconds >= LONG_S:
        few = FEW_MAPPERS.format(setting="`tez.grouping.max-size`") if row[1].startswith("Map") else FEW_REDUCERS
        advice = f"If all its tasks were slow: {few}.\nThe progress output shows whether it was only one"
        yield Wait(f"{row[1]} took longest: {format_duration(seconds)}", advice), row.string


def _runs(lines: Sequence[str]) -> Iterator[list[str]]:
    """Yield the lines of each statement. A server's log interleaves statements, which differ by thread."""
    by_thread: dict[str, list[str]] = defaultdict(list)
    for line in lines:
        thread = match[0] if (match := _THREAD.search(line)) else ""
        if _BEGINS.search(line):
            yield by_thread.pop(thread, [])
        by_thread[thread].append(line)
        if _ENDS.search(line):
            yield by_thread.pop(thread)
    yield from by_thread.values()


def _run_waits(run: Sequence[str]) -> Iterator[tuple[Wait, str]]:
    moments = list(_moments(run))
    jobs: dict[str, list[Moment]] = defaultdict(list)
    for moment in moments:
        jobs[moment.job].append(moment)
    for job in jobs.values():
        yield from list(_setbacks(job)) or _waits(job)
    times = [moment.at_s for moment in moments if moment.at_s is not None]
    is_whole = len(times) == len(moments) > 1 and moments[-1].is_done and _BEGINS.search(run[0])
    if is_whole and (end := _ENDS.search(run[-1])) and not any(_phases(run)):
        # A terminal table counts from 0, and a line shows the clock time.
        in_jobs = max(times) - (0 if _ELAPSED.search(moments[0].line) else min(times))
        if (rest := int(end[1]) - in_jobs) >= max(STILL_S, in_jobs):
            yield Wait(f"{format_duration(rest)} went by before its first task or after its last", OUTSIDE), run[-1]


def _setbacks(job: Sequence[Moment]) -> Iterator[tuple[Wait, str]]:
    """MapReduce shows failed tasks only through falling percentages. One setback is normal on a busy cluster."""
    stages = filter(None, (_STAGE.search(vertex.line) for vertex in job))
    back = [b for a, b in pairwise(stages) if 0 < int(b[2]) + int(b[3]) < int(a[2]) + int(a[3]) < 200]
    if len(back) > 1:
        what = f"the progress of {back[0][1]} fell back {len(back)} times: tasks failed or were killed, and restarted"
        yield Wait(what, RETRIES), back[-1].string


def _waits(moments: Sequence[Moment]) -> Iterator[tuple[Wait, str]]:
    if len(moments) == 1 and (wait := moments[0].wait) and (elapsed := _ELAPSED.search(moments[0].line)):
        # A terminal keeps only the last table, which does not show how long this state has lasted.
        if int(elapsed[1]) >= LONG_S:
            yield Wait(f"after {format_duration(int(elapsed[1]))}, {wait.what}", wait.advice), moments[0].line
        return
    seconds: dict[Wait | None, float] = defaultdict(float)
    for first, then in pairwise(moments):
        if first.is_done and not then.is_done:
            continue
        if first.at_s is not None and then.at_s is not None:
            seconds[first.wait] += max(then.at_s - first.at_s, 0)
        elif first.line == then.line:
            seconds[first.wait] += PRINTED_EVERY_S
    for wait, line in {moment.wait: moment.line for moment in moments}.items():
        if wait and seconds[wait] >= max(wait.least_s, LARGE_SHARE * sum(seconds.values())):
            yield Wait(f"for {format_duration(seconds[wait])}, {wait.what}", wait.advice), line


def _moments(run: Sequence[str]) -> Iterator[Moment]:
    table: list[Vertex] = []
    counts_of: dict[str, tuple[int, int]] = {}
    starts: Counter[str] = Counter()
    for line in run:
        if tasks := _TASKS.search(line):
            counts_of[tasks[1]] = int(tasks[2]), int(tasks[3])
            starts[tasks[1]] += 1
        elif "Status: Running" in line:
            starts[""] += 1
        elif stage := _STAGE.search(line):
            name, mapped, reduced = stage[1], int(stage[2]), int(stage[3])
            mappers, reducers = counts_of.get(name, (0, 0))
            if mapped < 100:
                wait = _mapper_wait(name, mapped, mappers, ran=mapped > 0 or "Cumulative CPU" in line)
            else:
                wait = _reducer_wait(name, reduced, reducers)
            is_done = mapped == 100 and (reduced == 100 or not (reduced or reducers))
            yield Moment(_time_of(line), wait, line, f"{name} {starts[name]}", is_done)
        elif row := _IN_TABLE.search(line):
            table.append(Vertex(row[1], *map(int, row.groups()[1:])))
        elif table and (elapsed := _ELAPSED.search(line)):
            yield Moment(int(elapsed[1]), _tez_wait(table), line, f"table {starts['']}", _all_done(table))
            table = []
        elif reported := _IN_LINE.findall(line):
            vertices = [
                Vertex(name, int(total or -1), *(int(n or 0) for n in counts)) for name, *counts, total in reported
            ]
            yield Moment(_time_of(line), _tez_wait(vertices), line, f"line {starts['']}", _all_done(vertices))


def _time_of(line: str) -> float | None:
    with suppress(ValueError):
        if match := _TIME.search(line):
            return datetime.fromisoformat(f"{match[1]}T{match[2]}Z").timestamp()
    return None


def _all_done(vertices: Sequence[Vertex]) -> bool:
    """A progress line shows a vertex without input as `-/-` until the end."""
    counted = [vertex for vertex in vertices if vertex.total >= 0]
    ended = len(counted) == len(vertices) or any(not vertex.reads for vertex in counted)
    return ended and all(vertex.done == vertex.total for vertex in counted)


def _tez_wait(vertices: Sequence[Vertex]) -> Wait | None:
    left = [] if _all_done(vertices) else [vertex for vertex in vertices if vertex.done != vertex.total]
    # Reducers start early and wait for their input. Among concurrent vertices, the busiest counts.
    at_work = sorted((v for v in left if v.running), key=lambda v: (not v.reads, not (v.reads or v.done), -v.running))
    if at_work:
        if _are_mappers_starved(vertices, left):
            return Wait("mappers were due, and none ran", NO_ROOM)
        return _vertex_wait(at_work[0], sum(candidate.running for candidate in left))
    if any(candidate.failed for candidate in left):
        return Wait("tasks failed, and were tried again", RETRIES)
    maps = [candidate for candidate in left if candidate.reads]
    if maps and all(vertex.total < 0 for vertex in maps):
        return Wait(f"the input of {maps[0].name} was not yet split into tasks", SPLITS)
    return Wait("tasks were due, and none ran", NO_ROOM) if left else None


def _are_mappers_starved(vertices: Sequence[Vertex], unfinished: Sequence[Vertex]) -> bool:
    has_begun = any(vertex.done or (vertex.reads and vertex.running) for vertex in vertices)
    return not has_begun and any(vertex.reads and vertex.total > 0 for vertex in unfinished)


def _vertex_wait(vertex: Vertex, all_running: int) -> Wait | None:
    reads, left = vertex.reads, vertex.total - vertex.done
    if vertex.done and left == vertex.running and left <= max(1, vertex.total // 20):
        return Wait(f"{vertex.name} waited for the last of its {vertex.total:,} tasks", LAST_MAPPERS if reads else SKEW)
    if left == vertex.running and left * 3 <= vertex.done:
        what = f"{vertex.name} waited for the last {left:,} of its {vertex.total:,} tasks"
        return Wait(what, LAST_MAPPERS if reads else SKEW, STILL_S)
    if vertex.failed >= max(vertex.done, 1):
        return Wait(f"tasks of {vertex.name} failed, and were tried again", RETRIES)
    if vertex.total <= FEW_TASKS:
        grouping = "`tez.grouping.min-size` and `tez.grouping.max-size`"
        few = FEW_MAPPERS.format(setting=_MAP_SPLIT if vertex.name.startswith("Stage") else grouping)
        return Wait(f"{vertex.name} worked with only {plural(vertex.total, 'task')}", few if reads else FEW_REDUCERS)
    if all_running <= FEW_TASKS and left > 3 * all_running:
        return Wait(f"few of the {vertex.total:,} tasks of {vertex.name} ran at a time", NO_ROOM)
    return (
        Wait(f"{vertex.name} went through {vertex.total:,} tasks", TOO_MANY)
        if reads and vertex.total >= MANY_TASKS
        else None
    )


def _mapper_wait(name: str, percent: int, mappers: int, *, ran: bool) -> Wait | None:
    """`mappers` is 0 if unknown. A mapper that reads several files may show 0% until it ends."""
    few = FEW_MAPPERS.format(setting=_MAP_SPLIT)
    if 0 < mappers <= FEW_TASKS:
        advice = few if ran else f"If none runs: {NO_ROOM}. If one runs: {few}"
        return Wait(f"{name} was at its {plural(mappers, 'mapper')}", advice)
    if percent >= 97:
        return Wait(f"{name} waited for its last mappers", f"{LAST_MAPPERS}. {EARLY_REDUCERS}")
    if not ran:
        return Wait(f"no mapper of {name} made progress", f"If none runs: {NO_ROOM}. Otherwise run `jstack` on one")
    if mappers >= MANY_TASKS:
        return Wait(f"{name} went through {mappers:,} mappers", TOO_MANY)
    if not percent:
        return Wait(f"mappers of {name} ran, and showed no progress", few, STILL_S)
    return Wait(f"{name} stood at map = {percent}%", f"{EARLY_REDUCERS}. If some mappers run: {LAST_MAPPERS}", STILL_S)


def _reducer_wait(name: str, percent: int, reducers: int) -> Wait | None:
    """A reducer spends its first third copying, and the last of hundreds is rounded away.

    `reducers` may be unknown (0).
    """
    if not (percent or reducers):
        return None
    if 0 < reducers <= FEW_TASKS and percent:
        return Wait(f"{name} worked with only {plural(reducers, 'reducer')}", FEW_REDUCERS)
    if percent >= 95:
        return Wait(f"{name} waited for its last reducers", SKEW)
    return Wait(f"{name} stood at reduce = {percent}%", COPYING if percent <= 33 else SKEW, STILL_S)
