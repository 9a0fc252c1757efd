"""The stop gate: one hand-made state for each rule, and random ensembles against a brute-force model."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from itertools import combinations
from pathlib import Path

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from bdops.collect.state_file import load_state
from bdops.components.zk.component import COMPONENT
from bdops.components.zk.gates.rules import RULES, gate_facts
from bdops.components.zk.state import DataDirectory, ServerFiles, ZkState
from bdops.core.gate import GateResult, Permission, evaluate
from bdops.core.waves import largest_safe_set
from tests.support.zk.builders import ERRORS, OBSERVERS, VOTERS, Condition, change, name_of, state_of

DATA = Path(__file__).parent / "data"
ALL_RULES = tuple(RULES)


def saved(name: str) -> ZkState:
    return load_state(DATA / f"{name}.json", {"zk": ZkState})


def ask(state: ZkState, *numbers: int, accepted: tuple[str, ...] = ()) -> GateResult:
    return evaluate(gate_facts(state), [name_of(n) for n in numbers], accepted)


def rules_of(answer: GateResult) -> set[tuple[str, str, bool]]:
    """Return each reason's rule, verdict and whether it can be accepted."""
    return {(r.rule, r.verdict.value, r.acceptable) for r in answer.reasons}


def no_leader() -> ZkState:
    return state_of("looking", "looking", "looking")


def follows_another() -> ZkState:
    return change(state_of("leader", "follower", "follower"), 3, leader_id=9)


def with_unreported(**fields: object) -> ZkState:
    return change(state_of("leader", "follower", "follower"), 1, **fields)


SLOW = {"latency_avg_ms": 900, "requests_received": 5000}


def slow_of_five() -> ZkState:
    state = state_of("leader", "follower", "follower", "follower", "follower")
    return change(state, 5, **SLOW)


def lost_data() -> ZkState:
    state = state_of("leader", "follower", "follower")
    return change(replace(state, servers=tuple(replace(s, znodes=50) for s in state.servers or ())), 3, znodes=5)


