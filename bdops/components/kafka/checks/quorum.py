"""Check that the metadata quorum has a leader and that all servers follow it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.kafka.checks.common import format_count_of_total, labels
from bdops.components.kafka.facts.cluster import (
    FLAPPING_ELECTIONS,
    VOTELESS_REASON,
    blamed_instances,
    broker_label,
    broker_labels,
    controller_changes,
    describe_controller_changes,
    instance_names,
)
from bdops.components.kafka.state import KafkaState, MetadataQuorum, Voter
from bdops.core.quorum import Quorum
from bdops.core.units import format_duration, plural


def caught_up(voter: Voter, limit_ms: float) -> bool:
    """Return whether a voter is close enough to the leader to count toward a majority."""
    if voter.lag_ms is not None:
        return voter.lag_ms < limit_ms
    return voter.lag == 0


def _check_quorum(state: KafkaState, limits: Limits) -> Verdict:
    assert state.quorum is not None
    severity = limits["elections"].severity(controller_changes(state))
    flapping = () if severity is Severity.OK else (Finding("controller", severity, describe_controller_changes(state)),)
    if state.quorum.by_zookeeper:
        return _zookeeper_controller_verdict(state, state.quorum.leader_id, flapping)
    if state.quorum.leader_id is None:
        return _no_leader_verdict(state)
    if not state.quorum.voters:
        return Verdict("the state lists no voters", severity=Severity.UNKNOWN)
    return _voters_verdict(state, state.quorum, limits["behind"], flapping)


def _zookeeper_controller_verdict(state: KafkaState, controller: int | None, flapping: tuple[Finding, ...]) -> Verdict:
    if controller is None:
        return Verdict(
            "no broker is the controller, so no leader can be elected",
            (Finding("controller", Severity.CRITICAL, "the brokers respond, but none is the controller"), *flapping),
            advice=[Advice("kafka.quorum.no_zookeeper_controller")],
        )
    if flapping:
        return Verdict(describe_controller_changes(state), flapping, advice=[Advice("kafka.quorum.flapping")])
    return Verdict(f"broker {broker_label(controller, instance_names(state))} is the controller (ZooKeeper mode)")


def _no_leader_verdict(state: KafkaState) -> Verdict:
    failed = tuple(s.name for s in state.servers or () if s.error)
    controllers = {s.name for s in state.expected or () if "controller" in s.roles}
    responding = {s.name for s in state.servers or () if not s.error} & controllers
    is_migrating = any(s.by_zookeeper for s in state.servers or ())
    effect = "the KRaft migration cannot continue" if is_migrating else "no partition leader can be elected"
    return Verdict(
        f"the metadata quorum has no leader, so {effect}",
        (Finding("metadata quorum", Severity.CRITICAL, "none of the responding controllers is the leader", failed),),
        advice=[Advice("kafka.quorum.election_fails")] if 2 * len(responding) > len(controllers) else [],
    )


def _voters_verdict(
    state: KafkaState, metadata: MetadataQuorum, limit: Threshold, flapping: tuple[Finding, ...]
) -> Verdict:
    names, voters = instance_names(state), metadata.voters
    lagging = [v for v in voters if not caught_up(v, limit.critical or float("inf"))]
    quorum = Quorum.of((str(v.id) for v in voters), (str(v.id) for v in voters if v not in lagging))
    severity = Severity.WARNING if quorum.has_majority else Severity.CRITICAL
    mismatches = tuple(_inventory_mismatches(state, metadata))
    findings = [
        Finding(
            f"voter {broker_label(v.id, names)}",
            severity,
            VOTELESS_REASON if v.id in metadata.voteless else _describe_lag(v),
            blamed_instances((v.id,), names),
        )
        for v in lagging
    ]
    if lagging:
        summary = (
            f"{format_count_of_total(len(lagging), len(voters), 'voter')} behind; the quorum needs "
            f"{quorum.needed} in sync"
        )
    elif mismatches:
        summary = "the voters differ from the controllers in the inventory"
    elif flapping:
        summary = describe_controller_changes(state)
    else:
        summary = (
            f"{plural(len(voters), 'voter')} in sync; the leader is {broker_label(metadata.leader_id or 0, names)}"
        )
    metrics = (
        Metric("voters", len(voters)),
        Metric("voters_caught_up", len(quorum.caught_up)),
        Metric("spare", quorum.spare),
    )
    advice = [
        _diagnose_voters(state, metadata, [v.id for v in lagging], quorum),
        Advice("kafka.quorum.flapping") if flapping else None,
    ]
    return Verdict(summary, (*findings, *mismatches, *flapping), metrics, advice=advice)


def _describe_lag(voter: Voter) -> str:
    if voter.lag_ms is None:
        return "has never fetched from the leader"
    records = "" if voter.lag is None else f" ({plural(voter.lag, 'record')})"
    return f"{format_duration(voter.lag_ms / 1000)} behind{records}"


def _diagnose_voters(
    state: KafkaState, metadata: MetadataQuorum, lagging: Sequence[int], quorum: Quorum
) -> Advice | None:
    if lagging and metadata.voteless.issuperset(lagging):
        return Advice("kafka.quorum.disk_replaced", controller=lagging[0])
    if lagging:
        return Advice("kafka.quorum.voter_behind", controllers=labels(state, lagging)) if quorum.has_majority else None
    voters = {v.id for v in metadata.voters}
    others = [s.node_id for s in state.expected or () if "controller" in s.roles and s.node_id not in voters]
    if others and others[0] is not None:
        return Advice("kafka.quorum.not_a_voter", controller=others[0])
    return None


def _inventory_mismatches(state: KafkaState, metadata: MetadataQuorum) -> Iterator[Finding]:
    """Compare the voters with the inventory's controllers, if all of those have a `node_id`."""
    servers = [s for s in state.expected or () if "controller" in s.roles and s.name not in state.decommissioned]
    controllers = {s.node_id: s.name for s in servers if s.node_id is not None}
    if state.expected is None or len(controllers) < len(servers):
        return
    voters = {v.id for v in metadata.voters}
    for node_id in sorted(voters - controllers.keys()):
        label = broker_label(node_id, instance_names(state))
        yield Finding(f"voter {label}", Severity.WARNING, "not a controller in the inventory")
    for node_id in sorted(controllers.keys() - voters):
        name = controllers[node_id]
        yield Finding(name, Severity.WARNING, f"controller {node_id} is not a voter", (name,))


