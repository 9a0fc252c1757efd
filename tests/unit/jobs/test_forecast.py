from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any

from bdops.core.model import Cluster
from bdops.core.plan import PAUSES, Plan, Step
from bdops.jobs.forecast import fitting, kind
from bdops.jobs.launch import Site, expiring_tickets
from bdops.jobs.state import JobState
from bdops.jobs.store import JobStore
from bdops.plugin.driver import Ticket
from tests.support.job_simulation import SimDriver, World


def plan(waves: int) -> Plan:
    steps = tuple(
        (Step(id=str(n), component="zk", name=name, instance=name, acts=("restart",), role="server"),)
        for n in range(waves)
        for name in [f"p/zk/n{n}"]
    )
    return Plan(command="zk restart", cluster="p", waves=steps, made_at="", by="")


def test_as_many_waves_fit_as_will_be_begun_in_the_window() -> None:
    before = {("zk", "server"): [100.0]}
    assert fitting(plan(5), before, 129) == 0
    assert fitting(plan(5), before, 130) == 1
    assert fitting(plan(5), before, 330) == 3
    assert fitting(plan(5), before, 10_000) == 5


def test_a_step_that_can_pause_at_any_moment_fits_into_any_window() -> None:
    step = Step(id="1", component="hdfs", name="x", acts=("balance",), args={PAUSES: True})
    assert fitting(replace(plan(0), waves=((step,),)), {kind(step): [9000.0]}, 5) == 1


def test_a_snapshots_duration_does_not_predict_a_restore() -> None:
    made, restored = (
        Step(id="1", component="hdfs", name="s1", acts=(action,), role="backup")
        for action in ("snapshot-create", "restore")
    )
    assert kind(made) != kind(restored)


def test_a_ticket_that_expires_before_the_job_ends_is_reported(tmp_path: Path) -> None:
    world, no_hosts = World(["a"]), Any
    site = Site(cluster=Cluster(name="p", hosts=(), deployments=()), drivers={"sim": SimDriver(world)}, pool=no_hosts)

    def ticket_notes(left_s: float) -> list[str]:
        world.ticket = Ticket(what="the ticket of ann", left_s=left_s, remedy="kinit")
        return expiring_tickets(site, plan(2), JobState(), JobStore(tmp_path))

    assert ticket_notes(300) == []
    (text,) = ticket_notes(100)
    assert text.startswith("the ticket of ann expires in 1 m 40 s, and this may take 4 m")
    assert "kinit" in text