# Each case has a state, the servers to stop, and all expected reasons.
TABLE: dict[str, tuple[Callable[[], ZkState], tuple[int, ...], set[tuple[str, str, bool]]]] = {
    "a follower of three": (lambda: saved("healthy"), (1,), set()),
    "the leader of three": (lambda: saved("healthy"), (3,), set()),
    "two of three": (lambda: saved("healthy"), (1, 2), {("ZK_QUORUM", "refuse", False)}),
    "two of five": (lambda: state_of("leader", *["follower"] * 4), (2, 3), set()),
    "three of five": (lambda: state_of("leader", *["follower"] * 4), (2, 3, 4), {("ZK_QUORUM", "refuse", False)}),
    "two of four is no majority": (
        lambda: state_of("leader", *["follower"] * 3),
        (2, 3),
        {("ZK_QUORUM", "refuse", False)},
    ),
    "one more where one is down": (lambda: saved("follower_down"), (1,), {("ZK_QUORUM", "refuse", False)}),
    "the one that is down": (lambda: saved("follower_down"), (2,), set()),
    "an observer costs no vote": (lambda: saved("observer"), (4,), set()),
    "an observer and a follower": (lambda: saved("observer"), (4, 1), set()),
    "all observers at once": (
        lambda: state_of("leader", "follower", "follower", "observer", "observer"),
        (4, 5),
        {("ZK_OBSERVERS", "refuse", False)},
    ),
    "the last observer that serves": (
        lambda: state_of("leader", "follower", "follower", "observer", "observer refused"),
        (4,),
        set(),
    ),
    "a follower beside one that is synchronizing": (
        lambda: saved("synchronizing"),
        (1,),
        {("ZK_QUORUM", "wait", False)},
    ),
    "two beside one that is synchronizing": (
        lambda: saved("synchronizing"),
        (1, 3),
        {("ZK_QUORUM", "wait", False), ("ZK_QUORUM", "refuse", False)},
    ),
    "the one that is synchronizing": (lambda: saved("synchronizing"), (2,), {("ZK_RECOVERING", "wait", True)}),
    "one far behind": (
        lambda: state_of("leader", "follower", "behind"),
        (3,),
        {("ZK_LAGGING", "wait", True)},
    ),
    "another than the one far behind": (
        lambda: state_of("leader", "follower", "behind"),
        (2,),
        {("ZK_QUORUM", "wait", False)},
    ),
    "one whose vote holds the quorum, far behind": (
        lambda: state_of("leader", "refused", "behind"),
        (3,),
        {("ZK_LAGGING", "wait", True), ("ZK_QUORUM", "wait", False), ("ZK_QUORUM", "refuse", False)},
    ),
    "another than a silent one": (
        lambda: state_of("leader", *["follower"] * 3, "silent"),
        (2,),
        {("ZK_UNREAD", "unknown", True)},
    ),
    "the silent one itself": (lambda: state_of("leader", "follower", "silent"), (3,), set()),
    "the silent one where it may be what holds the quorum": (
        lambda: state_of("leader", "refused", "silent"),
        (3,),
        {("ZK_QUORUM", "refuse", False)},
    ),
    "another than one that speaks another protocol": (
        lambda: state_of("leader", *["follower"] * 3, "garbage"),
        (2,),
        {("ZK_UNREAD", "unknown", True)},
    ),
    "another than one whose zxid is missing": (
        lambda: state_of("leader", *["follower"] * 3, "zxid missing"),
        (2,),
        {("ZK_UNREAD", "unknown", True)},
    ),
    "beside a member that the inventory does not have": (
        lambda: state_of("leader", *["follower"] * 3, "stranger"),
        (2,),
        {("ZK_STRANGER", "unknown", True)},
    ),
    "one of the inventory that is missing from the state": (
        lambda: replace(saved("healthy"), servers=(saved("healthy").servers or ())[1:]),
        (3,),
        {("ZK_UNREAD", "unknown", True), ("ZK_QUORUM", "refuse", False)},
    ),
    "nothing was read": (
        lambda: replace(saved("healthy"), servers=None, unread={"servers": "no answer"}),
        (1,),
        {("ZK_STATE_UNREAD", "unknown", False)},
    ),
    "groups and weights": (
        lambda: change(saved("healthy"), 1, weighted=True),
        (2,),
        {("ZK_WEIGHTED", "unknown", True)},
    ),
    "a membership that is not told": (
        lambda: change(saved("healthy"), 1, members=None),
        (2,),
        {("ZK_CONFIG_UNREAD", "unknown", True)},
    ),
    "a version that is not told": (
        lambda: change(saved("healthy"), 1, config_version=None),
        (2,),
        {("ZK_CONFIG_UNREAD", "unknown", True)},
    ),
    "whether there are weights is not told": (
        lambda: change(saved("healthy"), 1, weighted=None),
        (2,),
        {("ZK_CONFIG_UNREAD", "unknown", True)},
    ),
    "another membership": (lambda: saved("other_voters"), (1,), {("ZK_CONFIG_DIFFERS", "refuse", True)}),
    "the one with another membership": (lambda: saved("other_voters"), (2,), set()),
    "an older version": (lambda: saved("older_configuration"), (1,), {("ZK_CONFIG_VERSION", "wait", True)}),
    "the one with the older version": (lambda: saved("older_configuration"), (2,), set()),
    "an election": (
        no_leader,
        (1,),
        {
            ("ZK_LEADER", "wait", True),
            ("ZK_RECOVERING", "wait", True),
            ("ZK_QUORUM", "wait", True),
        },
    ),
    "the leader is paused": (lambda: saved("leader_paused"), (3,), {("ZK_LEADER", "unknown", False)}),
    "two leaders": (
        lambda: saved("two_leaders"),
        (2,),
        {("ZK_LEADER", "wait", False), ("ZK_SYNCED_FOLLOWERS", "wait", True)},
    ),
    "one that stands alone beside the ensemble": (
        lambda: saved("instance_without_a_vote"),
        (1,),
        {("ZK_LEADER", "refuse", False)},
    ),
    "one that follows another leader": (follows_another, (2,), {("ZK_LEADER", "wait", False)}),
    "no synced followers told": (
        lambda: with_unreported(synced_followers=None),
        (2,),
        {("ZK_LEADER_UNTOLD", "unknown", True)},
    ),
    "no pending syncs told": (
        lambda: with_unreported(pending_syncs=None),
        (2,),
        {("ZK_LEADER_UNTOLD", "unknown", True)},
    ),
    "the leader counts fewer": (
        lambda: with_unreported(synced_followers=1),
        (2,),
        {("ZK_SYNCED_FOLLOWERS", "wait", True)},
    ),
    "the leader counts one that refuses connections": (
        lambda: change(state_of("leader", "follower", "refused"), 1, synced_followers=2),
        (3,),
        {("ZK_SYNCED_FOLLOWERS", "unknown", True)},
    ),
    "syncs are pending": (lambda: with_unreported(pending_syncs=3), (2,), {("ZK_PENDING_SYNCS", "wait", True)}),
    "beside one that has lost data": (lost_data, (1,), {("ZK_DATA_DIFFERS", "refuse", True)}),
    "the one that has lost data": (lost_data, (3,), set()),
    "beside one that nobody can call": (
        lambda: change(saved("healthy"), 2, election_port="not"),
        (1,),
        {("ZK_ELECTION_PORT", "refuse", True)},
    ),
    "the one that nobody can call": (lambda: change(saved("healthy"), 2, election_port="not"), (2,), set()),
    "beside a slow one": (
        lambda: change(
            saved("healthy"),
            2,
            latency_avg_ms=900,
            requests_received=5000,
            read_latency_p99_ms=None,
            update_latency_p99_ms=None,
        ),
        (1,),
        {("ZK_LATENCY", "refuse", True)},
    ),
    "beside one whose clients have just come back": (
        lambda: change(state_of("leader", "follower", "follower"), 3, **SLOW, uptime_s=60),
        (2,),
        {("ZK_LATENCY", "wait", True)},
    ),
    "one beside a slow one of five": (slow_of_five, (1,), set()),
    "two beside a slow one of five": (slow_of_five, (1, 2), {("ZK_LATENCY", "refuse", True)}),
    "a slow one of five and another": (slow_of_five, (1, 5), set()),
    "a leader whose release reads much data anew": (
        lambda: change(state_of("leader", "follower", "follower"), 1, version="3.4.9", data_size_bytes=5 << 30),
        (1,),
        {("ZK_DATA_SIZE", "refuse", True)},
    ),
    "one whose disk is full": (
        lambda: replace(
            state_of("leader", "follower", "follower"),
            files=(ServerFiles(name=name_of(2), folders=(DataDirectory(path="/data", available_bytes=1 << 20),)),),
        ),
        (2,),
        {("ZK_DATA_DISK", "refuse", True)},
    ),
    "one whose snapshots have a disk of their own, and its logs enough of theirs": (
        lambda: replace(
            change(state_of("leader", "follower", "follower"), 2, data_size_bytes=1 << 30),
            files=(
                ServerFiles(
                    name=name_of(2),
                    folders=(
                        DataDirectory(path="/data", available_bytes=2 << 30),
                        DataDirectory(path="/log", available_bytes=1 << 29),
                    ),
                ),
            ),
        ),
        (2,),
        set(),
    ),
    "one that stands alone": (lambda: saved("standalone"), (1,), {("ZK_NO_SPARE", "refuse", True)}),
    "one of two": (lambda: state_of("leader", "follower"), (2,), {("ZK_NO_SPARE", "refuse", True)}),
    "one of two where the other is down": (
        lambda: state_of("leader", "refused"),
        (1,),
        {("ZK_QUORUM", "refuse", False)},
    ),
    "read-only": (
        lambda: change(saved("read_only"), 1, members=saved("healthy").servers[0].members, weighted=False),  # type: ignore[index]
        (1,),
        {
            ("ZK_LEADER", "wait", False),
            ("ZK_RECOVERING", "wait", True),
            ("ZK_QUORUM", "wait", False),
            ("ZK_QUORUM", "refuse", False),
        },
    ),
}


