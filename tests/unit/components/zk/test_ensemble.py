"""Facts and diagnoses that depend on several servers of an ensemble."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.checks.advice import Advice
from bdops.checks.model import Severity
from bdops.components.zk.checks.logs import advice_for_ensemble
from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.servers import znodes_missing
from bdops.components.zk.gates.rules import gate_facts
from bdops.components.zk.operations.restart import consequences, targets
from bdops.components.zk.state import DataDirectory, ServerFiles, ZkState
from bdops.core.gate import Permission, evaluate
from bdops.logs.rules import LogRule
from tests.support.answers import check_of
from tests.support.zk.builders import ZXID, change, name_of, state_of

HEALTHY = state_of("leader", "follower", "follower")


def test_a_leader_that_serves_no_clients_is_inferred_from_its_followers() -> None:
    state = ensemble.with_non_serving_leader(state_of("follower", "follower", "looking"))
    assert check_of(state, "ZK_SERVER_DOWN").severity is Severity.OK
    assert [server.name for server in ensemble.leaders(state)] == [name_of(3)]
    accepted = ("ZK_LEADER_UNTOLD",)
    assert evaluate(gate_facts(state), [name_of(1)], accepted).verdict is Permission.OK
    assert evaluate(gate_facts(state), [name_of(1), name_of(2)], accepted).verdict is Permission.REFUSE


@pytest.mark.parametrize(
    "state", [state_of("leader", "follower", "looking"), state_of("follower", "looking", "looking")]
)
def test_a_server_in_an_election_is_not_taken_for_the_leader(state: ZkState) -> None:
    assert ensemble.with_non_serving_leader(state) == state


def test_a_leader_without_the_conf_command_gets_its_followers_version() -> None:
    state = ensemble.with_non_serving_leader(change(HEALTHY, 1, config_version=None))
    assert ensemble.leaders(state)[0].config_version == "100000000"


@pytest.mark.parametrize(("writes", "is_loss"), [(40, False), (0, True)])
def test_znodes_created_between_two_queries_are_no_loss(writes: int, is_loss: bool) -> None:
    state = change(change(HEALTHY, 1, znodes=50), 2, znodes=10, zxid=hex(int(ZXID, 16) - writes))
    assert bool(znodes_missing(state)[name_of(2)]) is is_loss


RULE = LogRule(id="test", meaning="Corrupt.", advice="DISCARD", advice_without_quorum="KEEP")
ONE_DOWN = state_of("refused", "leader", "follower")


@pytest.mark.parametrize(
    ("state", "context", "remedy"),
    [
        (ONE_DOWN, "zk.log.others_have_quorum", "DISCARD"),
        (change(ONE_DOWN, 2, znodes=5), "zk.log.others_empty", "KEEP"),
        (change(ONE_DOWN, 2, mode="standalone"), "zk.log.others_standalone", "KEEP"),
        (state_of("refused", "refused", "looking"), "zk.log.others_lack_quorum", "KEEP"),
    ],
)
def test_data_is_discarded_only_if_the_others_have_it_and_a_quorum(state: ZkState, context: str, remedy: str) -> None:
    assert advice_for_ensemble(state, name_of(1), RULE) == f"{Advice(context).render()} {remedy}"


def test_a_single_server_keeps_its_data() -> None:
    assert advice_for_ensemble(state_of("refused"), name_of(1), RULE) == "KEEP"


def test_both_remedies_are_given_if_the_others_could_not_be_queried() -> None:
    assert advice_for_ensemble(state_of("refused", "garbage", "garbage"), name_of(1), RULE) == RULE.full_advice


@pytest.mark.parametrize(
    ("held_bytes", "purge_interval_h", "cause"),
    [
        (10, 1, "zk.disk.other_files"),
        (90, 1, "zk.disk.many_writes"),
        (90, 0, "zk.data_disk"),
        (None, 1, "zk.data_disk"),
    ],
)
def test_a_full_disk_is_explained_by_what_fills_it(held_bytes: int | None, purge_interval_h: int, cause: str) -> None:
    directory = DataDirectory(path="/data", mount="/", used_bytes=95, available_bytes=5, held_bytes=held_bytes)
    files = ServerFiles(name=name_of(1), folders=(directory,), purge_interval_h=purge_interval_h)
    assert check_of(replace(HEALTHY, files=(files,)), "ZK_DATA_DISK").cause == cause


def test_a_follower_with_a_closed_election_port_restarts_first() -> None:
    state = change(HEALTHY, 3, election_port="not")
    order = targets(state, [name_of(n) for n in (1, 2, 3)], "restart", verify_write=False)
    assert [target.name for target in order] == [name_of(n) for n in (3, 2, 1)]


@pytest.mark.parametrize(("version", "size_mib", "warnings"), [("3.4.9", 100, 1), ("3.4.9", 1, 0), ("3.5.7", 1, 1)])
def test_a_plan_warns_of_a_slow_or_unreliable_election(version: str, size_mib: int, warnings: int) -> None:
    state = change(HEALTHY, 1, version=version, data_size_bytes=size_mib << 20)
    assert sum(version in line for line in consequences(state, [name_of(1)], "restart")) == warnings
