"""ES_BACKUP_*: whether every index has a recent successful snapshot. A PARTIAL one counts for its complete indices."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import timedelta

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.es.checks.common import summarize
from bdops.components.es.client.snapshot_errors import diagnose_access_error, diagnose_snapshot_error
from bdops.components.es.facts.indices import is_system_index
from bdops.components.es.facts.snapshot_coverage import (
    SUCCESS,
    is_usable,
    newest_by_index,
    newest_usable,
    own_repositories,
    user_indices,
)
from bdops.components.es.state import EsState, Index, Repository, Snapshot, SnapshotPolicy
from bdops.core.indexes import group_by
from bdops.core.units import format_duration, format_list, plural
from bdops.snapshots.checks import AGE, RESTORE_TEST_AGE, age_limit, evaluate_restore_test_age

RUNNING = ("IN_PROGRESS", "STARTED", "INIT")
_SHOWN = 4


def _policy(state: EsState) -> SnapshotPolicy:
    return state.snapshot_policy or SnapshotPolicy()


def _age_s(state: EsState, snapshot: Snapshot) -> float:
    return max(0.0, (state.taken_at - snapshot.started_at).total_seconds())


def _empty_repositories(repositories: Iterable[Repository]) -> list[str]:
    return [r.name for r in repositories if not (r.snapshots or r.error or r.damaged)]


def _finished(repository: Repository) -> list[Snapshot]:
    """Return the finished snapshots, the newest first."""
    return sorted((s for s in repository.snapshots if s.state not in RUNNING), key=lambda s: s.started_at, reverse=True)


def check_age(state: EsState, limits: Limits) -> Verdict:
    assert state.repositories is not None
    if not state.indices:
        return Verdict("there is no index to back up")
    required, own = _policy(state).repositories, own_repositories(state)
    if not required and not own:
        detail = "no snapshot repository is registered"
        if state.repositories:
            detail = f"all snapshot repositories are read-only: {format_list(r.name for r in state.repositories)}"
        finding = Finding("repositories", Severity.WARNING, detail)
        return Verdict(detail, (finding,), advice=[Advice("es.backup.no_repository")])
    groups = {name: [r for r in own if r.name == name] for name in required}
    groups = groups or {own[0].name if len(own) == 1 else "all repositories": list(own)}
    threshold = age_limit(limits, _policy(state).max_age_h)
    verdicts = [_evaluate_age(state, name, repositories, threshold) for name, repositories in groups.items()]
    return Verdict(
        "; ".join(verdict.summary for verdict in verdicts),
        tuple(finding for verdict in verdicts for finding in verdict.findings if finding.severity is not Severity.OK),
        tuple(metric for verdict in verdicts for metric in verdict.metrics),
        advice=[_diagnose_age(state, own)],
    )


def _evaluate_age(state: EsState, name: str, repositories: Sequence[Repository], threshold: Threshold) -> Verdict:
    """Evaluate the newest usable snapshot, and each index whose newest snapshot has a worse severity than that."""
    if (usable := newest_usable(repositories)) is None:
        severity, detail = _explain_no_snapshot(repositories)
        return Verdict(f"{name}: {detail}", (Finding(name, severity, detail),))

    def finding(subject: str, repository: Repository, snapshot: Snapshot) -> Finding:
        age_s = _age_s(state, snapshot)
        kind = "successful" if snapshot.state == SUCCESS else f"usable ({snapshot.state})"
        detail = f"the newest {kind} snapshot, {repository.name}/{snapshot.name}, is {format_duration(age_s)} old"
        return Finding(subject, threshold.severity(age_s), detail)

    newest = finding(name, *usable)
    by_index = newest_by_index(repositories, user_indices(state.indices or ()))
    oldest_s = max(_age_s(state, snapshot) for _, snapshot in by_index.values() or [usable])
    older = [
        f for index in sorted(by_index) if (f := finding(index, *by_index[index])).severity.rank > newest.severity.rank
    ]
    summary = f"{name}: {newest.detail}"
    if older:
        summary = (
            f"{name}: the newest snapshot of {format_list((f.object for f in older), _SHOWN)} is up to "
            f"{format_duration(oldest_s)} old"
        )
    return Verdict(summary, (newest, *older), (threshold.metric(round(oldest_s), f"snapshot_age {usable[0].name}"),))


def _explain_no_snapshot(repositories: Sequence[Repository]) -> tuple[Severity, str]:
    if not repositories:
        return Severity.CRITICAL, "the repository is not registered"
    if unreadable := [f"{r.name} cannot be read: {r.error}" for r in repositories if r.error]:
        return Severity.UNKNOWN, "; ".join(unreadable)
    counts = Counter("without any index" if s.state == SUCCESS else s.state for r in repositories for s in r.snapshots)
    return Severity.CRITICAL, ", ".join(["no usable snapshot", *(f"{count} {kind}" for kind, count in counts.items())])


def _diagnose_age(state: EsState, own: Sequence[Repository]) -> Advice | None:
    registered = {repository.name for repository in state.repositories or ()}
    if absent := [name for name in _policy(state).repositories if name not in registered]:
        return Advice("es.backup.not_registered", repository=absent[0])
    snapshots = sorted((s for repository in own for s in repository.snapshots), key=lambda s: s.started_at)
    if running := next((snapshot for snapshot in snapshots if snapshot.state in RUNNING), None):
        if _age_s(state, running) > 12 * 3600:
            return Advice("es.backup.running_too_long", snapshot=running.name)
        return Advice("es.backup.running")
    if any(repository.error for repository in own):
        return Advice("es.backup.unreadable")
    if not snapshots:
        return next((Advice("es.backup.empty_repository", repository=name) for name in _empty_repositories(own)), None)
    return Advice("es.backup.newest_failed") if snapshots[-1].state != SUCCESS else None


def check_missing(state: EsState, limits: Limits) -> Verdict:
    assert state.repositories is not None
    assert state.indices is not None
    deleted = {f"{repository.name}/{name}" for repository in state.repositories for name in repository.lacks}
    orphans = [
        Finding(
            i.name,
            Severity.CRITICAL,
            f"mounted from the deleted snapshot {i.mounted_from}; lost when its node restarts",
        )
        for i in state.indices
        if i.mounted_from in deleted
    ]
    verdict = _evaluate_coverage(state, user_indices(state.indices))
    if orphans:
        summary = (
            f"mounted from deleted snapshots, and lost at the next restart: "
            f"{format_list((f.object for f in orphans), _SHOWN)}"
        )
        return Verdict(summary, (*orphans, *verdict.findings), advice=[Advice("es.backup.mounted_snapshot_deleted")])
    mounted = [index.name for index in state.indices if index.mounted_from]
    return replace(verdict, notices=[Advice("es.backup.mounted_indices", indices=mounted)]) if mounted else verdict


def _evaluate_coverage(state: EsState, indices: Sequence[Index]) -> Verdict:
    if not indices:
        return Verdict("there is no index to back up")
    own = own_repositories(state)
    if (newest := newest_usable(own)) is None:
        return Verdict("not evaluated, because no usable snapshot was found (see ES_BACKUP_AGE)")
    covered = newest_by_index(own, indices)
    grace_start = state.taken_at - timedelta(hours=_policy(state).max_age_h)
    missing = [i.name for i in indices if i.name not in covered and not (i.created_at and i.created_at > grace_start)]
    if not missing:
        summary = f"{len(covered)} of {plural(len(indices), 'index', 'indices')} in a successful snapshot"
        return Verdict(summary if len(covered) == len(indices) else f"{summary}; the others are too new")
    severity, detail = _describe_missing(own)
    other_data = _diagnose_other_data(state, newest[1]) if not covered and severity is Severity.WARNING else None
    return Verdict(
        f"{plural(len(missing), 'index', 'indices')} {detail}: {format_list(missing, _SHOWN)}",
        tuple(Finding(name, severity, detail) for name in missing),
        advice=[_diagnose_partial(own, missing), other_data],
    )


def _describe_missing(repositories: Sequence[Repository]) -> tuple[Severity, str]:
    if unreadable := [repository.name for repository in repositories if repository.error]:
        return Severity.UNKNOWN, f"in no readable snapshot ({format_list(unreadable)} cannot be read)"
    if not all(repository.complete for repository in repositories):
        return Severity.WARNING, f"in none of the newest {sum(len(r.snapshots) for r in repositories)} snapshots"
    return Severity.WARNING, "in no successful snapshot"


def _diagnose_partial(repositories: Iterable[Repository], missing: Collection[str]) -> Advice | None:
    failed = {
        name for r in repositories for snapshot in _finished(r)[:1] for name in snapshot.in_part or ()
    }.intersection(missing)
    return Advice("es.backup.indices_failed", indices=sorted(failed)) if failed else None


def _diagnose_other_data(state: EsState, snapshot: Snapshot) -> Advice | None:
    """Recognize a cluster that has none of the snapshot's indices. System indices exist in every cluster."""
    saved = {name for name in snapshot.indices or () if not is_system_index(name)}
    if not saved or any(index.name in saved for index in state.indices or ()):
        return None
    return Advice("es.backup.other_data", snapshot=snapshot.name)


