"""Whether all servers have the same data: clients read from each, and any of them may lead."""

from __future__ import annotations

from collections.abc import Mapping

from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.ensemble import short
from bdops.components.zk.facts.servers import (
    LOST_PERCENT,
    ephemerals_alone,
    in_step,
    other_digests,
    other_trees,
    znodes_missing,
)
from bdops.components.zk.state import ZkState
from bdops.core.shell import command
from bdops.core.units import plural


def _data_differs(state: ZkState, limits: Limits) -> Verdict | None:
    """Servers in step whose tree is smaller than another's; None where fewer than two tell (ZK_DATA_SIZE says so)."""
    missing = znodes_missing(state)
    if len(missing) < 2:
        return None
    limit = limits["znodes_missing"]
    znodes = {s.name: s.znodes or 0 for s in state.servers or ()}
    fullest = max(missing, key=lambda name: znodes[name])
    findings = tuple(
        Finding(short(n), severity, f"{plural(znodes[n], 'znode')}, {short(fullest)} has {znodes[fullest]}", (n,))
        for n, share in missing.items()
        if (severity := limit.severity(share)) is not Severity.OK
    )
    less = len(findings)
    known = {f.object for f in findings}
    findings += tuple(
        Finding(short(n), Severity.WARNING, f"its data is not that of the others: {why}", (n,))
        for n, why in _other_data(state).items()
        if short(n) not in known
    )
    summary = (
        f"{plural(less, 'server')} with less data than {short(fullest)}"
        if less
        else f"{plural(len(findings), 'server')} with other data"
        if findings
        else f"{plural(len(missing), 'server')} with trees of similar size"
    )
    hint = _copy_anew(state) if findings and not less else None
    return Verdict(summary, findings, (limit.metric(max(missing.values())),), hint=hint)


def _other_data(state: ZkState) -> Mapping[str, str]:
    """Servers whose data is not that of most, with what tells it."""
    digests = {n: f"{plural(count, 'write')} gave another digest" for n, count in other_digests(state).items()}
    return {**digests, **other_trees(state)}


def _by_owner(state: ZkState) -> str:
    """What to do about servers that differ in ephemeral znodes alone: the owners tell which are right."""
    up = in_step(state)
    znodes = {s.name: s.znodes for s in state.servers or () if s.name in up and s.znodes is not None}
    one = min(other_trees(state))
    other = min(name for name, number in znodes.items() if number != znodes[one])
    return (
        "They differ in ephemeral znodes alone, and most need not be right. Compare "
        f"`{command('bdops zk tree', short(one), '--ephemerals')}` with that of {short(other)}. "
        "Does the program that owns such a "
        "znode still run in that session? Then the servers without it are wrong, else those that have it. Restart a "
        "wrong one that leads. Then stop the wrong ones, one after the other, move the `version-2` folders of dataDir "
        "and dataLogDir away, and start them"
    )


def _copy_anew(state: ZkState) -> str | None:
    """What to do about a few servers whose data is not that of most; None where nothing tells which are right.

    None too where no voter may stop now.
    """
    votes, up = ensemble.votes(state), in_step(state)
    if votes is None or votes.spare(up) < 1 or any(s.ephemerals is None for s in state.servers or () if s.name in up):
        return None
    if ephemerals_alone(state):
        return _by_owner(state)
    first, odd = ensemble.leader(state), _other_data(state)
    if first is None or len(odd) * 2 >= len(up):
        return None
    if first.name in odd and len(odd) > 1:
        return None  # another one of them might lead next, and be copied from
    one, *rest = sorted(map(short, odd))
    leads = f"Restart {one} first, so that another one leads. Then stop" if first.name in odd else "Stop"
    others = f"Once it has joined, do the same with {', then with '.join(rest)}. " if rest else ""
    return (
        f"{leads} {one}, move the `version-2` folders of dataDir and dataLogDir away, and start it: it copies all "
        f"from the leader. {others}Keep these folders for a while"
    )


CHECKS: tuple[Check[ZkState], ...] = (
    Check(
        "ZK_DATA_DIFFERS",
        _data_differs,
        needs=("servers",),
        thresholds=(Threshold("znodes_missing", "%", LOST_PERCENT, 50),),
    ),
)
