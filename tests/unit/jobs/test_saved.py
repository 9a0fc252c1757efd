"""A saved plan runs only if it is the reviewed one, is unused, and still fits the cluster."""

from __future__ import annotations

import json
from dataclasses import replace
from datetime import datetime, timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.commands.jobs import _adopt_inventory
from bdops.core.gate import Permission, Reason
from bdops.core.model import Cluster, Deployment
from bdops.core.plan import Plan, Step
from bdops.core.review import Review
from bdops.errors import BdopsError, Refused, UsageError
from bdops.jobs import saved
from bdops.jobs.launch import Site, StalePlan
from bdops.jobs.planning import fingerprint
from bdops.jobs.saved import new_reasons, require_unused, revalidate, save_plan, saved_plan, with_review
from bdops.jobs.store import JobStore
from bdops.transport.processes import ServiceProcess
from bdops.transport.services.managers import ServiceStatus
from tests.support.job_simulation import SimDriver, World, begun, identity, instance_of, plan_of

NAMES = [f"sim/sim/n{n}" for n in range(1, 6)]


@pytest.fixture
def world(monkeypatch: pytest.MonkeyPatch) -> World:
    simulated = World(list(NAMES))

    def process(name: str) -> ServiceProcess:
        number = simulated.processes[name]
        return ServiceProcess(ServiceStatus("running", "simulated"), identity(number) if number else None)

    monkeypatch.setattr(saved, "read_all_processes", lambda pool, some: {i.name: process(i.name) for i in some})
    return simulated


@pytest.fixture
def plan(world: World) -> Plan:
    inventory = {name: fingerprint(instance_of(name)) for name in NAMES}
    return replace(plan_of(world), inventory=inventory, baseline={"sim": {"by broker": {2: 1, 10: 1}}})


def site_of(world: World, names: list[str] = NAMES) -> Site:
    instances = tuple(map(instance_of, names))
    deployment = Deployment(cluster="sim", component="sim", instances=instances, settings=None)
    cluster = Cluster(name="sim", hosts=tuple(i.host for i in instances), deployments=(deployment,))
    return Site(cluster=cluster, drivers={"sim": SimDriver(world)}, pool=None)  # type: ignore[arg-type]


def test_a_plan_is_read_with_its_digest_and_a_planner_keeps_its_keys(plan: Plan, tmp_path: Path) -> None:
    file = tmp_path / "plan.json"
    save_plan(plan, file, beside=b'{\n "moves": [\n[1]\n ]\n}\n')
    assert saved_plan(file, plan.digest[:12].upper()).digest == plan.digest
    assert json.loads(file.read_text())["moves"] == [[1]]


def test_a_changed_plan_and_another_one_are_refused(plan: Plan, tmp_path: Path) -> None:
    file = tmp_path / "plan.json"
    save_plan(plan, file)
    file.write_text(file.read_text().replace('"restart"', '"stop"'))
    with pytest.raises(Refused, match="it was changed"):
        saved_plan(file)
    save_plan(with_review(plan, Review(consequences=("none",))), file)
    with pytest.raises(Refused, match="not the reviewed plan"):
        saved_plan(file, plan.digest)
    for short in ("", saved_plan(file).digest[:4]):
        with pytest.raises(UsageError):
            saved_plan(file, short)


@pytest.mark.parametrize("text", ["", "[]", '{"moves": []}', '{"job": 1, "digest": ""}', "\xff", None])
def test_an_invalid_file_is_reported(text: str | None, tmp_path: Path) -> None:
    if text is not None:
        (tmp_path / "plan.json").write_bytes(text.encode("latin-1"))
    with pytest.raises(BdopsError, match="not a saved plan" if text is not None else "cannot read the plan"):
        saved_plan(tmp_path / "plan.json")


def test_a_plan_is_begun_once_unless_a_gate_refused_it_at_once(plan: Plan, tmp_path: Path) -> None:
    store, started = JobStore(tmp_path), with_review(plan, Review(saved_digest=plan.digest))
    begun(store, started, done=0, end="aborted")
    require_unused(plan, store)
    job = begun(store, started, done=1)
    with pytest.raises(Refused, match="already started") as refusal:
        require_unused(plan, store)
    assert refusal.value.hint == f"bdops jobs resume {job.id}"


def test_a_valid_plan_gets_a_fresh_baseline(world: World, plan: Plan) -> None:
    assert revalidate(plan, site_of(world)) == replace(plan, baseline={"sim": {}})


def test_a_server_that_was_restarted_or_is_down_makes_a_plan_stale(world: World, plan: Plan) -> None:
    world.processes[NAMES[0]] = 1
    world.stop(NAMES[1])
    with pytest.raises(StalePlan, match=r"n1 was restarted; .*n2 was stopped; .*n2 is down now"):
        revalidate(plan, site_of(world))


def test_a_wave_that_is_no_longer_safe_together_makes_a_plan_stale(world: World, plan: Plan) -> None:
    assert max(map(len, plan.waves)) == 2
    world.more_needed = 1
    with pytest.raises(StalePlan, match="SIM_QUORUM"):
        revalidate(plan, site_of(world))


def test_another_inventory_or_cluster_makes_a_plan_stale(world: World, plan: Plan) -> None:
    with pytest.raises(StalePlan, match="n5 is no longer in the inventory"):
        revalidate(plan, site_of(world, NAMES[:4]))
    with pytest.raises(StalePlan, match="was made for other"):
        revalidate(replace(plan, identities={"sim": "other"}), site_of(world))


def test_a_step_that_nothing_can_check_must_be_accepted(world: World, plan: Plan) -> None:
    blind = replace(plan, waves=((Step(id="1", component="sim", name="old snapshot", acts=("delete",)),),))
    with pytest.raises(Refused, match=r"cannot verify .* old snapshot \(delete\)"):
        revalidate(blind, site_of(world))
    assert revalidate(blind, site_of(world), unchecked=True).waves == blind.waves
    with pytest.raises(UsageError):
        revalidate(plan, site_of(world), unchecked=True)


def test_an_accepted_risk_covers_only_the_objects_that_were_reviewed() -> None:
    then = Reason(rule="ONE_COPY", verdict=Permission.REFUSE, objects=("scratch-0",), harm="goes offline")
    assert new_reasons([replace(then, harm="other numbers")], [then]) == []
    assert new_reasons([replace(then, objects=("orders-0", "scratch-0"))], [then]) == [
        "ONE_COPY: orders-0: goes offline"
    ]


def test_a_plan_of_another_cluster_than_the_one_that_is_named_is_refused(plan: Plan) -> None:
    def session(cluster: str | None) -> Any:
        return SimpleNamespace(cluster=cluster, inventory_path=Path("inventory.yaml"))

    assert _adopt_inventory(session(None), plan) == _adopt_inventory(session(plan.cluster), plan) == plan
    with pytest.raises(UsageError, match="staging"):
        _adopt_inventory(session("staging"), plan)


@pytest.mark.parametrize(
    ("loss", "hours", "old"), [(None, 167, False), (None, 169, True), ("all", 23, False), ("all", 25, True)]
)
def test_an_old_plan_must_be_accepted_and_one_that_loses_data_sooner(
    plan: Plan, loss: str | None, hours: int, old: bool
) -> None:
    plan, now = with_review(plan, Review(loss=loss)), datetime.fromisoformat(plan.made_at) + timedelta(hours=hours)
    saved.require_fresh(plan, now, accepted=old)
    with pytest.raises(Refused if old else UsageError) as error:
        saved.require_fresh(plan, now, accepted=not old)
    assert ("--accept-risk PLAN_OLD" in str(error.value.hint)) == old
