"""The targets of `job stop`, `job start`, `job upgrade` and of savepoints, and their gate.

Pure, but for what a vault and a jar's file tell.
"""

from __future__ import annotations

import re
import secrets
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from difflib import get_close_matches
from pathlib import Path

from bdops.components.flink import facts, gates
from bdops.components.flink.client.cluster import version_of
from bdops.components.flink.settings import JobSettings
from bdops.components.flink.snapshots import sessions
from bdops.components.flink.snapshots.arguments import START, STOP, TRY_JAR, Launch, Saving, Starting
from bdops.components.flink.snapshots.catalog import JOB, JOB_ID, PARALLELISM, PATH, of_job
from bdops.components.flink.snapshots.repository import SavepointRepository
from bdops.components.flink.snapshots.restore import program_args, same_place, sha256_of
from bdops.components.flink.snapshots.selection import Newest, newest_state, rivals, run_ids
from bdops.components.flink.state import DRILL_MARK, FlinkState, Job, Setup
from bdops.core.gate import Permission, Reason
from bdops.core.plan import GATE, INDEPENDENT, Step, Target
from bdops.core.shell import command
from bdops.core.step_arguments import as_json, step_arguments
from bdops.core.units import format_duration, format_list, plural
from bdops.errors import ConfigError, Refused, StateUnknown, UsageError
from bdops.snapshots.arguments import SnapshotArgs
from bdops.snapshots.directory import validate_name
from bdops.snapshots.planning import RequestInfo
from bdops.snapshots.record import CREATE, RESTORE_TEST, SnapshotRecord, newest_good
from bdops.snapshots.targets import find_good, hold_target, require_new, restore_test_target

OLDEST = (1, 15)
"""Since then a request for a savepoint can be made again without a second one coming of it."""
DROPPED_STATE = "it has the state that --drop-state left out"


@dataclass(frozen=True, slots=True, kw_only=True)
class Wishes:
    """What the command line says of a start, over what the inventory does."""

    jar: Path | None = None
    parallelism: int | None = None
    drop_state: bool = False


def require_acts(state: FlinkState) -> None:
    """Raises Refused where bdops changes no jobs, and StateUnknown where they were not read."""
    if state.jobs is None:
        why = f"the jobs are not known: {state.unread.get('jobs')}"
        raise StateUnknown(why, where=f"{state.cluster}/flink", hint=command("bdops why", f"{state.cluster}/flink"))
    if not state.on_yarn:
        _require_reach(state, None)


def _require_reach(state: FlinkState, application: str | None) -> None:
    """Of one application on YARN, or of all JobManagers."""
    sessions.require_own_port(state, application)
    for jobmanager in state.jobmanagers or ():
        if application in (None, jobmanager.name) and () < version_of(jobmanager.version) < OLDEST:
            why = f"bdops stops and starts jobs from Flink 1.15 on, and this is {jobmanager.version}"
            raise Refused(why, where=jobmanager.name, hint="use Flink's own `flink` command", code="FLINK_TOO_OLD")


def find_job(state: FlinkState, word: str) -> Job:
    """The live job of this name or id, or with an id that begins so. Raises UsageError."""
    jobs = facts.live_jobs(state)
    found = [job for job in jobs if job.name == word] or [j for j in jobs if len(word) >= 6 and j.id.startswith(word)]
    if len(found) == 1:
        return found[0]
    if found:
        ids = format_list(f"{job.id} (for {format_duration(job.age_s)})" for job in found)
        raise UsageError(
            f"{len(found)} jobs are called {word!r}", hint=f"name one by its id: {ids}", code="FLINK_NO_JOB"
        )
    sessions.require_told(state)
    near = [] if word in state.declared else get_close_matches(word, [job.name for job in jobs], n=1)
    hint = f"did you mean {near[0]}?" if near else "`bdops flink jobs` shows them; `bdops flink job start` starts one"
    raise UsageError(f"no job {word!r} runs", hint=hint, code="FLINK_NO_JOB")


def _saving(
    vault: SavepointRepository, state: FlinkState, job: Job, asked: RequestInfo, name: str | None = None
) -> Saving:
    _require_reach(state, job.jobmanager)
    folder = vault.cluster.settings.savepoint_dir or (facts.setup_of(state, job) or Setup()).savepoint_dir
    if not folder:
        hint = "set `savepoint_dir` of flink in the inventory"
        raise ConfigError("the cluster has no folder for savepoints", hint=hint, code="FLINK_NO_SAVEPOINT_DIR")
    beside = tuple(other.id for other in facts.live_jobs(state, job.name) if other.id != job.id)
    alone = not beside
    plain = re.sub(r"[^A-Za-z0-9_]+", "-", job.name).strip("-")[:100] or "job"
    # Two names may be one when they are made plain.
    id = validate_name(name or asked.dated(plain if alone and plain == job.name else f"{plain}-{job.id[:6]}"))
    require_new(vault.files.records(), id)
    return Saving(
        id=id,
        destination=vault.destination,
        by=asked.by,
        reason=asked.reason,
        job=job.name,
        job_id=job.id,
        folder=folder,
        request=secrets.token_hex(16),
        last=alone,
        beside=beside,
        application=job.jobmanager,
        parallelism=job.parallelism,
    )


