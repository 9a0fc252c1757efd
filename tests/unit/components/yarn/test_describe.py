"""What `why`, `can-stop` and the plans say about single applications."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.checks.advice import Advice
from bdops.components.yarn import gates
from bdops.components.yarn.operations import kill, restart
from bdops.components.yarn.state import App, YarnState
from bdops.components.yarn.views.describe import describe_work
from tests.support.yarn.builders import GONE, HEALTHY, changed, nm

ID = "application_1_7"


def with_app(**fields: Any) -> YarnState:
    defaults = {"id": ID, "state": "RUNNING", "queue": "batch", "node": "node4.lab.test", "containers": 3}
    return replace(HEALTHY, apps=(App(**defaults | fields),))


@pytest.mark.parametrize(
    ("state", "is_healthy", "advice"),
    [
        (with_app(), True, Advice("yarn.app.slow", app=ID)),
        (with_app(containers=1), True, Advice("yarn.app.only_master")),
        (with_app(state="NEW_SAVING"), False, Advice("yarn.pending.state_store")),
        (with_app(state="SUBMITTED"), False, Advice("yarn.pending.tokens")),
        (with_app(diagnostics="killed by user ann"), False, Advice("yarn.app.kill_not_stored")),
        (changed(with_app(), "nodemanagers", 4, **GONE), False, Advice("yarn.app.master_node_down")),
        (HEALTHY, False, Advice("yarn.app.not_found", app=ID)),
    ],
)
def test_why_describes_an_application(state: YarnState, is_healthy: bool, advice: Advice) -> None:
    (work,) = describe_work(state, "job_1_7")
    assert work.is_well is is_healthy
    assert advice.render().text in work.said


def test_why_needs_the_full_path_of_a_queue() -> None:
    assert [work.names for work in describe_work(HEALTHY, "root.batch")] == [("root.batch",)]
    assert describe_work(HEALTHY, "batch") == []


@pytest.mark.parametrize(
    ("fields", "warning"),
    [
        ({"kind": "Apache Flink"}, "yarn.kill.flink"),
        ({"name": "HIVE-1"}, "yarn.kill.hive_session"),
        ({"name": "oozie:launcher:x"}, "yarn.kill.launcher"),
        ({"kind": "yarn-service"}, "yarn.kill.service"),
        ({"state": "NEW_SAVING"}, "yarn.kill.needs_state_store"),
    ],
)
def test_the_plan_of_a_kill_warns_of_what_is_lost(fields: dict[str, str], warning: str) -> None:
    (target,) = kill.targets(with_app(**fields), [ID], "")
    assert target.note.endswith(Advice(warning).render().text)


@pytest.mark.parametrize(("age_s", "is_named"), [(7 * 3600, True), (60, False)])
def test_the_plan_of_a_drain_names_an_application_that_may_never_finish(age_s: int, is_named: bool) -> None:
    (target,) = restart.drain_targets(with_app(age_s=age_s), [nm(4)])
    assert (ID in target.note) is is_named


def test_can_stop_names_the_masters_on_a_node() -> None:
    notes = gates.stop_facts(with_app()).notes
    assert [name for name, note in notes.items() if ID in note] == [nm(4)]


@pytest.mark.parametrize(("kind", "note"), [("SPARK", gates.SHUFFLE_FILES), ("Apache Flink", None)])
def test_an_empty_node_may_still_serve_shuffle_files(kind: str, note: str | None) -> None:
    state = changed(with_app(kind=kind), "nodes", 3, containers=0)
    assert gates.stop_facts(state).notes.get(nm(3)) == note