@pytest.mark.parametrize("case", TABLE)
def test_the_gate_gives_the_expected_reasons(case: str) -> None:
    make, numbers, expected = TABLE[case]
    assert rules_of(ask(make(), *numbers)) == expected


def test_every_rule_has_a_case() -> None:
    shown = {rule for _, _, reasons in TABLE.values() for rule, _, _ in reasons}
    assert shown == set(RULES)


def test_a_refusal_has_the_counts_and_the_missing_servers() -> None:
    (reason,) = ask(saved("follower_down"), 1).reasons
    assert "2 of 3 voters in sync, 2 needed, none may stop" in reason.harm
    assert "node2: connection refused" in reason.harm


def test_the_gate_handles_every_saved_state_and_allows_stopping_a_dead_server() -> None:
    for file in DATA.glob("*.json"):
        state = saved(file.stem)
        facts = gate_facts(state)
        assert facts.names == {e.name for e in state.expected or ()} | {s.name for s in state.servers or ()}
        for server in state.servers or ():
            if server.error_code == "ZK_REFUSED":
                assert evaluate(facts, [server.name]).verdict is Permission.OK, file.stem


def test_the_component_uses_the_same_gate() -> None:
    assert COMPONENT.gate is not None
    assert COMPONENT.gate(saved("follower_down")) == gate_facts(saved("follower_down"))