def _require_jars(state: FlinkState) -> None:
    """Also before a stop: an application cluster ends with its job, and its service may start it from older state."""
    if not state.on_yarn and (setup := facts.setup(state)) and not setup.takes_jars:
        hint = "it needs a session cluster with `web.submit.enable: true`"
        raise Refused(
            "this cluster takes no jars, so bdops could not start a job in it", hint=hint, code="FLINK_NO_JARS"
        )


def _launch(vault: SavepointRepository, state: FlinkState, job: str, wishes: Wishes, *, drill: bool = False) -> Launch:
    declared = vault.cluster.settings.jobs
    if job not in declared:
        near = get_close_matches(job, declared, n=1)
        hint = (
            f"did you mean {near[0]}?" if near else f"add it with its `args`: `jobs: {{{job}: {{jar: FILE}}}}` of flink"
        )
        raise ConfigError(f"the inventory has no job {job!r}", hint=hint, code="FLINK_JOB_NOT_DECLARED")
    settings: JobSettings = declared[job]
    jar = wishes.jar or (Path(settings.jar) if settings.jar else None)
    if jar is None:
        raise UsageError(f"no jar of {job} is known", hint="--jar FILE, or `jar` of the job in the inventory")
    program_args(settings, job, drill=drill)
    _require_jars(state)
    jar, id = jar.expanduser().absolute(), secrets.token_hex(16)
    return Launch(
        job=job,
        job_id=DRILL_MARK + id[len(DRILL_MARK) :] if drill else id,
        jar=str(jar),
        sha256=sha256_of(jar),
        entry_class=settings.entry_class,
        parallelism=wishes.parallelism or settings.parallelism,
        drop_state=wishes.drop_state,
    )


def _placed(vault: SavepointRepository, state: FlinkState, launch: Launch, path: str | None) -> Launch:
    """On YARN with its session."""
    settings = vault.cluster.settings
    session = sessions.session_for(state, launch, settings.jobs[launch.job].application, path, settings.applications)
    _require_reach(state, session)
    return replace(launch, application=session)


def creations(
    vault: SavepointRepository, state: FlinkState, words: Sequence[str], name: str | None, asked: RequestInfo
) -> list[Target]:
    """A savepoint of each job that is named; by default of the inventory's that run, or without any of all."""
    require_acts(state)
    every = [job for job in facts.streaming_jobs(state) if job.name in state.declared or not state.declared]
    if not words and (not state.declared or set(state.declared) - {job.name for job in every}):
        sessions.require_told(state)
    jobs = list(dict.fromkeys(find_job(state, word) for word in words)) or every
    if not jobs:
        raise UsageError("no job runs", hint="`bdops flink jobs` shows those that have ended", code="FLINK_NO_JOB")
    if name and len(jobs) > 1:
        raise UsageError(f"--name is for one savepoint, and these are {len(jobs)} jobs", hint="name one job")
    # The gate may wait long for a job that is not steady.
    savings = [
        _saving(vault, state, job, asked, name) for job in sorted(jobs, key=lambda job: not job.all_tasks_running)
    ]
    return [
        Target(
            name=s.id,
            acts=(GATE, CREATE),
            rank=n,
            role="backup",
            note=f"{s.job} to {s.folder}",
            args=as_json(s) | {INDEPENDENT: s.job_id},
        )
        for n, s in enumerate(savings)
    ]


def failed_jobs(state: FlinkState) -> dict[str, str]:
    """Why jobs of the inventory get no savepoint, by name. One that was stopped on purpose is not among them."""
    why = command("bdops why", f"{state.cluster}/flink")
    return {
        name: f"it has failed, and does not run. See `{why}`"
        for name, job in facts.last_runs(state.jobs or ()).items()
        if name in state.declared and job.state == "FAILED" and not job.batch
    }


