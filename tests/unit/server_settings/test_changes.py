"""The plan, the gate, the undo and the file of dynamic settings, on levels in memory."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from pathlib import Path

import pytest

from bdops.core.gate import GateFacts
from bdops.core.plan import FINISHED, SOAK, Step, Target, steps_in_waves
from bdops.core.step_arguments import step_arguments
from bdops.errors import ConfigError, Refused, StateUnknown, UsageError
from bdops.server_settings.changes import CHANGE_SETTINGS, obstacles, plan_targets, undo_targets
from bdops.server_settings.document import as_data, as_text, diff_report, read_document
from bdops.server_settings.store import CLUSTER, SETTING_CHANGED, Change, Levels, SettingStore, apply_changes

SERVERS = {"node1": "p/k/node1", "node2": "p/k/node2"}
ONE, TWO = SERVERS.values()
START = {CLUSTER: {"a": "1"}, ONE: {"a": "2"}, TWO: {}}


class Memory(SettingStore):
    def __init__(self, levels: Levels = START) -> None:
        self.levels = levels

    def read(self) -> Levels:
        return self.levels

    def require_known(self, keys: Collection[str]) -> None:
        return None

    def run(self, steps: Sequence[Step]) -> None:
        self.levels = apply_changes(
            self.levels, (step_arguments(s, Change) for s in steps if CHANGE_SETTINGS in s.acts)
        )


def steps_of(targets: Sequence[Target]) -> list[Step]:
    waves = steps_in_waves("k", [target for target in targets if target.acts], GateFacts(names=frozenset()))
    return [step for (step,) in waves]


def finished(steps: Sequence[Step]) -> list[Step]:
    return [replace(step, args={**step.args, FINISHED: True}) for step in steps]


def test_own_values_are_set_before_the_cluster_changes_and_removed_after_it() -> None:
    steps = steps_of(plan_targets(Memory(), {ONE: {"a": None}, CLUSTER: {"a": "3"}, TWO: {"a": "1", "b": None}}))
    assert [(s.args["scope"], s.args["values"]) for s in steps] == [
        (TWO, {"a": "1"}),
        (CLUSTER, {"a": "3"}),
        (ONE, {"a": None}),
    ]


def test_the_canary_is_a_server_without_its_own_value() -> None:
    steps = steps_of(plan_targets(Memory(), {CLUSTER: {"a": "3"}}, soak_s=60))
    assert [step.args.get("scope", step.acts[0]) for step in steps] == [TWO, SOAK, CLUSTER, TWO]


def test_the_removal_of_a_cluster_value_has_no_canary() -> None:
    with pytest.raises(UsageError):
        plan_targets(Memory(), {CLUSTER: {"a": None}}, soak_s=60)


@pytest.mark.parametrize("done", range(5))
@pytest.mark.parametrize("was_sent", [False, True])
def test_an_undo_restores_every_level_wherever_the_job_stopped(done: int, was_sent: bool) -> None:
    store = Memory()
    steps = steps_of(plan_targets(store, {CLUSTER: {"a": "3", "b": "4"}}, soak_s=60))
    store.run(steps[: done + was_sent])
    store.run(steps_of(undo_targets(store, [*finished(steps[:done]), *steps[done : done + 1]])))
    assert store.levels == START


@pytest.mark.parametrize(("scope", "value"), [(CLUSTER, "9"), (CLUSTER, None), (TWO, "3")])
def test_an_undo_keeps_a_later_change(scope: str, value: str | None) -> None:
    store = Memory()
    steps = steps_of(plan_targets(store, {CLUSTER: {"a": "3", "b": "4"}}, soak_s=60))
    store.run(steps)
    store.levels = apply_changes(store.levels, [Change(scope=scope, values={"a": value})])
    targets = undo_targets(store, finished(steps))
    store.run(steps_of(targets))
    assert store.levels == apply_changes(START, [Change(scope=scope, values={"a": value})])
    assert sum(not target.acts for target in targets) == 1


def test_the_gate_passes_a_resumed_step_and_refuses_after_a_foreign_change() -> None:
    store = Memory()
    steps = steps_of(plan_targets(store, {CLUSTER: {"a": "3"}, ONE: {"a": None}}))
    store.run(steps[:1])
    assert obstacles(store, steps[0], steps) == ()
    store.levels = {**store.levels, ONE: {"a": "7"}}
    assert [(r.rule, r.objects) for r in obstacles(store, steps[0], steps)] == [(SETTING_CHANGED, (ONE,))]


def test_a_server_that_cannot_be_read_is_not_taken_for_one_without_values() -> None:
    with pytest.raises(StateUnknown):
        plan_targets(Memory({CLUSTER: {}}), {ONE: {"a": None}})


@pytest.mark.parametrize(
    ("current", "wanted"),
    [({}, {"db.password": "canary"}), ({"url": "https://me:canary@host/"}, {"url": "https://host/"})],
)
def test_a_secret_never_reaches_a_plan(current: dict[str, str], wanted: dict[str, str]) -> None:
    with pytest.raises(Refused) as raised:
        plan_targets(Memory({CLUSTER: current}), {CLUSTER: wanted})
    assert (raised.value.code, "canary" in raised.value.message) == ("SETTING_SECRET", False)


def read(tmp_path: Path, text: str) -> Levels:
    (tmp_path / "settings.yaml").write_bytes(text.encode())
    return read_document(tmp_path / "settings.yaml", Memory(), SERVERS)


@pytest.mark.parametrize("value", ["7", "007", "1.10", "1e3", "true", "no", "null", "0x10", "", "a, b", "-0", "0o7"])
def test_an_exported_value_is_read_back_unchanged(tmp_path: Path, value: str) -> None:
    levels = {CLUSTER: {"a": value}, ONE: {"b": value, "db.password": "canary"}, TWO: {}}
    text = as_text(as_data(Memory(), levels, SERVERS))
    wanted = read(tmp_path, text)
    assert wanted == {CLUSTER: {"a": value}, ONE: {"b": value}}
    assert diff_report(Memory(), levels, wanted).status == "ok"


def test_a_file_may_nest_its_keys_and_come_from_windows(tmp_path: Path) -> None:
    text = "\ufeffsettings:\r\n  a: {b: [x, y], c: default}\r\nservers:\r\n"
    assert read(tmp_path, text) == {CLUSTER: {"a.b": "x,y", "a.c": None}}


@pytest.mark.parametrize(
    "text",
    [
        "",
        "a: 1",
        "settings: [a]",
        "settings: {a: }",
        "settings: {a: [[1]]}",
        "settings: {a.b: 1, a: {b: 2}}",
        "servers: {node9: {a: 1}}",
        "servers: {node1: 3}",
        "version: 2\nsettings: {}",
    ],
)
def test_an_invalid_file_is_an_error_with_its_name(tmp_path: Path, text: str) -> None:
    with pytest.raises(ConfigError) as raised:
        read(tmp_path, text)
    assert (raised.value.code, "settings.yaml" in str(raised.value.where)) == ("SETTINGS_FILE_INVALID", True)
