"""The controllers: can they decide, and do all follow them?"""

from __future__ import annotations

from dataclasses import replace

from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.kafka.facts.cluster import (
    FLAPPING_ELECTIONS,
    VOTELESS_REASON,
    blamed_instances,
    broker_label,
    broker_labels,
    controller_changes,
    describe_brokers,
    describe_controller_changes,
    instance_names,
)
from bdops.components.kafka.state import KafkaState, Voter
from bdops.core.quorum import Quorum
from bdops.core.units import format_duration, plural


def caught_up(voter: Voter, limit_ms: float) -> bool:
    """Whether a voter is so close behind the leader that it counts for a majority."""
    if voter.lag_ms is not None:
        return voter.lag_ms < limit_ms
    return voter.lag is not None and voter.lag == 0


def _judge_quorum(state: KafkaState, limits: Limits) -> Verdict:
    names = instance_names(state)
    assert state.quorum is not None
    restless = _restless(state, limits["elections"])
    if state.quorum.by_zookeeper:
        verdict = _judge_controller(state.quorum.leader_id, names)
        return replace(
            verdict, findings=(*verdict.findings, *restless), hint=verdict.hint or _hint_of_restless(restless)
        )
    if state.quorum.leader_id is None:
        blamed = tuple(s.name for s in state.servers or () if s.error)
        harm = "nothing can be changed and no leader elected"
        if any(s.by_zookeeper for s in state.servers or ()):
            harm = "the move to KRaft cannot go on; once it has begun, no leader is elected either"
        return Verdict(
            f"no controller leads the metadata quorum: {harm}",
            (Finding("metadata quorum", Severity.CRITICAL, "the controllers answer and none of them leads", blamed),),
            hint=_hint_of_no_leader(state),
        )
    voters = state.quorum.voters
    if not voters:
        return Verdict("the state names no voters", severity=Severity.UNKNOWN)
    limit = limits["behind"]
    late = [v for v in voters if not caught_up(v, limit.critical or float("inf"))]
    quorum = Quorum.of((str(v.id) for v in voters), (str(v.id) for v in voters if v not in late))
    severity = Severity.CRITICAL if not quorum.has_majority else Severity.WARNING
    findings = [
        Finding(
            f"voter {broker_label(v.id, names)}",
            severity,
            VOTELESS_REASON
            if v.id in state.quorum.voteless
            else f"{format_duration(v.lag_ms / 1000)} behind"
            if v.lag_ms is not None
            else "not seen by the leader",
            blamed_instances((v.id,), names),
        )
        for v in late
    ]
    findings += [*_strangers(state, names), *restless]
    summary = (
        f"{len(quorum.caught_up)} of {plural(len(voters), 'voter')} caught up, {quorum.needed} needed; "
        f"leader {broker_label(state.quorum.leader_id, names)}"
    )
    metrics = (
        Metric("voters", len(voters)),
        Metric("voters_caught_up", len(quorum.caught_up)),
        Metric("spare", quorum.spare),
    )
    voteless = [v.id for v in late if v.id in state.quorum.voteless]
    hint = (
        f"give controller {voteless[0]} its vote back: `kafka-metadata-quorum.sh remove-controller` with the old "
        "directory id, then `add-controller` on its host"
        if voteless and len(voteless) == len(late)
        else _hint_of_no_vote(state)
        if not late
        else _hint_of_spare(late, names)
        if quorum.has_majority
        else None
    )
    return Verdict(summary, tuple(findings), metrics, hint=hint or _hint_of_restless(restless))


def _hint_of_spare(late: list[Voter], names: dict[int, str]) -> str:
    return (
        f"the quorum works. Bring {describe_brokers([v.id for v in late], names, 'controller')} back, and "
        f"restart no other one "
        "before all follow"
    )


def _restless(state: KafkaState, limit: Threshold) -> tuple[Finding, ...]:
    """A controller that changes again and again: each time the cluster decides nothing for seconds."""
    severity = limit.severity(controller_changes(state))
    if severity is Severity.OK:
        return ()
    return (Finding("controller", severity, describe_controller_changes(state)),)


def _hint_of_restless(restless: tuple[Finding, ...]) -> str | None:
    if not restless:
        return None
    return (
        "the log of the controllers says why they lose each other: long GC pauses, a slow disk under the metadata log, "
        "the network; with ZooKeeper sessions that expire. Restart none while that goes on"
    )


def _judge_controller(leader: int | None, names: dict[int, str]) -> Verdict:
    """Of a cluster without a quorum of its own: ZooKeeper elects one of the brokers."""
    if leader is not None:
        return Verdict(f"ZooKeeper elects the controller: broker {broker_label(leader, names)}")
    return Verdict(
        "no broker is the controller: no leader is elected, no topic made",
        (Finding("controller", Severity.CRITICAL, "the brokers answer, and none of them is the controller"),),
        hint="look at ZooKeeper first: `bdops zk check`. Is a move to KRaft under way? Then start its controllers. "
        "Else, with ZooKeeper well, delete the znode `/controller` alone: it still names one that hangs, or a KRaft "
        "controller after a move that was taken back. Then a broker takes over",
    )