def _stop_target(state: FlinkState, saving: Saving) -> Target:
    if saving.application and not sessions.is_session(sessions.named(state, saving.application)):
        raise sessions.not_in_a_session(saving.application, saving.job_id, saving.folder, saving.then)
    acts = (GATE, TRY_JAR, STOP) if saving.then else (GATE, STOP)
    note = f"{saving.job_id} writes {saving.id} to {saving.folder}, and ends"
    return Target(name=f"stop {saving.job}", acts=acts, role="job", note=note, args=as_json(saving))


def _start_target(starting: Starting, source: str) -> Target:
    launch = starting.launch
    dropped = "; state without an operator is dropped" if launch.drop_state else ""
    parallelism = f" with parallelism {launch.parallelism}" if launch.parallelism else " with the default parallelism"
    session = f" in {launch.application}" if launch.application else ""
    note = f"{launch.jar} as {launch.job_id}{session}{parallelism}, {source}{dropped}"
    return Target(name=f"start {launch.job}", acts=(GATE, START), rank=1, role="job", note=note, args=as_json(starting))


def stopping(vault: SavepointRepository, state: FlinkState, word: str, asked: RequestInfo) -> list[Target]:
    require_acts(state)
    _require_jars(state)
    return [_stop_target(state, _saving(vault, state, find_job(state, word), asked))]


def upgrading(
    vault: SavepointRepository, state: FlinkState, word: str, wishes: Wishes, asked: RequestInfo
) -> list[Target]:
    """Try the jar, stop with a savepoint, start from that."""
    require_acts(state)
    sessions.require_told(state)
    job = find_job(state, word)
    launch = _launch(vault, state, job.name, wishes)
    # Else it would get the cluster's default, which is mostly 1.
    launch = replace(launch, parallelism=launch.parallelism or job.parallelism, application=job.jobmanager)
    saving = replace(_saving(vault, state, job, asked), then=launch, hold=DROPPED_STATE if launch.drop_state else None)
    known = run_ids(vault.files.records(), state.jobs or (), job.name)
    starting = Starting(launch=launch, destination=vault.destination, id=saving.id, known=known, previous_run=job.id)
    return [_stop_target(state, saving), _start_target(starting, f"from {saving.id}")]


def starting(
    vault: SavepointRepository, state: FlinkState, job: str, wishes: Wishes, source: str | None, *, fresh: bool
) -> list[Target]:
    """Start a job from its newest state, from the savepoint or path `source`, or `fresh`. Nothing for one that runs."""
    require_acts(state)
    sessions.require_told(state)
    if ending := next((one for one in facts.live_jobs(state, job) if one.state in ("CANCELLING", "FAILING")), None):
        hint = "try again when it has ended: `bdops flink jobs` shows that"
        raise Refused(f"{job} is {ending.state}", where=ending.id, hint=hint, code="FLINK_JOB_UNSTEADY")
    launch = _launch(vault, state, job, wishes)
    if facts.live_jobs(state, job) and not (source or fresh or wishes != Wishes()):
        return []
    records, named = of_job(vault.files.records(), job), source is not None
    runs = vault.ended_runs(job)
    newest, several = newest_state(records, runs), rivals(records, runs)
    if state.on_yarn and (unseen := _unseen_run(vault, state, job, records, runs)):
        newest, several = unseen, {}
    if several and not (fresh or facts.live_jobs(state, job) or any(record.id == source for record in records)):
        newest, source = _chosen(job, several, source, newest)
    if fresh or source:
        path = None if fresh else source if "/" in (source or "") else find_good(records, source).state[PATH]
    elif facts.live_jobs(state, job):
        path = None  # the gate refuses
    elif newest and newest.path:
        path = newest.path
    else:
        raise Refused(
            f"the newest state of {job} is not to be had: {newest.words if newest else 'no savepoint of it is listed'}",
            hint="--from SAVEPOINT or --from PATH starts it from another state, --fresh without any",
            code="FLINK_NO_STATE",
        )
    record = next((r for r in records if r.good and same_place(r.state.get(PATH), path)), None)
    older = None
    if newest and not any(same_place(one.path, path) for one in (newest, *several.values())):
        older = f"its newest state is {newest.words}" if newest.path else newest.words
    launch = replace(launch, parallelism=launch.parallelism or _last_parallelism(vault, record, records, runs, newest))
    live = facts.live_jobs(state, job)
    found = Starting(
        launch=replace(launch, application=live[0].jobmanager) if live else _placed(vault, state, launch, path),
        destination=vault.destination,
        id=record.id if record else None,
        path=path,
        older=older,
        known=run_ids(records, runs, job),
        previous_run=next((one.run for one in (newest, *several.values()) if one and same_place(one.path, path)), None),
        named=named,
    )
    age = f" ({format_duration((state.taken_at - record.taken_at).total_seconds())} old)" if record else ""
    holds = [hold_target(record, DROPPED_STATE)] if record and launch.drop_state and not record.hold else []
    return [*holds, _start_target(found, f"from {path}{age}" if path else "without state")]