# -- random ensembles ------------------------------------------------------------------------------------------


@st.composite
def ensembles(draw: st.DrawFn) -> list[Condition]:
    """Up to seven voters, most often with a leader, and observers."""
    first = draw(st.sampled_from(["leader", "leader", "leader", "looking", "silent"]))
    voters = draw(st.lists(st.sampled_from(VOTERS), max_size=6))
    observers = draw(st.lists(st.sampled_from(OBSERVERS), max_size=2))
    return draw(st.permutations([first, *voters])) + observers  # type: ignore[return-value]


def candidates(conditions: list[Condition]) -> list[int]:
    return [n for n, c in enumerate(conditions, start=1) if c != "stranger"]


def votes_left(conditions: list[Condition], gone: tuple[int, ...]) -> int:
    """Return the voters that are known to be in sync with a known leader once `gone` are down."""
    if "leader" not in conditions:
        return 0
    return sum(c in ("leader", "follower") for n, c in enumerate(conditions, start=1) if n not in gone)


def voters_of(conditions: list[Condition]) -> int:
    return sum(not c.startswith("observer") for c in conditions)


def takes_a_vote(conditions: list[Condition], gone: tuple[int, ...]) -> bool:
    """Return whether a running voter is among the servers to stop."""
    return any(conditions[n - 1] != "refused" and not conditions[n - 1].startswith("observer") for n in gone)


@settings(deadline=None)
@given(ensembles(), st.booleans())
@example(["looking", "stranger"], True)
def test_an_allowed_stop_keeps_the_quorum_whatever_risks_are_accepted(
    conditions: list[Condition], accepts: bool
) -> None:
    facts = gate_facts(state_of(*conditions))
    everyone = candidates(conditions)
    # An ensemble without a spare voter does lose its quorum once ZK_NO_SPARE is accepted.
    accepted = tuple(set(ALL_RULES) - {"ZK_NO_SPARE"}) if accepts else ()
    majority = voters_of(conditions) // 2 + 1
    for size in range(1, len(everyone) + 1):
        for gone in combinations(everyone, size):
            if evaluate(facts, [name_of(n) for n in gone], accepted).verdict is not Permission.OK:
                continue
            # A server in an election reports no configuration, so unlisted members are unknown. The quorum is gone.
            known = voters_of(conditions) - conditions.count("stranger")
            only_voter_serves_nothing = known == 1 and "looking" in conditions
            if takes_a_vote(conditions, gone) and not (accepts and only_voter_serves_nothing):
                assert votes_left(conditions, gone) >= majority, (conditions, gone)


@settings(deadline=None)
@given(ensembles())
def test_an_unknown_server_blocks_stopping_the_others(conditions: list[Condition]) -> None:
    facts = gate_facts(state_of(*conditions))
    reported = not all(c in ERRORS or c in ("stranger", "observer refused") for c in conditions)
    # An unlisted member is known as long as any server reports the configuration.
    doubtful = ("silent", "garbage", "zxid missing", *(("stranger",) if reported else ()))
    unknown = {n for n, c in enumerate(conditions, start=1) if c in doubtful}
    for n in candidates(conditions):
        if unknown - {n} and not conditions[n - 1].endswith("refused"):
            assert evaluate(facts, [name_of(n)]).verdict is Permission.UNKNOWN, (conditions, n)


@settings(deadline=None)
@given(st.integers(3, 9), st.integers(0, 4))
def test_exactly_the_spare_voters_of_a_healthy_ensemble_may_stop(voters: int, down: int) -> None:
    spare = voters - down - (voters // 2 + 1)
    conditions: list[Condition] = ["leader", *["follower"] * (voters - 1 - down), *["refused"] * down]  # type: ignore[list-item]
    if len(conditions) != voters:
        return
    facts = gate_facts(state_of(*conditions))
    alive = [name_of(n) for n, c in enumerate(conditions, start=1) if c != "refused"]
    best = largest_safe_set(alive, facts)
    assert best.proved
    assert len(best.names) == max(0, spare)
