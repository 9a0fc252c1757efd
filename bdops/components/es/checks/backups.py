"""Is there a good snapshot, and will the next one be? Of a PARTIAL one what is whole in it counts."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import timedelta

from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.es.checks.common import instances
from bdops.components.es.client.names import escape
from bdops.components.es.client.snapshot_errors import DAMAGED, IF_NONE, NEW_PLACE, SAME_PLACE, mended_by
from bdops.components.es.facts.indices import is_internal
from bdops.components.es.facts.nodes import before_7
from bdops.components.es.facts.snapshot_coverage import (
    GOOD,
    holds_something,
    newest_good,
    newest_with,
    of_this_cluster,
    to_back_up,
)
from bdops.components.es.state import EsState, Repository, Snapshot, SnapshotPolicy
from bdops.core.shell import command
from bdops.core.units import format_duration, format_list, plural
from bdops.snapshots.checks import AGE, RESTORE_TEST_AGE, age_limit, evaluate_restore_test_age

RUNNING = ("IN_PROGRESS", "STARTED", "INIT")
SHOWN = 4
HANGS = (
    "see whether its bytes grow: `GET _snapshot/REPOSITORY/SNAPSHOT/_status`. If not, `DELETE` of it aborts it; if "
    "that hangs too, restart the nodes that it waits for, one by one. That snapshot is lost, and older ones stay"
)
_UNKNOWN_FAILURE = (
    "see its failures: `GET _snapshot/REPOSITORY/SNAPSHOT` names the nodes; give their logs to `bdops es log FILE`. "
    f"Take another one. Does that fail too? To tell whether the repository is at fault, {NEW_PLACE}"
)
_STOP_ALL = (
    ". Is it still there then? In Elasticsearch 5 and 6 only a stop of all nodes at once ends it: an outage, so choose "
    "the hour"
)
_HANGS_BEFORE_7 = f"{HANGS}{_STOP_ALL}"
_IN_MOTION = ("RELOCATING", "INITIALIZING")
_MOVES = (
    "shards that it waits for are being moved or copied, and are written after that: wait, and abort nothing. Do "
    "policies move them to another tier at that hour? Take the snapshot at another one"
)
_NOT_ENDED = (
    "its shards are written, and the elected master does not end it. `DELETE` of it does; if that hangs, restart that "
    "master (`bdops es restart NODE`). That snapshot is lost, and older ones stay"
)
_DELETION_HANGS = (
    "until a deletion is over, new snapshots in its repository wait (before 7.9 they fail, in all repositories). Are "
    "files still being deleted there? Then wait. If not, restart {} (`bdops es restart NODE`): the next master takes "
    "the deletion up"
)
_ONLY_COPY = "a snapshot of these has no data, so what they are mounted from is all there is"
_MANY = 1000
_MANY_DELETED = (
    "so many in one deletion take days, and a restart of the master begins it anew: let it run. Meanwhile new "
    "snapshots in its repository wait: `bdops es repository register` another one, in another place, and take them "
    "there. Next time delete a few hundred at once"
)
_LONG = timedelta(hours=12)
_FAILED_DRILL = "Make a new snapshot, and test it with `bdops es snapshot drill`."
_UNREADABLE = "it is not known what is in the repository: see ES_BACKUP_FAILED for why, and what helps"
_FAILS = "the newest one failed, and the next may too: see ES_BACKUP_FAILED for why, and what helps"


def _age(state: EsState, limits: Limits) -> Verdict:
    assert state.repositories is not None
    assert state.indices is not None
    if not state.indices:
        return Verdict("there is no index to back up")
    policy = state.snapshot_policy or SnapshotPolicy()
    threshold = age_limit(limits, policy.max_age_h)
    ours = of_this_cluster(state)
    if not policy.repositories and not ours:
        text = "none is registered: there is no snapshot of anything"
        if state.repositories:
            others = format_list(r.name for r in state.repositories)
            text = f"none that this cluster writes to; read-only, with snapshots of another cluster: {others}"
        findings = [Finding("repositories", Severity.WARNING, text)]
        return Verdict(f"repositories: {text}", tuple(findings), hint=_register("NAME"))
    known = {r.name: r for r in ours}
    if policy.repositories:
        groups = {name: [known[name]] if name in known else [] for name in policy.repositories}
    else:
        groups = {next(iter(known)) if len(known) == 1 else "all repositories": list(ours)}
    ages = [_judge_age(name, mine, state, threshold) for name, mine in groups.items()]
    findings = [f for age in ages for f in age.findings if f.severity is not Severity.OK]
    newest = max((s for r in ours for s in r.snapshots), key=lambda s: s.started_at, default=None)
    hint = _FAILS if newest and newest.state != GOOD else None
    if newest is None and (empty := _without_snapshots(ours)):
        hint = (
            f"{empty[0]} lists nothing: {IF_NONE.format(escape(empty[0]))}.\nIf it is new, take one: `bdops es "
            "snapshot "
            "create`, and look why the schedule did not"
        )
    if any(r.error for r in ours):
        hint = _UNREADABLE
    if findings and (running := [s for r in ours for s in r.snapshots if s.state in RUNNING]):
        hint = "a snapshot is being taken: wait for it, and see ES_SNAPSHOT_RUNNING when it takes long"
        oldest = min(running, key=lambda s: s.started_at)
        if oldest.started_at < state.taken_at - _LONG:
            hint = (
                f"do not wait for {oldest.name}, which may hang and keep others from being taken: ES_SNAPSHOT_RUNNING"
            )
    registered = {r.name for r in state.repositories}
    if absent := [name for name in policy.repositories if name not in registered]:
        hint = f"{_register(absent[0])}. Or correct `snapshot_repositories` in the inventory"
    text = "; ".join(a.summary for a in ages)
    return Verdict(text, tuple(findings), tuple(m for a in ages for m in a.metrics), hint=hint)


def _without_snapshots(repositories: Sequence[Repository]) -> list[str]:
    return [r.name for r in repositories if not (r.snapshots or r.error or r.damaged)]


def _register(name: str) -> str:
    register = command("bdops es repository register", name, "--type", "fs", "--setting", "location=DIR")
    return (
        f"register a repository first: `{register}` (a "
        "folder that all nodes share, in their `path.repo`), or `--type s3 --setting bucket=BUCKET`. Then `bdops es "
        "snapshot create`"
    )


def _judge_age(name: str, repositories: Sequence[Repository], state: EsState, threshold: Threshold) -> Verdict:
    """The newest good snapshot, and the indices whose newest good one is older than is good for them."""

    def alone(severity: Severity, text: str) -> Verdict:
        return Verdict(f"{name}: {text}", (Finding(name, severity, text),))

    def age_s(snapshot: Snapshot) -> float:
        return max(0.0, (state.taken_at - snapshot.started_at).total_seconds())

    if not repositories:
        return alone(Severity.CRITICAL, "the repository is not registered")
    unreadable = [r for r in repositories if r.error]
    if (held := newest_good(repositories)) is None:
        if unreadable:
            return alone(Severity.UNKNOWN, "; ".join(f"{r.name} cannot be read: {r.error}" for r in unreadable))
        every = [s for r in repositories for s in r.snapshots]
        empty = sum(s.state == GOOD for s in every)
        more = f", {plural(len(every) - empty, 'other')} failed, partial or running" if len(every) > empty else ""
        if empty:
            more += f", {empty} without any index: look at the names that the schedule takes (`GET _slm/policy`)"
        return alone(Severity.CRITICAL, f"no good snapshot{more}")
    repository, newest = held
    severity = threshold.severity(age_s(newest))
    which = "good snapshot" if newest.state == GOOD else f"snapshot with whole indices ({newest.state})"
    text = f"the newest {which}, {repository.name}/{newest.name}, is {format_duration(age_s(newest))} old"
    later = [s for r in repositories for s in r.snapshots if s.state != GOOD and s.started_at > newest.started_at]
    if later and severity is not Severity.OK:
        text += f"; since then: {format_list((f'{s.name} {s.state}' for s in later), 3)}"
    if unreadable and severity is not Severity.OK:
        text += f"; not readable: {format_list(r.name for r in unreadable)}"
    by_index = newest_with(repositories, to_back_up(state.indices or ()))
    oldest_s = max((age_s(s) for _, s in by_index.values()), default=age_s(newest))
    # An index that is no worse off than the newest snapshot is told with it.
    older = {i: (r, s) for i, (r, s) in sorted(by_index.items()) if threshold.severity(age_s(s)).rank > severity.rank}
    findings = tuple(
        Finding(
            i,
            threshold.severity(age_s(s)),
            f"its newest good one, {r.name}/{s.name}, is {format_duration(age_s(s))} old",
        )
        for i, (r, s) in older.items()
    )
    if older:
        text += f"; up to {format_duration(oldest_s)} old: the newest with {format_list(older, SHOWN)}"
    return Verdict(
        f"{name}: {text}",
        (Finding(name, severity, text), *findings),
        (threshold.metric(round(oldest_s), f"snapshot_age {repository.name}"),),
    )


def _missing(state: EsState, limits: Limits) -> Verdict:
    assert state.repositories is not None
    assert state.indices is not None
    gone = {f"{r.name}/{name}" for r in state.repositories for name in r.lacks}
    lost = {i.name: f"mounted from {i.mounted_from}, which is gone" for i in state.indices if i.mounted_from in gone}
    verdict = _in_none(state)
    if not lost:
        mounted = sum(i.mounted_from is not None for i in state.indices)
        return replace(verdict, summary=f"{verdict.summary}; {mounted} mounted: {_ONLY_COPY}") if mounted else verdict
    findings = [Finding(i, Severity.CRITICAL, f"{text}: lost once its node restarts") for i, text in lost.items()]
    return Verdict(
        f"{plural(len(lost), 'index', 'indices')} mounted from snapshots that are gone, and lost once their nodes "
        f"restart: {format_list(lost, SHOWN)}; {verdict.summary}",
        (*findings, *verdict.findings),
        hint="copy what can still be read into a new index (`POST _reindex`), or restore it from another snapshot, "
        "before any of these nodes stops",
    )


def _in_none(state: EsState) -> Verdict:
    """The indices that are in no good snapshot."""
    assert state.repositories is not None
    assert state.indices is not None
    wanted = to_back_up(state.indices)
    if not wanted:
        return Verdict("there is no index to back up")
    ours = of_this_cluster(state)
    unread = [r for r in ours if r.error]
    if (newest := newest_good(ours)) is None:
        none = (
            f"not known: {format_list(r.name for r in unread)} cannot be read" if unread else "no good snapshot at all"
        )
        return Verdict(f"{none}: see ES_BACKUP_AGE")
    held = newest_with(ours, wanted)
    since = state.taken_at - timedelta(hours=(state.snapshot_policy or SnapshotPolicy()).max_age_h)
    missing = [i for i in wanted if i.name not in held]
    young = sum(1 for i in missing if i.created_at and i.created_at > since)
    late = [i.name for i in missing if not (i.created_at and i.created_at > since)]
    if not late:
        new = f", {young} too new for one" if young else ""
        return Verdict(f"{len(wanted) - young} of {plural(len(wanted), 'index', 'indices')} in a good snapshot{new}")
    where, severity = "in no good snapshot", Severity.WARNING
    if unread:
        where += f" that can be read; not readable: {format_list(r.name for r in unread)}"
        severity = Severity.UNKNOWN
    elif any(not r.complete for r in ours):
        where = f"in none of the newest {sum(len(r.snapshots) for r in ours)} snapshots"
    count = plural(len(late), "index", "indices")
    hint = None if held or unread else _other_data(newest[1], {i.name for i in state.indices})
    if tried := [name for r in ours for s in _finished(r)[:1] for name in s.in_part or () if name in late]:
        hint = (
            f"{format_list(sorted(set(tried)), SHOWN)} failed in the last snapshot: mend ES_BACKUP_FAILED, "
            f"then take one"
        )
    findings = tuple(Finding(i, severity, where) for i in late)
    return Verdict(f"{count} {where}: {format_list(late, SHOWN)}", findings, hint=hint)


def _other_data(snapshot: Snapshot, live: set[str]) -> str | None:
    """The hint for a cluster that has none of the indices of this snapshot; else None."""
    # Every cluster makes internal indices of the same names.
    saved = [name for name in snapshot.indices or () if not is_internal(name)]
    if not saved or live.intersection(saved):
        return None
    return (
        f"the cluster has none of the indices of snapshot {snapshot.name}: {format_list(saved, SHOWN)}. "
        f"Did nobody delete "
        "them? Then look whether the nodes run on their own data (`path.data`, its volume, before version 8 the folder "
        "in `nodes/`), and whether the repository is this cluster's. Else `bdops es snapshot create --index NAME`"
    )


def _failed(state: EsState, limits: Limits) -> Verdict:
    assert state.repositories is not None
    ours = {r.name for r in of_this_cluster(state)}
    findings = [*_in_one_place(state.repositories)]
    for repository in state.repositories:
        if repository.error:
            findings.append(Finding(repository.name, Severity.WARNING, f"cannot be read: {repository.error}"))
        if repository.damaged:
            findings.append(Finding(repository.name, Severity.WARNING, f"{DAMAGED}: {repository.damaged}"))
        if repository.failed_drill:
            findings.append(Finding(repository.name, Severity.WARNING, repository.failed_drill))
        newest = next(iter(_finished(repository)), None)
        if newest is not None and newest.state != GOOD and repository.name in ours:
            findings.append(Finding(f"{repository.name}/{newest.name}", Severity.WARNING, _how_it_ended(newest)))
    if findings:
        text = "; ".join(f"{f.object} {f.detail}" for f in findings)
        unread = next((r.name for r in state.repositories if r.error), None)
        ask = unread and f"`POST _snapshot/{escape(unread)}/_verify` says which nodes cannot reach it, and why"
        tested = _FAILED_DRILL if any(r.failed_drill for r in state.repositories) else None
        hint = mended_by(text) or ask or tested or _each_time(of_this_cluster(state)) or _UNKNOWN_FAILURE
        return Verdict(text, tuple(findings), hint="\n".join((hint, *_in_use(state))))
    if empty := _without_snapshots(state.repositories):
        others = "; the last one of every other repository is good" if len(empty) < len(state.repositories) else ""
        return Verdict(f"no snapshot is listed in {format_list(empty)}{others}")
    return Verdict("the last snapshot of every repository is good" if state.repositories else "no repository")


def _in_use(state: EsState) -> Iterator[str]:
    """What is under way in repositories that cannot be read: the cluster refuses to change one that is in use."""
    for name in (r.name for r in state.repositories or () if r.error):
        refused = f"is under way in {name}, which can be neither changed nor removed until that ends"
        if running := next((r.name for r in state.running_snapshots or () if r.repository == name), None):
            yield (
                f"Snapshot {running} {refused}. Does it hang? Bring the storage back under its old name, and abort it: "
                f"`DELETE _snapshot/{escape(name)}/{escape(running)}`. If that hangs too, restart the nodes that it "
                "waits for, then the master. "
                "Take one at a time, and only if `bdops es can-stop` objects to nothing but this snapshot"
            )
        elif any(d.repository == name for d in state.snapshot_deletions or ()):
            yield f"Also, a deletion {refused}: bring the storage back under its old name first"


def _finished(repository: Repository) -> list[Snapshot]:
    """The newest first."""
    return sorted((s for s in repository.snapshots if s.state not in RUNNING), key=lambda s: s.started_at, reverse=True)


def _each_time(repositories: Sequence[Repository]) -> str | None:
    """The hint for indices that failed in the last two snapshots of a repository, whatever the reason; else None."""
    for repository in repositories:
        failed = [set(s.in_part or ()) for s in _finished(repository)[:2]]
        if len(failed) == 2 and (both := failed[0] & failed[1]):
            return (
                f"{format_list(sorted(both), SHOWN)} failed in the snapshot before too. "
                f"`GET _snapshot/{escape(repository.name)}/SNAPSHOT` names the nodes: give their logs to "
                "`bdops es log FILE`. To tell whether the index or the "
                f"repository is at fault, {NEW_PLACE}"
            )
    return None


def _how_it_ended(snapshot: Snapshot) -> str:
    counted = snapshot.total_shards and snapshot.failed_shards is not None
    shards = f", {snapshot.failed_shards} of {snapshot.total_shards} shards failed" if counted else ""
    why = f": {snapshot.reason}" if snapshot.reason else ""
    if not holds_something(snapshot):
        return f"{snapshot.state}{shards}{why}"
    whole = len(snapshot.indices or ()) - len(snapshot.in_part or ())
    return f"{snapshot.state}{shards}{why}; {plural(whole, 'index', 'indices')} in it can be restored whole"


def _in_one_place(repositories: Sequence[Repository]) -> Iterator[Finding]:
    """Elasticsearch Guide, "Snapshot repositories": two that write to the same files break each other's snapshots."""
    places: dict[str, list[str]] = {}
    for repository in repositories:
        if repository.location and not repository.read_only:
            places.setdefault(repository.location, []).append(repository.name)
    for location, names in places.items():
        if len(names) > 1:
            text = f"{SAME_PLACE} {format_list(names[1:])} ({location}): each may break the snapshots of the other"
            yield Finding(names[0], Severity.WARNING, text)


