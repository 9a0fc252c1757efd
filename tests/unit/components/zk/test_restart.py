"""The order of a restart, its effect on clients, and when a server has recovered."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from bdops.collect.state_file import load_state
from bdops.components.zk.gates.rules import gate_facts
from bdops.components.zk.operations import restart
from bdops.components.zk.operations.driver import ZkDriver
from bdops.components.zk.settings import Settings, ZkRestartRules
from bdops.components.zk.state import ExpectedServer, ZkState
from bdops.components.zk.views import reports
from bdops.core.model import Deployment, Host, Instance
from bdops.core.plan import Step, steps_in_waves
from bdops.plugin.driver import Override
from bdops.transport.ssh.pool import SshPool
from tests.support.zk.builders import OBSERVERS, VOTERS, Condition, change, name_of, state_of

DATA = Path(__file__).parent / "data"


def saved(name: str) -> ZkState:
    return load_state(DATA / f"{name}.json", {"zk": ZkState})


def names(state: ZkState) -> list[str]:
    return [e.name for e in state.expected or ()]


def ordered(state: ZkState, verb: str = "restart") -> list[str]:
    targets = restart.targets(state, names(state), verb, verify_write=True)
    return [t.name for t in sorted(targets, key=lambda t: t.rank)]


def whole(state: ZkState, number: int) -> str:
    """Return what the server still waits for, or nothing if it has recovered."""
    progress = restart.recovery_progress(state, name_of(number))
    assert progress.done == (not progress.waiting_for)
    return progress.waiting_for


def driver_of(rules: ZkRestartRules | None = None) -> ZkDriver:
    settings = Settings(restart=rules or ZkRestartRules())
    host = Host(name="node1", address="127.0.0.1")
    instance = Instance(
        cluster="prod", component="zk", host=host, roles=frozenset({"participant"}), settings=settings
    )  # fmt: skip
    return ZkDriver(Deployment(cluster="prod", component="zk", instances=(instance,), settings=settings), SshPool())


class TestOrder:
    def test_the_unready_go_first_then_observers_followers_and_the_leader_last(self) -> None:
        state = state_of("leader", "follower", "silent", "refused", "observer", "follower")
        assert ordered(state) == [name_of(n) for n in (3, 4, 5, 2, 6, 1)]

    def test_followers_that_lag_more_go_before_others(self) -> None:
        state = change(state_of("leader", "follower", "follower", "follower"), 3, zxid="0x30000fff0")
        state = change(state, 4, zxid="0x30000fff8")
        assert ordered(state) == [name_of(n) for n in (3, 4, 2, 1)]

    def test_a_syncing_server_keeps_its_place_and_one_without_a_leader_goes_first(self) -> None:
        assert ordered(state_of("leader", "joining", "follower", "looking")) == [name_of(n) for n in (4, 2, 3, 1)]
        assert ordered(state_of("looking", "looking", "refused")) == [name_of(n) for n in (3, 1, 2)]

    def test_leadership_is_rechecked_for_voters_but_not_observers(self) -> None:
        state = state_of("leader", "follower", "follower", "observer")
        targets = restart.targets(state, names(state), "restart", verify_write=True)
        assert {(t.role, t.leader_last) for t in targets} == {("voter", True), ("observer", False)}

    def test_a_test_write_follows_a_restart_or_start_but_not_a_stop(self) -> None:
        state = state_of("leader", "follower", "follower")
        actions = {
            (verb, write): {
                t.acts for t in restart.targets(state, names(state), verb, verify_write=write)
            }
            for verb in ("restart", "start", "stop")
            for write in (True, False)
        }  # fmt: skip
        assert actions["restart", True] == {("restart", "verify-write")}
        assert actions["start", True] == {("start", "verify-write")}
        assert actions["restart", False] == {("restart",)}
        assert actions["stop", True] == {("stop",)}

    def test_five_voters_restart_in_pairs_and_the_leader_alone(self) -> None:
        state = state_of("leader", *["follower"] * 4)
        targets = restart.targets(state, names(state), "restart", verify_write=True)
        waves = steps_in_waves("zk", targets, gate_facts(state))
        assert [[s.name for s in wave] for wave in waves] == [
            [name_of(2), name_of(3)],
            [name_of(4), name_of(5)],
            [name_of(1)],
        ]

    @settings(deadline=None)
    @given(st.permutations(["leader", *VOTERS[:1], *VOTERS[3:]]), st.lists(st.sampled_from(OBSERVERS), max_size=2))
    def test_every_server_restarts_once_and_the_leader_last(
        self, voters: list[Condition], observers: list[Condition]
    ) -> None:
        state = state_of(*voters, *observers)
        targets = ordered(state)
        assert sorted(targets) == sorted(names(state))
        assert targets[-1] == name_of(voters.index("leader") + 1)
        assert targets == ordered(replace(state, expected=tuple(reversed(state.expected or ()))))


class TestLeader:
    def test_an_unknown_leader_is_reported_as_unknown(self) -> None:
        healthy = saved("healthy")
        assert [restart.leads(healthy, name_of(n)) for n in (1, 2, 3)] == [False, False, True]
        paused = saved("leader_paused")
        assert [restart.leads(paused, name_of(n)) for n in (1, 2, 3)] == [False, False, None]
        assert restart.leads(saved("quorum_lost"), name_of(2)) is False
        assert restart.leads(saved("standalone"), name_of(1)) is True


class TestDown:
    def test_unresponsive_servers_are_down_but_electing_ones_are_not(self) -> None:
        down = restart.down(state_of("leader", "refused", "silent", "garbage", "looking", "joining"))
        assert set(down) == {name_of(2), name_of(3), name_of(4)}
        assert "connection refused" in down[name_of(2)]

    def test_a_server_missing_from_the_state_is_down(self) -> None:
        state = saved("healthy")
        assert restart.down(replace(state, servers=(state.servers or ())[1:])) == {name_of(1): "not in the state"}


class TestWhole:
    @pytest.mark.parametrize("number", [1, 2, 3])
    def test_a_server_in_sync_has_recovered(self, number: int) -> None:
        assert whole(saved("healthy"), number) == ""
        assert whole(saved("new_epoch_nothing_written"), number) == ""

    def test_the_pending_condition_is_reported_with_numbers(self) -> None:
        assert "connection refused" in whole(state_of("leader", "follower", "refused"), 3)
        assert "following - synchronization" in whole(state_of("leader", "follower", "joining"), 3)
        assert "5000 transactions behind node1" in whole(state_of("leader", "follower", "behind"), 3)
        assert "read-only" in whole(saved("read_only"), 1)
        assert whole(saved("leader_paused"), 1) == "a leader"

    def test_a_server_with_another_leader_or_config_version_has_not_recovered(self) -> None:
        state = state_of("leader", "follower", "follower")
        assert "follows server 9" in whole(change(state, 3, leader_id=9), 3)
        assert "version 100000000; it has 200000000" in whole(change(state, 3, config_version="200000000"), 3)

    def test_the_leader_must_count_the_server_as_synced(self) -> None:
        state = change(state_of("leader", "follower", "follower"), 1, synced_followers=1)
        assert whole(state, 3) == "the leader node1 to count 2 followers in sync; it counts 1"

    def test_another_dead_server_does_not_block_recovery(self) -> None:
        assert whole(state_of("leader", "follower", "refused"), 2) == ""


class TestConsequences:
    def consequences(self, state: ZkState, verb: str, *numbers: int) -> str:
        return "\n".join(restart.consequences(state, [name_of(n) for n in numbers], verb))

    def test_the_plan_reports_moving_clients_and_an_election(self) -> None:
        state = state_of("leader", "follower", "follower")
        text = self.consequences(state, "restart", 1, 2)
        assert "30 client connections will move to another server (node1 10, node2 20)" in text
        assert "node1 is the leader and stops last: one election" in text
        assert "election" not in self.consequences(state, "restart", 2, 3)

    def test_the_plan_reports_what_remains_after_a_stop(self) -> None:
        state = state_of("leader", "follower", "follower")
        assert "2 of 3 voters in sync, 2 needed: 0 more may fail" in self.consequences(state, "stop", 2)
        assert self.consequences(state, "start", 2) == ""
        assert "votes" not in self.consequences(state_of("leader", "follower", "follower", "observer"), "stop", 4)

    def test_restarting_a_standalone_server_is_an_outage(self) -> None:
        assert "nothing is served until it is back" in self.consequences(saved("standalone"), "restart", 1)


class TestDriver:
    step = Step(id="0001", component="zk", name=name_of(1), acts=("restart", "verify-write"), instance=name_of(1))

    def test_the_identity_is_the_set_of_voters_or_unknown(self) -> None:
        driver = driver_of()
        healthy = driver.identity(saved("healthy"))
        assert healthy == "1=10.0.0.1:2888:3888 2=10.0.0.2:2888:3888 3=10.0.0.3:2888:3888"
        assert driver.identity(saved("follower_down")) == healthy
        assert driver.identity(saved("member_unknown_to_the_inventory")) != healthy
        assert driver.identity(saved("quorum_lost")) is None
        assert driver.identity(saved("standalone")) == "standalone prod/zk/node1"

    def test_the_limit_from_the_settings_applies(self) -> None:
        state = state_of("leader", "follower", "behind", missing=50)
        strict = replace(state, max_behind=10)
        assert driver_of().verify_started(state, replace(self.step, instance=name_of(3)), "restart", {}).done
        assert not driver_of().verify_started(strict, replace(self.step, instance=name_of(3)), "restart", {}).done
        assert driver_of().gate(strict, {}).budgets != driver_of().gate(state, {}).budgets

    def test_the_driver_overrides_no_settings(self) -> None:
        with pytest.raises(AssertionError, match="has no overrides"):
            driver_of().restore(Override(component="zk", object="x", key="y", previous=None, value="z"))


class TestConfig:
    def test_equal_configurations_are_ok(self) -> None:
        report = reports.config(saved("observer"))
        assert report.status == "ok"
        assert report.facts["voters"] == 3
        assert report.facts["observers"] == 1
        assert report.facts["needed"] == 2
        assert [row["role"] for row in report.tables[0].rows][-1] == "observer"

    def test_a_different_configuration_is_shown_next_to_the_leaders(self) -> None:
        report = reports.config(saved("other_voters"))
        assert report.status == "warning"
        assert report.facts["differences"] == 1
        rows = {row["server"]: row for row in report.tables[1].rows}
        assert rows["node2"]["same"] is False
        assert "10.0.0.9" in rows["node2"]["note"]
        older = {row["server"]: row for row in reports.config(saved("older_configuration")).tables[1].rows}
        assert "version" in older["node2"]["note"]

    def test_mismatches_between_members_and_inventory_are_reported(self) -> None:
        report = reports.config(saved("member_unknown_to_the_inventory"))
        rows = {row["server"]: row for row in report.tables[0].rows}
        assert rows["server.5"]["note"] == "in the configuration, not in the inventory"
        state = saved("healthy")
        extra = ExpectedServer(name="prod/zk/node9", host="node9", address="10.0.0.9")
        report = reports.config(replace(state, expected=(*(state.expected or ()), extra)))
        rows = {row["server"]: row for row in report.tables[0].rows}
        assert rows["node9"]["note"] == "in the inventory, not in the configuration"

    def test_an_unread_server_is_neither_a_difference_nor_ok(self) -> None:
        report = reports.config(saved("follower_down"))
        assert (report.status, report.facts["differences"], report.facts["unread"]) == ("warning", 0, ["node2"])

    def test_no_readable_server_is_unknown(self) -> None:
        assert reports.config(saved("quorum_lost")).status == "unknown"
