"""Lifecycle management of indices (ILM, and ISM of OpenSearch) and of snapshots (SLM): does it run, and get on?"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence

from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Verdict
from bdops.components.es.checks.unassigned_causes import asking_for_too_many, fewer_copies
from bdops.components.es.client.names import escape
from bdops.components.es.client.snapshot_errors import mended_by
from bdops.components.es.collect.lifecycle import FOR_SNAPSHOT, ROLLS_OVER
from bdops.components.es.facts.allocation import INDEX, SAME_HOST, Allocation
from bdops.components.es.facts.movement import CURES, Movement
from bdops.components.es.state import EsState, Lifecycle, StuckIndex
from bdops.core.units import format_duration, format_list, plural

_RUNS = "RUNNING"
_MOST_ASKED = 20
"""Of so many indices that wait the rules are asked: thousands wait for the same reason."""
_ALIAS = (
    "the newest index of the series must have the alias of its policy, to be written through: `POST _aliases` "
    "with `is_write_index: true`. One that is written to no more: `index.lifecycle.indexing_complete: true`"
)
_ALIAS_OF_ISM = (
    "the newest index of the series must name its alias in `plugins.index_state_management.rollover_alias`, and be "
    "written through it: `POST _aliases` with `is_write_index: true`. One that is written to no more: "
    "`plugins.index_state_management.rollover_skip: true`"
)
_CAUSES: tuple[tuple[str, str], ...] = (
    (
        r"is the write index for data stream",
        (
            "`POST DATA_STREAM/_rollover`: then it is no longer the one that is written to, and is deleted. Give the "
            "policy a `rollover` (`max_age`) in its phase `hot`, and it does so itself. Its documents are lost then: "
            "do so only if nobody needs them"
        ),
    ),
    (
        r"failed to copy alias|at least one alias action",
        (
            "the rollover is done, so do not repeat it: only the other aliases were not copied to the new index. If "
            "there are none, take `copy_alias` out of the policy, and give the index that version: `POST "
            "_plugins/_ism/change_policy/INDEX`"
        ),
    ),
    (r"alias|rollover target", _ALIAS),
    (
        r"does not match pattern",
        (
            "only an index whose name ends in a number (`logs-000001`) can be rolled over: write to a new one of such "
            "a name behind the alias"
        ),
    ),
    (r"maximum (?:normal |frozen )?(?:index )?shards open", "there is no room for another index: see ES_SHARD_LIMIT"),
    (
        r"read-only|FORBIDDEN|flood-stage|disk usage exceeded",
        "the index is blocked: see ES_READ_ONLY_BLOCK and ES_DISK",
    ),
    (
        r"policy \[.*\] does not exist",
        "its policy was deleted: make it again, or let the index go from it (`POST INDEX/_ilm/remove`)",
    ),
    (
        r"already exists",
        "the index that it is to make is there already, from an earlier try: see that it is empty, and delete it",
    ),
    (
        r"Action timed out",
        (
            "the action took longer than its `timeout` in the policy. It may still run: `GET _cat/tasks?v`. Let it "
            "end, and raise the `timeout` for the next indices. A `force_merge` that runs no more, and left too many "
            "segments (`GET _cat/segments/INDEX`): `POST INDEX/_forcemerge` with the policy's `max_num_segments`, if "
            "the disks have room for a second copy of the shards"
        ),
    ),
    (r"repository|snapshot", "its snapshot cannot be taken or found: see ES_BACKUP_FAILED"),
    (r"license|licence", "the licence has not what the policy asks for: see ES_LICENSE"),
    (
        r"timed out|timeout|Data too large|circuit",
        "the master or a node was too busy: see ES_PENDING_TASKS and ES_HEAP",
    ),
)
"""By the reasons that the servers give; what fits first counts."""


_NOT_RUN = (
    "OpenSearch does not run these policies. It waits while ES_STATUS is red, and while nodes have different versions "
    "(ES_VERSIONS). Else take the policy off an index, and give it back: `POST _plugins/_ism/remove/INDEX`, then "
    "`POST _plugins/_ism/add/INDEX` with its `policy_id`"
)
_ISM_ON = "if no restore or upgrade is under way that needs it: `PUT _cluster/settings` with `null` for it"
_ISM = ("plugins.index_state_management.enabled", "opendistro.index_state_management.enabled")


_NOT_DELETED = (
    "take a snapshot first, unless ES_BACKUP_AGE is OK. Then delete the old ones now, while none is being taken: "
    "`POST _slm/_execute_retention`. If they go, a snapshot was running whenever it was time to delete: set "
    "`slm.retention_schedule` to another hour. If they stay, the elected master's log says why "
    "(`SnapshotRetentionTask`): the repository of another policy may be gone. What only the old ones have is lost "
    "with them"
)
_SM = (
    "search the logs of the nodes for `snapshotmanagement`: OpenSearch keeps few reasons. It works with the rights of "
    "who made the policy: may they still do this? Until it works: `bdops es snapshot create` and `prune --match`"
)


_MAKE_ALIAS = (
    "stop Graylog, and keep what the index holds: `POST _reindex` into the newest index of its set, or into PREFIX_0 "
    "if there is none. Only when all documents are there, delete it. Start Graylog's leader first: it makes the alias. "
    "Then recalculate the index ranges. `action.auto_create_index` (`-*_deflector,+*`) prevents it"
)


def _no_aliases(state: EsState) -> Iterator[Finding]:
    """Graylog rotates `PREFIX_N` behind the alias `PREFIX_deflector`. A write while that is missing makes an index."""
    names = [i.name for i in state.indices or ()]
    for name in names:
        prefix = name.removesuffix("_deflector")
        if prefix != name and any(re.fullmatch(rf"(?:{re.escape(prefix)}|gl-events)_\d+|graylog_.*", n) for n in names):
            yield Finding(name, Severity.WARNING, "is an index, where Graylog needs an alias: it is never rotated")


def _lifecycle(state: EsState, limits: Limits) -> Verdict | None:
    assert state.lifecycle is not None
    found = state.lifecycle
    if off := next((name for name in _ISM if state.settings and state.settings.value(name) == "false"), None):
        text = "false: OpenSearch rolls over and deletes no index by its policy, and disks fill up"
        return Verdict(f"{off} is {text}", (Finding(off, Severity.WARNING, text),), hint=_ISM_ON)
    no_aliases = tuple(_no_aliases(state))
    if found == Lifecycle() and not no_aliases:
        return None
    stopped, failing = tuple(_stopped(found)), (*no_aliases, *_failing(found), *_not_deleting(found))
    findings = (*stopped, *failing, *(_not_getting_on(state, s) for s in found.stuck))
    metrics = (Metric("stuck_indices", len(found.stuck)),)
    if not findings:
        kept = f"; {_left_out(found)}" if found.left_out else ""
        return Verdict(f"indices and snapshots are managed{kept}{_due(found)}", metrics=metrics)
    # Who starts it again need not care yet what failed before.
    calls = " and ".join(f"`POST _{f.object.lower()}/start`" for f in stopped)
    start = f"if no restore or upgrade is under way that needs it: {calls}" if stopped else None
    hint = start or (_MAKE_ALIAS if no_aliases else _mend(state, found))
    return Verdict("; ".join(_summed_up((*stopped, *failing), found.stuck)), findings, metrics, hint=hint)


def _left_out(found: Lifecycle) -> str:
    """No alarm: somebody may want to keep them."""
    many = plural(len(found.left_out), "older index has", "older indices have")
    return f"{many} no policy, as newer ones do, and stay for ever: {format_list(found.left_out, 3)}"


def _due(found: Lifecycle) -> str:
    """No alarm either: a policy does not delete when it takes a snapshot."""
    names = [s.name for s in found.schedules if s.due]
    if not names:
        return ""
    return (
        f"; {format_list(names, 3)}: more snapshots than the policy keeps, until old ones are deleted next "
        "(`slm.retention_schedule`, by default once a day)"
    )


def _summed_up(others: Sequence[Finding], every: Iterable[StuckIndex]) -> Iterator[str]:
    """Hundreds of indices with one reason are one thing to know."""
    if others:
        yield format_list((f"{f.object} {f.detail}" for f in others), 3)
    reasons: dict[str, list[str]] = defaultdict(list)
    for stuck in every:
        reasons[_at(stuck) + (f" failed: {stuck.error}" if stuck.error else " does not end")].append(stuck.index)
    for reason, names in list(reasons.items())[:3]:
        yield f"{plural(len(names), 'index', 'indices')}, {reason}: {format_list(names, 3)}"


def _at(stuck: StuckIndex) -> str:
    return "/".join(part for part in (stuck.action, stuck.step) if part) or "its policy"


def _not_getting_on(state: EsState, stuck: StuckIndex) -> Finding:
    for_s = (state.taken_at - stuck.since).total_seconds() if stuck.since else None
    since = f", at it for {format_duration(for_s)}" if for_s and for_s > 0 else ""
    told = f": {stuck.waits_for}" if stuck.waits_for else ""
    text = f"{_at(stuck)} failed: {stuck.error}{since}" if stuck.error else f"{_at(stuck)} does not end{since}{told}"
    return Finding(stuck.index, Severity.WARNING, text)


def _mend(state: EsState, found: Lifecycle) -> str | None:
    """What helps the snapshots, else most of the indices that failed."""
    homeless = next((s.name for s in found.schedules if "RepositoryMissing" in (s.error or "")), None)
    if homeless and any(s.undeleted for s in found.schedules):
        return (
            f"the repository of policy {homeless} is missing, which can keep all policies from deleting.\n"
            "Once that is mended, all that is overdue goes at 01:30 UTC: take a snapshot first, unless ES_BACKUP_AGE "
            "is OK. Then register it again (`bdops es repository register`), or, if nobody needs that policy, "
            f"`DELETE _slm/policy/{escape(homeless)}`. Does `GET _snapshot` list it? Then `failed to create "
            "repository` in the "
            "logs says why a node has not set it up"
        )
    for schedule in found.schedules:
        if helps := mended_by(f"{schedule.error or ''} {schedule.undeleted or ''}"):
            return helps
    if any(s.error or s.undeleted for s in found.schedules) and not _is_slm(found):
        return _SM
    if any(s.undeleted for s in found.schedules) and not any(s.failures for s in found.schedules):
        return _NOT_DELETED
    failed = [s for s in found.stuck if s.error]
    if not failed:
        if not found.stuck:
            return None
        if due := next((s.index for s in found.stuck if s.step == ROLLS_OVER), None):
            return (
                f"`GET {escape(due)}/_ilm/explain` names its policy. Has that no `rollover` any more? Put it "
                "back. Or roll "
                "over by hand (`POST ALIAS/_rollover`), then send the index to its next phase with `POST "
                f"_ilm/move/{escape(due)}`: that phase may delete it with its documents, so read the policy "
                "first. If the "
                "policy has one, read the master's log"
            )
        if any(s.action == "rollover" for s in found.stuck):
            return _NOT_RUN
        if step := _too_few_nodes(state, found.stuck):
            return step
        if gone := next((s for s in found.stuck if "shrunk index to be created" in s.waits_for), None):
            return (
                f"the smaller index is not there, and nobody makes it any more: send {gone.index} back to the step "
                f"`shrink` with `POST _ilm/move/{escape(gone.index)}`, which wants the phase, action and name "
                "of both steps "
                f"(`GET {escape(gone.index)}/_ilm/explain`)"
            )
        if any(s.action == FOR_SNAPSHOT for s in found.stuck):
            return (
                "they are deleted only after a good snapshot of the policy that is named, begun since they wait: `POST "
                "_slm/policy/NAME/_execute` takes one now. Does it fail? See ES_BACKUP_FAILED"
            )
        return _by_rule(state, found.stuck) or _by_step(found.stuck)
    causes: dict[str | None, int] = defaultdict(int)
    for stuck in failed:
        causes[next((text for sign, text in _CAUSES if re.search(sign, stuck.error or "")), None)] += 1
    cause = max(causes, key=lambda c: causes[c])
    if cause == _ALIAS and found.indices is None:
        cause = _ALIAS_OF_ISM
    again = "`POST _plugins/_ism/retry/INDEX`" if found.indices is None else "`POST INDEX/_ilm/retry`"
    return f"{cause or 'mend the reason that is named'}. Then {again}"


def _by_rule(state: EsState, every: Sequence[StuckIndex]) -> str | None:
    """The rule that keeps copies from the nodes that a policy has chosen, and what helps; None: none is known.

    A shrink waits for whatever node the filter names by now, and fails without one (`CheckShrinkReadyStep`).
    """
    waiting = [s for s in every if s.action in ("shrink", "allocate", "migrate")][:_MOST_ASKED]
    if not waiting or state.shards is None or state.members is None or state.indices is None:
        return None
    movement = Movement(state)
    for stuck in waiting:
        if no := movement.kept_out(stuck.index):
            cure = CURES.get(no.decider, "mend that")
            if stuck.action == "shrink" and no.decider in ("filter", "same_shard", "data_tier"):
                cure = f"set `{INDEX}require._id` to the ID of another node that may take all its shards, not to `null`"
                if no.decider == "same_shard":
                    cure += (
                        f". Or make `{SAME_HOST}` false, once awareness by an attribute keeps copies on several hosts"
                    )
            return (
                f"{stuck.index} cannot get to the nodes that its policy wants.\nThe rule: {no.why}. What helps: {cure}"
            )
    return None


def _by_step(every: Sequence[StuckIndex]) -> str:
    """What helps indices that wait without an error. Only some steps wait for copies to get a node."""
    if placed := next((s for s in every if re.search("allocat|migrat|shrink|tier|colou?r|green", _at(s))), None):
        return (
            "copies cannot go where the policy wants them: see ES_UNASSIGNED_SHARDS, ES_DISK, and whether the next "
            "tier has nodes. To shrink, one node must have room for all shards, twice. "
            f"`GET {escape(placed.index)}/_ilm/explain` says what it waits for"
        )
    if merged := next((s for s in every if s.step in ("forcemerge", "segment-count")), None):
        return (
            "a node merges few shards at a time: wait while `GET _cat/tasks?v&actions=*forcemerge*` shows any. If none "
            "runs, the merge may have been broken off, as when a shard moves: "
            f"`POST {escape(merged.index)}/_forcemerge?max_num_segments=N`, with the number of the policy. It "
            "needs free room "
            "of up to three times the shard (ES_DISK)"
        )
    return f"`GET {escape(every[0].index)}/_ilm/explain` says what it waits for, and the master's log may say why"


def _too_few_nodes(state: EsState, every: Iterable[StuckIndex]) -> str | None:
    """What helps copies that are to move to a tier with fewer nodes than there are copies; None: it has enough."""
    names = {s.index for s in every if s.action in ("migrate", "allocate")}
    step = next(fewer_copies(asking_for_too_many(state, Allocation(state), names)), None)
    return step and f"{step}; for the next ones the policy itself can: `allocate` with `number_of_replicas`"


def _stopped(found: Lifecycle) -> Iterator[Finding]:
    if found.indices not in (None, _RUNS):
        text = f"is {found.indices}: no index is rolled over, moved or deleted by its policy, and disks fill up"
        yield Finding("ILM", Severity.WARNING, text)
    if found.snapshots not in (None, _RUNS) and found.schedules:
        text = f"is {found.snapshots}: no snapshot is taken on schedule, and none is deleted"
        yield Finding("SLM", Severity.WARNING, text)


def _is_slm(found: Lifecycle) -> bool:
    """Whether the policies of snapshots are Elasticsearch's. OpenSearch tells no mode of its own."""
    return found.snapshots is not None or found.indices is not None


def _failing(found: Lifecycle) -> Iterator[Finding]:
    for schedule in found.schedules:
        if schedule.failures and _is_slm(found):
            good = schedule.last_success_at
            since = f"since its last good snapshot, {good:%Y-%m-%d %H:%M}" if good else "and never had a good snapshot"
            text = f"failed {plural(schedule.failures, 'time')} {since}: {schedule.error}"
            yield Finding(f"SLM policy {schedule.name}", Severity.WARNING, text)
        elif schedule.failures:
            text = f"failed to take its last snapshot: {schedule.error}"
            yield Finding(f"snapshot policy {schedule.name}", Severity.WARNING, text)


def _not_deleting(found: Lifecycle) -> Iterator[Finding]:
    kind = "SLM" if _is_slm(found) else "snapshot"
    for schedule in found.schedules:
        if schedule.undeleted:
            text = f"deletes no old snapshots: {schedule.undeleted}"
            yield Finding(f"{kind} policy {schedule.name}", Severity.WARNING, text)


CHECKS: tuple[Check[EsState], ...] = (
    Check(
        "ES_LIFECYCLE", _lifecycle, needs=("lifecycle",), uses=("settings", "indices", "members", "shards", "servers")
    ),
)