def _proved(state: EsState, limits: Limits) -> Verdict:
    assert state.repositories is not None
    policy = state.snapshot_policy or SnapshotPolicy()
    mine = [r for r in state.repositories if not policy.repositories or r.name in policy.repositories]
    proofs = [r.proved_at for r in mine if r.proved_at is not None]
    where = mine[0].name if len(mine) == 1 else "all repositories"
    return evaluate_restore_test_age(where, max(proofs, default=None), state.taken_at, limits, policy.proved_max_age_d)


def _running(state: EsState, limits: Limits) -> Verdict:
    assert state.repositories is not None
    running = [(r, s) for r in state.repositories for s in r.snapshots if s.state in RUNNING]
    writing = {(r.repository, r.name): r.writing for r in state.running_snapshots or ()}
    # A repository that cannot be read lists none: the cluster's state does.
    unread = {r.name for r in state.repositories if r.error}
    count = len({(r.name, s.name) for r, s in running} | {key for key in writing if key[0] in unread})
    findings, written = [], False
    waits: set[str] = set()
    longest = 0.0
    for repository, snapshot in running:
        for_s = max(0.0, (state.taken_at - snapshot.started_at).total_seconds())
        longest = max(longest, for_s)
        severity = limits["running"].severity(for_s)
        if severity is not Severity.OK:
            text = f"has been running for {format_duration(for_s)}"
            if left := writing.get((repository.name, snapshot.name)):
                waits.update(shard for shards in left.values() for shard in shards)
                text += (
                    f"; waits for {', '.join(f'{format_list(shards, 2)} on {node}' for node, shards in left.items())}"
                )
            written = written or left == {}
            blamed = instances(state, left or ())
            findings.append(Finding(f"{repository.name}/{snapshot.name}", severity, text, blamed))
    metrics = (limits["running"].metric(round(longest)), Metric("running_snapshots", count))
    deletions = tuple(_deletions(state, limits))
    slow = [deletion for deletion in deletions if deletion.severity is not Severity.OK]
    findings += slow
    if findings:
        hint = f"{_NOT_ENDED}{_STOP_ALL if before_7(state) else ''}" if written else None
        if waits:
            hint = _HANGS_BEFORE_7 if before_7(state) else HANGS
            if waits & {f"{s.index}[{s.shard}]" for s in state.shards or () if s.primary and s.state in _IN_MOTION}:
                hint = _MOVES
        if slow:  # The snapshots wait for them.
            many = any(len(d.snapshots) > _MANY for d in state.snapshot_deletions or ())
            hint = _MANY_DELETED if many else _DELETION_HANGS.format(state.master or "the master")
        return Verdict("; ".join(f"{f.object} {f.detail}" for f in findings), tuple(findings), metrics, hint=hint)
    meanwhile = "; in this release none can be deleted or begun meanwhile" if before_7(state) else ""
    going = [f"{plural(count, 'snapshot')} running"] if count else []
    if deletions:
        going += [*(f"{d.object} {d.detail}" for d in deletions), "a deletion goes on when its client has timed out"]
    return Verdict("; ".join(going) + meanwhile if going else "none running", metrics=metrics)