def _is_removed(state: KafkaState, observer: int) -> bool:
    """Return whether an observer is no longer a member. The leader lists an unregistered broker for five minutes."""
    if state.brokers is None or any(b.id == observer for b in state.brokers):
        return False
    return not any(
        "controller" in s.roles and s.node_id in (observer, None) and "broker" not in s.roles
        for s in state.expected or ()
    )


def _followers(state: KafkaState, quorum: MetadataQuorum) -> Iterator[tuple[str, Voter]]:
    """Yield the role and status of each server whose lag matters."""
    for voter in quorum.voters:
        if voter.id != quorum.leader_id and voter.id not in quorum.voteless:
            yield "voter", voter
    for observer in quorum.observers:
        if observer.id != quorum.leader_id and observer.lag_ms is not None and not _is_removed(state, observer.id):
            yield "observer", observer


def _check_voter_lag(state: KafkaState, limits: Limits) -> Verdict:
    assert state.quorum is not None
    if state.quorum.by_zookeeper:
        return Verdict("there is no metadata log in ZooKeeper mode")
    if state.quorum.leader_id is None:
        advice = [Advice("kafka.partitions.no_controller")]
        return Verdict("unknown: the metadata quorum has no leader", severity=Severity.UNKNOWN, advice=advice)
    names, limit = instance_names(state), limits["lag"]
    findings, lagging, metrics = [], [], []
    for role, follower in _followers(state, state.quorum):
        severity = Severity.UNKNOWN
        if follower.lag_ms is not None:
            severity = limit.severity(follower.lag_ms)
            metrics.append(limit.metric(follower.lag_ms, f"lag_{follower.id}"))
        if role == "observer" and severity is Severity.CRITICAL:
            severity = Severity.WARNING
        if severity is not Severity.OK:
            lagging.append(follower.id)
            label = f"{role} {broker_label(follower.id, names)}"
            findings.append(Finding(label, severity, _describe_lag(follower), blamed_instances((follower.id,), names)))
    summary = (
        f"behind in the metadata log: {broker_labels(lagging, names)}"
        if lagging
        else "no server lags in the metadata log"
    )
    return Verdict(summary, tuple(findings), tuple(metrics))


CHECKS: tuple[Check[KafkaState], ...] = (
    Check(
        "KAFKA_QUORUM",
        _check_quorum,
        needs=("quorum",),
        uses=("brokers", "terms"),
        thresholds=(Threshold("behind", "ms", None, 5000), Threshold("elections", "", FLAPPING_ELECTIONS, None)),
    ),
    Check(
        "KAFKA_VOTER_LAG",
        _check_voter_lag,
        needs=("quorum",),
        uses=("brokers",),
        thresholds=(Threshold("lag", "ms", 5000, 30000),),
    ),
)
