"""Plans and safety checks for `job stop`, `job start`, `job upgrade` and savepoints."""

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
from bdops.components.flink.snapshots.selection import Newest, concurrent_states, newest_state, run_ids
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

MIN_VERSION = (1, 15)
"""From this version, a savepoint request can be repeated without creating a second savepoint."""
DROPPED_STATE = "it has the state that --drop-state left out"


@dataclass(frozen=True, slots=True, kw_only=True)
class StartOptions:
    """Command-line options of a start, which override the inventory."""

    jar: Path | None = None
    parallelism: int | None = None
    drop_state: bool = False


def require_changeable(state: FlinkState) -> None:
    """Raises Refused if bdops cannot change this cluster's jobs, and StateUnknown if they are unknown."""
    if state.jobs is None:
        why = f"the jobs are unknown: {state.unread.get('jobs')}"
        raise StateUnknown(why, where=f"{state.cluster}/flink", hint=command("bdops why", f"{state.cluster}/flink"))
    if not state.on_yarn:
        _require_supported(state, None)


def _require_supported(state: FlinkState, application: str | None) -> None:
    """Check one YARN application, or all JobManagers."""
    sessions.require_own_port(state, application)
    for jobmanager in state.jobmanagers or ():
        if application in (None, jobmanager.name) and () < version_of(jobmanager.version) < MIN_VERSION:
            why = f"stopping and starting jobs needs Flink 1.15 or later, and this is {jobmanager.version}"
            raise Refused(why, where=jobmanager.name, hint="Use Flink's own `flink` command.", code="FLINK_TOO_OLD")


def find_job(state: FlinkState, word: str) -> Job:
    """Return the live job with this name or ID prefix. Raises UsageError."""
    jobs = facts.live_jobs(state)
    matches = [job for job in jobs if job.name == word] or [j for j in jobs if len(word) >= 6 and j.id.startswith(word)]
    if len(matches) == 1:
        return matches[0]
    if matches:
        ids = format_list(f"{job.id} (for {format_duration(job.age_s)})" for job in matches)
        raise UsageError(
            f"{len(matches)} jobs are called {word!r}", hint=f"Choose one by its ID: {ids}", code="FLINK_NO_JOB"
        )
    sessions.require_jobs_known(state)
    near = [] if word in state.declared else get_close_matches(word, [job.name for job in jobs], n=1)
    hint = f"did you mean {near[0]}?" if near else "List the jobs with `bdops flink jobs`."
    raise UsageError(f"no job {word!r} is running", hint=hint, code="FLINK_NO_JOB")