def _last_parallelism(
    vault: SavepointRepository,
    source: SnapshotRecord | None,
    records: Sequence[SnapshotRecord],
    runs: Sequence[Job],
    newest: Newest | None,
) -> int | None:
    """Return the parallelism of the run whose state is restored, or else of the job's last savepoint."""
    if source and (recorded := source.state.get(PARALLELISM)):
        return int(recorded)
    wanted = source.state.get(JOB_ID) if source else newest and newest.run
    for run in runs:
        if run.id == wanted:
            return run.parallelism or vault.cluster.at(run.jobmanager).parallelism(run.id)
    last = newest_good(records)
    return last.state.get(PARALLELISM) if last else None


def _unseen_run(
    vault: SavepointRepository, state: FlinkState, job: str, records: Sequence[SnapshotRecord], runs: Sequence[Job]
) -> Newest | None:
    """In application mode a job is started by hand, and forgotten when it ends. Only the application's name tells."""
    known = [record.taken_at for record in records if record.good]
    known += [state.taken_at - timedelta(seconds=run.in_state_s) for run in runs if newest_state((), (run,))]
    settings = vault.cluster.settings
    names = (job, sessions.own_name(job, settings.jobs[job].application, settings.applications))
    for application in vault.cluster.come_and_gone(max(known)) if known else ():
        if sessions.name_and_id(application)[0] in names:
            return Newest(f"it may have worked on in {application}, which has ended")
    return None


def _chosen(
    job: str, several: Mapping[str, Newest], source: str | None, newest: Newest | None
) -> tuple[Newest | None, str | None]:
    """Of jobs that ran at once under one name, the newest state of the one whose id `source` is, and no source.

    Raises Refused without a source.
    """
    if source is None:
        raise Refused(
            f"{len(several)} jobs ran at once as {job}, each with its own state. "
            + "; ".join(f"{id}: {one.words}" for id, one in several.items()),
            hint="say which one is to go on: --from ID",
            code="FLINK_WHICH_STATE",
        )
    meant = [one for id, one in several.items() if len(source) >= 6 and id.startswith(source)]
    return (meant[0], None) if len(meant) == 1 else (newest, source)


def drilling(
    vault: SavepointRepository, state: FlinkState, savepoint: str | None, wishes: Wishes, asked: RequestInfo
) -> list[Target]:
    """Start a job of its own from a savepoint, see all tasks run, and end it. By default the newest of each job that
    has `drill_args`."""
    require_acts(state)
    records, declared = vault.files.records(), vault.cluster.settings.jobs
    able = [
        job for job, s in declared.items() if s.drill_args is not None and any(r.good for r in of_job(records, job))
    ]
    chosen = [find_good(of_job(records, job), None) for job in able if not savepoint] or [find_good(records, savepoint)]
    if wishes.jar and len(chosen) > 1:
        raise UsageError(f"--jar is for one job, and these are {len(chosen)}", hint="name one savepoint")
    targets = []
    for rank, record in enumerate(chosen):
        launch = _placed(vault, state, _launch(vault, state, record.state[JOB], wishes, drill=True), record.state[PATH])
        how = f"{Path(launch.jar).name} ran from it"
        limits = (f"job {launch.job}", *(("--drop-state",) if launch.drop_state else ()))
        note = f"{launch.job} with its `drill_args` beside the real one, until all tasks run"
        tested = SnapshotArgs(id=record.id, destination=record.destination)
        target = restore_test_target(record, tested, note, asked.at, how, limits=limits)
        args = {**as_json(Starting(launch=launch, destination=record.destination, id=record.id)), **target.args}
        targets.append(replace(target, acts=(GATE, *target.acts), rank=rank, args=args))
    return targets


def obstacles(state: FlinkState, step: Step) -> Iterator[Reason]:
    """The gate of such a step. It is asked again on a resume: what the step has done itself is no obstacle."""
    if state.jobs is None or (state.taskmanagers is None and not state.on_yarn):
        why = state.unread.get("jobs") or state.unread.get("taskmanagers", "not read")
        yield Reason(rule=gates.UNKNOWN, verdict=Permission.WAIT, objects=("jobs",), harm=why)
    elif START in step.acts or RESTORE_TEST in step.acts:
        yield from _before_start(state, step_arguments(step, Starting), drill=RESTORE_TEST in step.acts)
    else:
        yield from _before_savepoint(state, step_arguments(step, Saving), stops=STOP in step.acts)