def check_failed(state: EsState, limits: Limits) -> Verdict:
    assert state.repositories is not None
    own = own_repositories(state)
    shared = list(_evaluate_shared_locations(state.repositories))
    findings = (*shared, *(f for r in state.repositories for f in _evaluate_repository(r, is_own=r in own)))
    if findings:
        causes = [Advice("es.backup.shared_location")] if shared else _diagnose_failure(state.repositories, own)
        return Verdict(summarize(findings), findings, advice=[*causes, *_diagnose_busy_repositories(state)])
    if empty := _empty_repositories(state.repositories):
        return Verdict(f"no snapshot has failed; {format_list(empty)} lists none")
    return Verdict(
        "the last snapshot in every repository succeeded" if state.repositories else "there is no repository"
    )


def _evaluate_shared_locations(repositories: Iterable[Repository]) -> Iterator[Finding]:
    writable = (repository for repository in repositories if repository.location and not repository.read_only)
    for location, (first, *others) in group_by(writable, lambda repository: repository.location).items():
        if others:
            detail = (
                f"shares {location} with {format_list(r.name for r in others)}, so each can corrupt the "
                f"other's snapshots"
            )
            yield Finding(first.name, Severity.WARNING, detail)


def _evaluate_repository(repository: Repository, *, is_own: bool) -> Iterator[Finding]:
    if repository.error:
        yield Finding(repository.name, Severity.WARNING, f"cannot be read: {repository.error}")
    if repository.damaged:
        yield Finding(repository.name, Severity.WARNING, f"one snapshot cannot be read: {repository.damaged}")
    if repository.failed_drill:
        yield Finding(repository.name, Severity.WARNING, repository.failed_drill)
    if is_own and (snapshot := _last_failed(repository)):
        yield Finding(f"{repository.name}/{snapshot.name}", Severity.WARNING, _describe_outcome(snapshot))