def _deletions(state: EsState, limits: Limits) -> Iterator[Finding]:
    """Deletions, judged by how long they take. One of many snapshots may take long: they are not listed any more."""
    for deletion in state.snapshot_deletions or ():
        for_s = max(0.0, (state.taken_at - deletion.started_at).total_seconds())
        text = f"has been deleting {format_list(deletion.snapshots, 2)} for {format_duration(for_s)}"
        yield Finding(deletion.repository, limits["running"].severity(for_s), text)


CHECKS: tuple[Check[EsState], ...] = (
    Check("ES_BACKUP_AGE", _age, needs=("repositories", "indices"), thresholds=(AGE,)),
    Check("ES_BACKUP_MISSING", _missing, needs=("repositories", "indices")),
    Check("ES_BACKUP_FAILED", _failed, needs=("repositories",), uses=("running_snapshots", "snapshot_deletions")),
    Check("ES_BACKUP_PROVED_AGE", _proved, needs=("repositories",), thresholds=(RESTORE_TEST_AGE,)),
    Check(
        "ES_SNAPSHOT_RUNNING",
        _running,
        needs=("repositories",),
        uses=("running_snapshots", "snapshot_deletions", "master", "shards"),
        thresholds=(Threshold("running", "s", 4 * 3600, 12 * 3600),),
    ),
)