def _saving(
    repository: SavepointRepository, state: FlinkState, job: Job, request: RequestInfo, name: str | None = None
) -> Saving:
    _require_supported(state, job.jobmanager)
    folder = repository.cluster.settings.savepoint_dir or (facts.setup_of(state, job) or Setup()).savepoint_dir
    if not folder:
        hint = "Set Flink's `savepoint_dir` in the inventory."
        raise ConfigError("the cluster has no savepoint directory", hint=hint, code="FLINK_NO_SAVEPOINT_DIR")
    beside = tuple(other.id for other in facts.live_jobs(state, job.name) if other.id != job.id)
    alone = not beside
    plain = re.sub(r"[^A-Za-z0-9_]+", "-", job.name).strip("-")[:100] or "job"
    # Two job names may be equal after sanitizing.
    id = validate_name(name or request.dated(plain if alone and plain == job.name else f"{plain}-{job.id[:6]}"))
    require_new(repository.files.records(), id)
    return Saving(
        id=id,
        destination=repository.destination,
        by=request.by,
        reason=request.reason,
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
    """This also applies to a stop. An application cluster ends with its job, and may restart from older state."""
    if not state.on_yarn and (setup := facts.setup(state)) and not setup.takes_jars:
        hint = "Use a session cluster with `web.submit.enable: true`."
        raise Refused(
            "this cluster accepts no jars, so bdops could not start a job in it", hint=hint, code="FLINK_NO_JARS"
        )


def _launch(
    repository: SavepointRepository, state: FlinkState, job: str, options: StartOptions, *, drill: bool = False
) -> Launch:
    declared = repository.cluster.settings.jobs
    if job not in declared:
        near = get_close_matches(job, declared, n=1)
        hint = (
            f"did you mean {near[0]}?" if near else f"add it with its `args`: `jobs: {{{job}: {{jar: FILE}}}}` of flink"
        )
        raise ConfigError(f"the inventory has no job {job!r}", hint=hint, code="FLINK_JOB_NOT_DECLARED")
    settings: JobSettings = declared[job]
    jar = options.jar or (Path(settings.jar) if settings.jar else None)
    if jar is None:
        raise UsageError(
            f"the jar of {job} is unknown", hint="Use --jar FILE, or set the job's `jar` in the inventory."
        )
    program_args(settings, job, drill=drill)
    _require_jars(state)
    jar, id = jar.expanduser().absolute(), secrets.token_hex(16)
    return Launch(
        job=job,
        job_id=DRILL_MARK + id[len(DRILL_MARK) :] if drill else id,
        jar=str(jar),
        sha256=sha256_of(jar),
        entry_class=settings.entry_class,
        parallelism=options.parallelism or settings.parallelism,
        drop_state=options.drop_state,
    )


def _with_session(repository: SavepointRepository, state: FlinkState, launch: Launch, path: str | None) -> Launch:
    """Add the session to a launch on YARN."""
    settings = repository.cluster.settings
    session = sessions.session_for(state, launch, settings.jobs[launch.job].application, path, settings.applications)
    _require_supported(state, session)
    return replace(launch, application=session)


def plan_savepoints(
    repository: SavepointRepository, state: FlinkState, job_names: Sequence[str], name: str | None, request: RequestInfo
) -> list[Target]:
    """Plan a savepoint of each named job. The default is the running declared jobs, or all if none is declared."""
    require_changeable(state)
    default_jobs = [job for job in facts.streaming_jobs(state) if job.name in state.declared or not state.declared]
    if not job_names and (not state.declared or set(state.declared) - {job.name for job in default_jobs}):
        sessions.require_jobs_known(state)
    jobs = list(dict.fromkeys(find_job(state, word) for word in job_names)) or default_jobs
    if not jobs:
        raise UsageError("no job is running", hint="List the ended jobs with `bdops flink jobs`.", code="FLINK_NO_JOB")
    if name and len(jobs) > 1:
        raise UsageError(f"--name is for one savepoint, and these are {len(jobs)} jobs", hint="name one job")
    # Healthy jobs come first, because the safety check may wait long for the others.
    savings = [
        _saving(repository, state, job, request, name)
        for job in sorted(jobs, key=lambda job: not job.all_tasks_running)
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
    """Return the declared jobs that get no savepoint because they failed, each with the reason."""
    why = command("bdops why", f"{state.cluster}/flink")
    return {
        name: f"it has failed. See `{why}`"
        for name, job in facts.last_runs(state.jobs or ()).items()
        if name in state.declared and job.state == "FAILED" and not job.batch
    }


def _stop_target(state: FlinkState, saving: Saving) -> Target:
    if saving.application and not sessions.is_session(sessions.named(state, saving.application)):
        raise sessions.not_in_a_session(saving.application, saving.job_id, saving.folder, saving.then)
    actions = (GATE, TRY_JAR, STOP) if saving.then else (GATE, STOP)
    note = f"{saving.job_id} writes {saving.id} to {saving.folder}, and ends"
    return Target(name=f"stop {saving.job}", acts=actions, role="job", note=note, args=as_json(saving))


def _start_target(starting: Starting, source: str) -> Target:
    launch = starting.launch
    dropped = "; state without an operator is dropped" if launch.drop_state else ""
    parallelism = f" with parallelism {launch.parallelism}" if launch.parallelism else " with the default parallelism"
    session = f" in {launch.application}" if launch.application else ""
    note = f"{launch.jar} as {launch.job_id}{session}{parallelism}, {source}{dropped}"
    return Target(name=f"start {launch.job}", acts=(GATE, START), rank=1, role="job", note=note, args=as_json(starting))


def plan_stop(repository: SavepointRepository, state: FlinkState, word: str, request: RequestInfo) -> list[Target]:
    require_changeable(state)
    _require_jars(state)
    return [_stop_target(state, _saving(repository, state, find_job(state, word), request))]


def plan_upgrade(
    repository: SavepointRepository, state: FlinkState, word: str, options: StartOptions, request: RequestInfo
) -> list[Target]:
    """Plan to test the jar, stop the job with a savepoint, and start from that savepoint."""
    require_changeable(state)
    sessions.require_jobs_known(state)
    job = find_job(state, word)
    launch = _launch(repository, state, job.name, options)
    # Otherwise, the job would get the cluster's default, usually 1.
    launch = replace(launch, parallelism=launch.parallelism or job.parallelism, application=job.jobmanager)
    saving = replace(
        _saving(repository, state, job, request), then=launch, hold=DROPPED_STATE if launch.drop_state else None
    )
    known = run_ids(repository.files.records(), state.jobs or (), job.name)
    starting = Starting(
        launch=launch, destination=repository.destination, id=saving.id, known=known, previous_run=job.id
    )
    return [_stop_target(state, saving), _start_target(starting, f"from {saving.id}")]


def plan_start(
    repository: SavepointRepository,
    state: FlinkState,
    job: str,
    options: StartOptions,
    source: str | None,
    *,
    fresh: bool,
) -> list[Target]:
    """Plan a start from the newest state, from the savepoint or path `source`, or `fresh`.

    The plan is empty if the job is running and no option asks for a change.
    """
    require_changeable(state)
    sessions.require_jobs_known(state)
    if ending := next((run for run in facts.live_jobs(state, job) if run.state in ("CANCELLING", "FAILING")), None):
        hint = "Try again when `bdops flink jobs` shows that it has ended."
        raise Refused(f"{job} is {ending.state}", where=ending.id, hint=hint, code="FLINK_JOB_UNSTEADY")
    launch = _launch(repository, state, job, options)
    live = facts.live_jobs(state, job)
    if live and not (source or fresh or options != StartOptions()):
        return []
    records, runs = of_job(repository.files.records(), job), repository.ended_runs(job)
    choice = _choose_state(repository, state, job, records, runs, source, fresh=fresh)
    record = next((r for r in records if r.good and same_place(r.state.get(PATH), choice.path)), None)
    parallelism = launch.parallelism or _last_parallelism(repository, record, records, runs, choice.newest)
    launch = replace(launch, parallelism=parallelism)
    start = Starting(
        launch=replace(launch, application=live[0].jobmanager)
        if live
        else _with_session(repository, state, launch, choice.path),
        destination=repository.destination,
        id=record.id if record else None,
        path=choice.path,
        older=choice.newer_state,
        known=run_ids(records, runs, job),
        previous_run=choice.match.run if choice.match else None,
        named=source is not None,
    )
    holds = [hold_target(record, DROPPED_STATE)] if record and launch.drop_state and not record.hold else []
    return [*holds, _start_target(start, _describe_source(state, choice.path, record))]


def _describe_source(state: FlinkState, path: str | None, record: SnapshotRecord | None) -> str:
    age = f" ({format_duration((state.taken_at - record.taken_at).total_seconds())} old)" if record else ""
    return f"from {path}{age}" if path else "without state"


@dataclass(frozen=True, slots=True)
class _Choice:
    """The path to start from, the job's newest state, and the newest states of runs that overlapped the last one."""

    path: str | None
    newest: Newest | None
    concurrent: Sequence[Newest]

    @property
    def match(self) -> Newest | None:
        """Return the newest state that is at `path`, if there is one."""
        states = (self.newest, *self.concurrent)
        return next((state for state in states if state and same_place(state.path, self.path)), None)

    @property
    def newer_state(self) -> str | None:
        """Describe the newer state that a start from `path` would leave behind."""
        if self.newest is None or self.match:
            return None
        return f"its newest state is {self.newest.description}" if self.newest.path else self.newest.description


def _choose_state(
    repository: SavepointRepository,
    state: FlinkState,
    job: str,
    records: Sequence[SnapshotRecord],
    runs: Sequence[Job],
    source: str | None,
    *,
    fresh: bool,
) -> _Choice:
    """Raises Refused if no source is given and the newest state is ambiguous or unavailable."""
    is_running = bool(facts.live_jobs(state, job))
    newest, concurrent = newest_state(records, runs), concurrent_states(records, runs)
    if state.on_yarn and (unseen := _unseen_run(repository, state, job, records, runs)):
        newest, concurrent = unseen, {}
    if concurrent and not (fresh or is_running or any(record.id == source for record in records)):
        newest, source = _choose_run(job, concurrent, source, newest)
    if source and not fresh:
        path = source if "/" in source else find_good(records, source).state[PATH]
    elif fresh or is_running:  # The safety check refuses to start a running job.
        path = None
    else:
        path = _require_path(job, newest)
    return _Choice(path, newest, list(concurrent.values()))


def _require_path(job: str, newest: Newest | None) -> str:
    if newest and newest.path:
        return newest.path
    raise Refused(
        f"the newest state of {job} is unavailable: {newest.description if newest else 'no savepoint of it is listed'}",
        hint="Choose another state with --from SAVEPOINT or --from PATH, or start without state with --fresh.",
        code="FLINK_NO_STATE",
    )


def _last_parallelism(
    repository: SavepointRepository,
    source: SnapshotRecord | None,
    records: Sequence[SnapshotRecord],
    runs: Sequence[Job],
    newest: Newest | None,
) -> int | None:
    """Return the parallelism of the run whose state is restored, or else that of the job's last savepoint."""
    if source and (recorded := source.state.get(PARALLELISM)):
        return int(recorded)
    wanted = source.state.get(JOB_ID) if source else newest and newest.run
    for run in runs:
        if run.id == wanted:
            return run.parallelism or repository.cluster.at(run.jobmanager).parallelism(run.id)
    last = newest_good(records)
    return last.state.get(PARALLELISM) if last else None


def _unseen_run(
    repository: SavepointRepository, state: FlinkState, job: str, records: Sequence[SnapshotRecord], runs: Sequence[Job]
) -> Newest | None:
    """Find a later run in application mode. Flink forgets it when it ends, so only the application's name shows it."""
    known = [record.taken_at for record in records if record.good]
    known += [state.taken_at - timedelta(seconds=run.in_state_s) for run in runs if newest_state((), (run,))]
    settings = repository.cluster.settings
    names = (job, sessions.own_name(job, settings.jobs[job].application, settings.applications))
    for application in repository.cluster.ended_since(max(known)) if known else ():
        if sessions.name_and_id(application)[0] in names:
            return Newest(f"it may have continued in {application}, which has ended")
    return None


def _choose_run(
    job: str, concurrent: Mapping[str, Newest], source: str | None, newest: Newest | None
) -> tuple[Newest | None, str | None]:
    """Choose among runs that shared a name. If `source` is a run's ID, return that run's state and no source.

    Raises Refused without a source.
    """
    if source is None:
        raise Refused(
            f"{len(concurrent)} jobs ran at once as {job}, each with its own state. "
            + "; ".join(f"{id}: {candidate.description}" for id, candidate in concurrent.items()),
            hint="Choose the run to resume with --from ID.",
            code="FLINK_WHICH_STATE",
        )
    meant = [candidate for id, candidate in concurrent.items() if len(source) >= 6 and id.startswith(source)]
    return (meant[0], None) if len(meant) == 1 else (newest, source)


def plan_restore_tests(
    repository: SavepointRepository,
    state: FlinkState,
    savepoint: str | None,
    options: StartOptions,
    request: RequestInfo,
) -> list[Target]:
    """Plan restore tests. The default is the newest savepoint of each job that has `drill_args`."""
    require_changeable(state)
    records, declared = repository.files.records(), repository.cluster.settings.jobs
    able = [
        job for job, s in declared.items() if s.drill_args is not None and any(r.good for r in of_job(records, job))
    ]
    chosen = [find_good(of_job(records, job), None) for job in able if not savepoint] or [find_good(records, savepoint)]
    if options.jar and len(chosen) > 1:
        raise UsageError(f"--jar is for one job, and these are {len(chosen)}", hint="name one savepoint")
    targets = []
    for rank, record in enumerate(chosen):
        launch = _with_session(
            repository, state, _launch(repository, state, record.state[JOB], options, drill=True), record.state[PATH]
        )
        how = f"{Path(launch.jar).name} ran from it"
        limits = (f"job {launch.job}", *(("--drop-state",) if launch.drop_state else ()))
        note = f"{launch.job} with its `drill_args` next to the real job, until all tasks run"
        tested = SnapshotArgs(id=record.id, destination=record.destination)
        target = restore_test_target(record, tested, note, request.at, how, limits=limits)
        args = {**as_json(Starting(launch=launch, destination=record.destination, id=record.id)), **target.args}
        targets.append(replace(target, acts=(GATE, *target.acts), rank=rank, args=args))
    return targets


def obstacles(state: FlinkState, step: Step) -> Iterator[Reason]:
    """The safety check of a step. It runs again on resume, so the step's own effects are no obstacle."""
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
        yield from _unknown_applications(state, only=saving.application)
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
        harm = f"{old}, so the savepoint may fail too, and the job would go back that far"
        yield Reason(
            rule=gates.CHECKPOINT_OLD, verdict=Permission.WAIT, objects=(job.name,), harm=harm, acceptable=True
        )
    if saving.then:
        yield from _duplicate_reasons(state, job.name, job.id)
        yield from _slot_reasons(state, saving.then, freed=job.id)


def _replaced(state: FlinkState, saving: Saving) -> Iterator[Reason]:
    """An ended run's savepoint must not be recorded as the newest if another run came after it."""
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
        yield from _duplicate_reasons(state, launch.job, launch.job_id)
    if starting.older:
        yield Reason(
            rule=gates.OLD_STATE, verdict=Permission.REFUSE, objects=(launch.job,), harm=starting.older, acceptable=True
        )
    yield from _slot_reasons(state, launch)


def _unknown_applications(state: FlinkState, only: str | None = None) -> Iterator[Reason]:
    for name, why in sessions.unknown_applications(state).items():
        if only in (None, name):
            harm = f"the job may be running there, and its jobs are unknown: {why}"
            yield Reason(rule=gates.UNKNOWN, verdict=Permission.WAIT, objects=(name,), harm=harm)


def _duplicate_reasons(state: FlinkState, name: str, own: str) -> Iterator[Reason]:
    yield from _unknown_applications(state)
    if others := [job.id for job in facts.live_jobs(state, name) if job.id != own]:
        harm = f"it is already running as {format_list(others, 3)}. To replace it, use `bdops flink job upgrade`"
        yield Reason(rule=gates.TWICE, verdict=Permission.REFUSE, objects=(name,), harm=harm)


def _slot_reasons(state: FlinkState, launch: Launch, freed: str | None = None) -> Iterator[Reason]:
    """Check that there is a slot for each parallel task. `freed` is the job whose slots become free first."""
    setup, working = facts.setup(state), facts.working_taskmanagers(state)
    elastic = state.on_yarn or (setup and setup.elastic)
    if elastic or any(
        taskmanager.free_slots is None or (freed and taskmanager.jobs is None) for taskmanager in working
    ):
        return
    free = sum((taskmanager.free_slots or 0) + (taskmanager.jobs or ()).count(freed) for taskmanager in working)
    if free < (needed := launch.parallelism or 1):
        harm = f"it needs {plural(needed, 'slot')}, and would find {free}"
        # The slots of a job that has just stopped come free within seconds.
        verdict = Permission.WAIT if any(j.ended and j.in_state_s < 60 for j in state.jobs or ()) else Permission.REFUSE
        yield Reason(rule=gates.NO_ROOM, verdict=verdict, objects=(launch.job,), harm=harm, acceptable=True)