def has_ended_on_purpose(state: FlinkState, saving: Saving) -> bool:
    """Whether the job has finished or was cancelled. A job that failed still needs its savepoint."""
    return any(job.id == saving.job_id and job.state in ("FINISHED", "CANCELED") for job in state.jobs or ())


def _before_savepoint(state: FlinkState, saving: Saving, *, stops: bool) -> Iterator[Reason]:
    job = next((j for j in facts.live_jobs(state) if (j.id, j.jobmanager) == (saving.job_id, saving.application)), None)
    if not stops and has_ended_on_purpose(state, saving):
        return
    if job is None:
        yield from _untold(state, only=saving.application)
        yield from _replaced(state, saving)
        return
    if stops and (folder := gates.unshared(state, saving.folder)):
        harm = f"it can start from the savepoint only if all hosts share {folder}. If they do, add it to shared_dirs"
        yield Reason(
            rule=gates.LOCAL_STATE, verdict=Permission.UNKNOWN, objects=(job.name,), harm=harm, acceptable=True
        )
    if not job.all_tasks_running:
        harm = f"it {facts.describe_activity(job)}, and Flink writes a savepoint only while all run"
        yield Reason(rule=gates.UNSTEADY, verdict=Permission.WAIT, objects=(job.name,), harm=harm)
    if stops and (old := gates.old_checkpoint(job)):
        harm = f"{old}: the savepoint may fail too, and the job go back so far"
        yield Reason(
            rule=gates.CHECKPOINT_OLD, verdict=Permission.WAIT, objects=(job.name,), harm=harm, acceptable=True
        )
    if saving.then:
        yield from _twice(state, job.name, job.id)
        yield from _room(state, saving.then, freed=job.id)


def _replaced(state: FlinkState, saving: Saving) -> Iterator[Reason]:
    """The savepoint of a run that has ended must not be noted as the newest when another run came after it."""
    runs = [job for job in state.jobs or () if job.name == saving.job and not job.is_drill]
    ended_s = next((job.in_state_s for job in runs if job.id == saving.job_id), 0.0)
    if saving.last and (later := [job.id for job in runs if not job.ended or job.in_state_s < ended_s]):
        harm = f"{saving.job_id} has ended, and {format_list(later, 3)} came after it. Make a new plan"
        yield Reason(rule=gates.REPLACED, verdict=Permission.REFUSE, objects=(saving.job,), harm=harm)


def _before_start(state: FlinkState, starting: Starting, *, drill: bool) -> Iterator[Reason]:
    launch = starting.launch
    if any(job.id == launch.job_id for job in state.jobs or ()):
        return
    if not drill:
        yield from _twice(state, launch.job, launch.job_id)
    if starting.older:
        yield Reason(
            rule=gates.OLD_STATE, verdict=Permission.REFUSE, objects=(launch.job,), harm=starting.older, acceptable=True
        )
    yield from _room(state, launch)


def _untold(state: FlinkState, only: str | None = None) -> Iterator[Reason]:
    for name, why in sessions.untold(state).items():
        if only in (None, name):
            harm = f"the job may run there, and its jobs are not known: {why}"
            yield Reason(rule=gates.UNKNOWN, verdict=Permission.WAIT, objects=(name,), harm=harm)


def _twice(state: FlinkState, name: str, own: str) -> Iterator[Reason]:
    yield from _untold(state)
    if others := [job.id for job in facts.live_jobs(state, name) if job.id != own]:
        harm = f"it runs as {format_list(others, 3)}: there would be two. `bdops flink job upgrade` replaces a job"
        yield Reason(rule=gates.TWICE, verdict=Permission.REFUSE, objects=(name,), harm=harm)


def _room(state: FlinkState, launch: Launch, freed: str | None = None) -> Iterator[Reason]:
    """Whether the job finds a slot for each of its parallel tasks. `freed`: the job that makes room for it."""
    setup, working = facts.setup(state), facts.working_taskmanagers(state)
    elastic = state.on_yarn or (setup and setup.elastic)
    if elastic or any(one.free_slots is None or (freed and one.jobs is None) for one in working):
        return
    free = sum((one.free_slots or 0) + (one.jobs or ()).count(freed) for one in working)
    if free < (needed := launch.parallelism or 1):
        harm = f"it needs {plural(needed, 'slot')}, and would find {free}"
        # The slots of a job that has just stopped come free within seconds.
        verdict = Permission.WAIT if any(j.ended and j.in_state_s < 60 for j in state.jobs or ()) else Permission.REFUSE
        yield Reason(rule=gates.NO_ROOM, verdict=verdict, objects=(launch.job,), harm=harm, acceptable=True)
