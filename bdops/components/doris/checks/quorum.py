"""DORIS_FE_QUORUM: the FEs must have one master and a majority of followers."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial

from bdops.checks.advice import Advice
from bdops.checks.model import Finding, Limits, LowIsBad, Severity, Verdict
from bdops.components.doris import facts
from bdops.components.doris.checks.common import unknown_verdict
from bdops.components.doris.state import (
    DorisState,
    Frontend,
    short_name,
)
from bdops.core.quorum import Quorum
from bdops.core.units import format_list, plural

QUORUM = "the quorum"


def check_quorum(state: DorisState, limits: Limits) -> Verdict:
    if state.frontends is None:
        return _verdict_from_metrics(state)
    if rivals := facts.rival_masters(state):
        return _split_brain_verdict(rivals)
    quorum, master = facts.follower_quorum(state), facts.find_master(state)
    if not quorum.configured:
        if master:
            return unknown_verdict(facts.NO_VOTER)
        return Verdict(DorisState.NO_LEADER, (Finding(QUORUM, Severity.CRITICAL, facts.NO_VOTER),))
    counts = f"{len(quorum.caught_up)} of {plural(len(quorum.configured), 'follower')} up, {quorum.needed} needed"
    summary = f"{counts}; the master is {master.name}" if master else f"{DorisState.NO_LEADER}; {counts}"
    metrics = (LowIsBad("followers", len(quorum.caught_up), "", None, quorum.needed - 1),)
    findings, advice = _evaluate(state, quorum, master)
    return Verdict(summary, findings, metrics, advice=[advice])


def _evaluate(state: DorisState, quorum: Quorum, master: Frontend | None) -> tuple[tuple[Finding, ...], Advice | None]:
    missing = [fe for fe in facts.voters(state) if fe.address not in quorum.caught_up]
    finding = partial(Finding, QUORUM, blames=tuple(name for fe in missing for name in fe.blames))
    if master is None or not quorum.has_majority:
        advice = _diagnose_no_master(state) if quorum.has_majority else None
        return (finding(Severity.CRITICAL, "loads and schema changes fail"),), advice
    if misdirected := facts.misdirected_frontends(state):
        findings = tuple(
            Finding(short_name(name), Severity.WARNING, f"follows {fe.name}, but the master is {master.name}", (name,))
            for name, fe in misdirected.items()
        )
        return findings, Advice("doris.fe_quorum.wrong_master")
    if quorum.spare == 0 and missing:
        return (finding(Severity.WARNING, "the loss of one more follower stops all loads"),), None
    if len(quorum.configured) == 2:
        return (finding(Severity.WARNING, "the loss of either follower stops all loads"),), _diagnose_two_followers(
            state
        )
    return (), None


def _split_brain_verdict(rivals: Mapping[str, Sequence[str]]) -> Verdict:
    findings = tuple(
        Finding(
            master, Severity.CRITICAL, f"is the master for {format_list(map(short_name, followers))}", tuple(followers)
        )
        for master, followers in rivals.items()
    )
    return Verdict(
        f"the FEs follow {len(rivals)} different masters", findings, advice=[Advice("doris.fe_quorum.split_brain")]
    )


def _verdict_from_metrics(state: DorisState) -> Verdict:
    """Evaluate the quorum without the list of FEs, which an FE may never return while it has no master."""
    if not facts.lacks_master(state):
        return unknown_verdict(f"the list of FEs is unavailable: {state.unread.get('frontends', 'not read')}")
    finding = Finding(QUORUM, Severity.CRITICAL, "no FE in the inventory reports that it is the master")
    return Verdict(DorisState.NO_LEADER, (finding,), advice=[Advice("doris.fe_quorum.no_election")])


def _diagnose_no_master(state: DorisState) -> Advice:
    address = next((server.follows for server in state.servers or () if server.follows), None)
    if address is None:
        return Advice("doris.fe_quorum.no_election")
    # A restart is advised only for a master that is known not to respond.
    if any(fe.address == address and facts.responds(state, fe) is False for fe in state.frontends or ()):
        return Advice("doris.fe_quorum.master_not_responding", master=address)
    return Advice("doris.fe_quorum.master_not_queried", master=address)


def _diagnose_two_followers(state: DorisState) -> Advice:
    voters = facts.voters(state)
    if not_joined := [fe.name for fe in state.frontends or () if fe.votes and fe not in voters]:
        return Advice("doris.fe_quorum.not_joined", servers=not_joined)
    return Advice("doris.fe_quorum.two_followers")
