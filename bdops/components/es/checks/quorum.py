"""ES_MASTER_QUORUM: whether the voting configuration can survive the loss of a node."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Verdict
from bdops.components.es.checks.common import instances
from bdops.components.es.facts.nodes import missing_nodes, node_roles
from bdops.components.es.state import Coordination, EsState
from bdops.core.quorum import Quorum, majority
from bdops.core.units import format_list, plural

_MINIMUM_SETTING = "discovery.zen.minimum_master_nodes"


def check_quorum(state: EsState, limits: Limits) -> Verdict:
    assert state.coordination is not None
    assert state.members is not None
    coordination = state.coordination
    if not coordination.voting:
        return Verdict("unknown: the voting configuration is empty", severity=Severity.UNKNOWN)
    unreachable = {server.name for server in state.servers or () if server.error_kind == "unreachable"}
    up = (member.name for member in state.members if member.name not in unreachable)
    quorum = Quorum.of(coordination.voting, up, at_least=coordination.minimum)
    metrics = (
        Metric("voters", len(quorum.configured)),
        Metric("voters_up", len(quorum.caught_up)),
        Metric("voters_needed", quorum.needed),
        Metric("voters_spare", quorum.spare),
    )
    lost = _resolve_ids(state, sorted(quorum.configured - quorum.caught_up))
    problems = [*_evaluate_zen_minimum(state, coordination), *_evaluate_exclusions(state, coordination)]
    if not lost:
        problems += _evaluate_non_voters(state, quorum)
    findings = (*_evaluate_lost_voters(state, quorum, lost), *(finding for finding, _ in problems))
    healthy = f"{len(quorum.caught_up)} of {plural(len(quorum.configured), 'voter')} up, {quorum.needed} needed"
    summary = "; ".join(finding.detail for finding in findings) or healthy
    return Verdict(summary, findings, metrics, advice=[] if lost else [advice for _, advice in problems])


def _evaluate_lost_voters(state: EsState, quorum: Quorum, lost: Sequence[str]) -> Iterator[Finding]:
    blames = instances(state, lost) or instances(state, missing_nodes(state))
    down = (
        f"{len(lost)} of {plural(len(quorum.configured), 'voter')} down ({format_list(lost)}), {quorum.needed} needed"
    )
    if quorum.spare < 0:
        yield Finding("voting configuration", Severity.CRITICAL, f"{down}: no quorum", blames)
    elif lost:
        detail = down if quorum.spare else f"{down}: one more failure stops the cluster"
        yield Finding("voting configuration", Severity.WARNING, detail, blames)


def _evaluate_zen_minimum(state: EsState, coordination: Coordination) -> Iterator[tuple[Finding, Advice]]:
    """Compare `minimum_master_nodes`, which exists before Elasticsearch 7, with the majority."""
    if (minimum := coordination.minimum) is None:
        return
    known_roles = node_roles(state)
    # An absent node with unknown roles is listed as a voter, but may not be master-eligible.
    certain = sum(known_roles.get(name) is not None for name in coordination.voting)
    possible = len(coordination.voting)
    if certain and minimum < majority(certain):
        detail = f"{minimum} of {certain} masters can elect a master, so a split brain can lose data"
        advice = Advice("es.quorum.minimum_too_low", majority=majority(certain))
        yield Finding(_MINIMUM_SETTING, Severity.CRITICAL, detail), advice
    elif minimum > majority(possible):
        detail = f"{minimum} of {possible} masters are required, although {majority(possible)} are enough"
        advice = Advice("es.quorum.minimum_too_high", majority=majority(possible))
        yield Finding(_MINIMUM_SETTING, Severity.WARNING, detail), advice


def _evaluate_exclusions(state: EsState, coordination: Coordination) -> Iterator[tuple[Finding, Advice]]:
    if names := coordination.exclusions:
        detail = f"excluded from voting: {format_list(names)}"
        yield (
            Finding("voting exclusions", Severity.WARNING, detail, instances(state, names)),
            Advice("es.quorum.exclusions"),
        )


def _evaluate_non_voters(state: EsState, quorum: Quorum) -> Iterator[tuple[Finding, Advice]]:
    masters = [node.name for node in state.expected or () if "master" in node.roles]
    non_voters = [name for name in masters if name not in quorum.configured and name not in missing_nodes(state)]
    # With an even number of masters, Elasticsearch leaves one out of the configuration on purpose.
    allowed = 1 if len(masters) % 2 == 0 else 0
    if allowed < len(non_voters) < len(masters):
        detail = f"master-eligible in the inventory, but not voting: {format_list(non_voters)}"
        finding = Finding("voting configuration", Severity.WARNING, detail, instances(state, non_voters))
        yield finding, Advice("es.quorum.not_voting", nodes=non_voters)


def _resolve_ids(state: EsState, voters: list[str]) -> list[str]:
    """Replace the IDs of voters that have left with node names, if the missing nodes match them in number."""
    expected = {node.name: node for node in state.expected or ()}
    ids = [voter for voter in voters if voter not in expected]
    candidates = [
        name
        for name in missing_nodes(state)
        if name not in voters and "master" in (expected[name].roles or ("master",))
    ]
    return sorted({*voters} - {*ids} | {*candidates}) if ids and len(ids) == len(candidates) else voters


CHECKS: tuple[Check[EsState], ...] = (Check("ES_MASTER_QUORUM", check_quorum, needs=("coordination", "members")),)