def _last_failed(repository: Repository) -> Snapshot | None:
    return next((snapshot for snapshot in _finished(repository)[:1] if snapshot.state != SUCCESS), None)


def _describe_outcome(snapshot: Snapshot) -> str:
    parts = [snapshot.state]
    if snapshot.total_shards and snapshot.failed_shards is not None:
        parts.append(f"{snapshot.failed_shards} of {snapshot.total_shards} shards failed")
    if is_usable(snapshot):
        complete = len(snapshot.indices or ()) - len(snapshot.in_part or ())
        parts.append(f"{plural(complete, 'index', 'indices')} complete")
    return ": ".join(filter(None, (", ".join(parts), snapshot.reason)))


def _diagnose_failure(repositories: Sequence[Repository], own: Sequence[Repository]) -> list[Advice]:
    reasons = [snapshot.reason for snapshot in map(_last_failed, own) if snapshot]
    errors = " ".join(
        filter(None, (*reasons, *(text for r in repositories for text in (r.error, r.damaged, r.failed_drill))))
    )
    if not any(repository.damaged for repository in repositories):
        return [diagnose_snapshot_error(errors) or _diagnose_unknown_error(repositories, own)]
    if access := diagnose_access_error(errors):
        return [Advice("es.backup.may_be_intact"), access]
    return [Advice("es.backup.unreadable_snapshot")]


def _diagnose_unknown_error(repositories: Sequence[Repository], own: Sequence[Repository]) -> Advice:
    if unreadable := next((repository.name for repository in repositories if repository.error), None):
        return Advice("es.backup.verify_repository", repository=unreadable)
    if any(repository.failed_drill for repository in repositories):
        return Advice("es.backup.restore_test_failed")
    return _diagnose_repeated(own) or Advice("es.backup.unknown_failure")


def _diagnose_repeated(repositories: Iterable[Repository]) -> Advice | None:
    for repository in repositories:
        failed = [set(snapshot.in_part or ()) for snapshot in _finished(repository)[:2]]
        if len(failed) == 2 and (both := failed[0] & failed[1]):
            return Advice("es.backup.repeated_failure", indices=sorted(both))
    return None


def _diagnose_busy_repositories(state: EsState) -> Iterator[Advice]:
    """Find operations in unreadable repositories. The cluster refuses to change a repository that is in use."""
    for name in (repository.name for repository in state.repositories or () if repository.error):
        if snapshot := next((r.name for r in state.running_snapshots or () if r.repository == name), None):
            yield Advice("es.backup.locked_by_snapshot", repository=name, snapshot=snapshot)
        elif any(deletion.repository == name for deletion in state.snapshot_deletions or ()):
            yield Advice("es.backup.locked_by_deletion", repository=name)


def check_restore_test_age(state: EsState, limits: Limits) -> Verdict:
    assert state.repositories is not None
    policy = _policy(state)
    repositories = [r for r in state.repositories if not policy.repositories or r.name in policy.repositories]
    last_test = max((r.proved_at for r in repositories if r.proved_at), default=None)
    name = repositories[0].name if len(repositories) == 1 else "all repositories"
    return evaluate_restore_test_age(name, last_test, state.taken_at, limits, policy.proved_max_age_d)


CHECKS: tuple[Check[EsState], ...] = (
    Check("ES_BACKUP_AGE", check_age, needs=("repositories", "indices"), thresholds=(AGE,)),
    Check("ES_BACKUP_MISSING", check_missing, needs=("repositories", "indices")),
    Check("ES_BACKUP_FAILED", check_failed, needs=("repositories",), uses=("running_snapshots", "snapshot_deletions")),
    Check("ES_BACKUP_PROVED_AGE", check_restore_test_age, needs=("repositories",), thresholds=(RESTORE_TEST_AGE,)),
)