def _hint_of_no_leader(state: KafkaState) -> str | None:
    """What to do where enough controllers run: there is none to bring back."""
    controllers = {s.name for s in state.expected or () if "controller" in s.roles}
    answering = {s.name for s in state.servers or () if not s.error} & controllers
    if 2 * len(answering) <= len(controllers):
        return None
    return (
        "enough controllers run. Their logs say why they elect no leader (names that do not resolve, certificates, a "
        "full disk). If one hangs, restart the controllers one by one"
    )


def _hint_of_no_vote(state: KafkaState) -> str | None:
    """What to do where all voters are well, and the inventory has more controllers than those."""
    voters = {v.id for v in state.quorum.voters} if state.quorum else set()
    others = [s.node_id for s in state.expected or () if "controller" in s.roles and s.node_id not in voters]
    if not others or others[0] is None:
        return None
    return (
        f"the voters are well. Give controller {others[0]} a vote: `kafka-metadata-quorum.sh add-controller` on its "
        "host; where controller.quorum.voters is set, that is what counts, on every server"
    )


def _strangers(state: KafkaState, names: dict[int, str]) -> list[Finding]:
    """Voters that the inventory does not have as controllers, and the other way round, where numbers are known."""
    if state.quorum is None or state.expected is None:
        return []
    known = {
        s.name: s.node_id for s in state.expected if "controller" in s.roles and s.name not in state.decommissioned
    }
    controllers = {number: name for name, number in known.items() if number is not None}
    if len(controllers) < len(known):
        return []
    ids = {v.id for v in state.quorum.voters}
    return [
        *(
            Finding(f"voter {broker_label(i, names)}", Severity.WARNING, "votes, and is no controller in the inventory")
            for i in sorted(ids - controllers.keys())
        ),
        *(
            Finding(controllers[i], Severity.WARNING, f"controller {i} of the inventory has no vote", (controllers[i],))
            for i in sorted(controllers.keys() - ids)
        ),
    ]


def _is_removed(state: KafkaState, observer: int) -> bool:
    """Return whether an observer is no longer a member. The leader lists an unregistered broker for five minutes."""
    if state.brokers is None or any(b.id == observer for b in state.brokers):
        return False
    return not any(
        "controller" in s.roles and s.node_id in (observer, None) and "broker" not in s.roles
        for s in state.expected or ()
    )


def _judge_voter_lag(state: KafkaState, limits: Limits) -> Verdict:
    names = instance_names(state)
    assert state.quorum is not None
    if state.quorum.by_zookeeper:
        return Verdict("there is no metadata log: ZooKeeper has the metadata")
    if state.quorum.leader_id is None:
        return Verdict("not known: no leader to be behind of (KAFKA_QUORUM)", severity=Severity.UNKNOWN)
    limit = limits["lag"]
    findings: list[Finding] = []
    late: list[int] = []
    metrics = []
    for voter in (*state.quorum.voters, *(o for o in state.quorum.observers if not _is_removed(state, o.id))):
        votes = voter in state.quorum.voters
        if voter.id == state.quorum.leader_id or (votes and voter.id in state.quorum.voteless):
            continue
        what = f"{'voter' if votes else 'observer'} {broker_label(voter.id, names)}"
        if voter.lag_ms is None:
            if votes:
                late.append(voter.id)
                findings.append(
                    Finding(
                        what, Severity.UNKNOWN, "the leader has not heard of it", blamed_instances((voter.id,), names)
                    )
                )
            continue
        severity = limit.severity(voter.lag_ms)
        if not votes and severity is Severity.CRITICAL:
            severity = Severity.WARNING
        metrics.append(limit.metric(voter.lag_ms, f"lag_{voter.id}"))
        if severity is not Severity.OK:
            late.append(voter.id)
            lag = f", {plural(voter.lag, 'record')}" if voter.lag is not None else ""
            findings.append(
                Finding(
                    what,
                    severity,
                    f"{format_duration(voter.lag_ms / 1000)} behind{lag}",
                    blamed_instances((voter.id,), names),
                )
            )
    summary = (
        f"behind the metadata log: {broker_labels(late, names)}" if late else "all follow the metadata log closely"
    )
    return Verdict(summary, tuple(findings), tuple(metrics))


CHECKS: tuple[Check[KafkaState], ...] = (
    Check(
        "KAFKA_QUORUM",
        _judge_quorum,
        needs=("quorum",),
        uses=("brokers", "terms"),
        thresholds=(Threshold("behind", "ms", None, 5000), Threshold("elections", "", FLAPPING_ELECTIONS, None)),
    ),
    Check(
        "KAFKA_VOTER_LAG",
        _judge_voter_lag,
        needs=("quorum",),
        uses=("brokers",),
        thresholds=(Threshold("lag", "ms", 5000, 30000),),
    ),
)
