"""A plan begins with what changes, what is at risk, and how long it takes."""

from __future__ import annotations

from dataclasses import replace

from bdops.core.gate import Permission, Reason
from bdops.core.loss import Loss, PlannedLoss
from bdops.core.plan import Plan, Step
from bdops.core.review import Review, SavedReport
from bdops.jobs.saved import with_review
from bdops.render.plans import plan_report

STEPS = [Step(id=name, component="zk", name=name, acts=("restart",), instance=name) for name in "abc"]
PLAN = Plan(
    command="zk restart", cluster="prod", waves=tuple(zip(STEPS)), made_at="", by="me", consequences=("1 election",)
)


def test_the_headline_comes_first_and_only_on_request() -> None:
    facts = plan_report(PLAN, headline=True).facts
    assert list(facts)[:3] == ["changes", "at risk", "duration"]
    assert "restart 3 instances" in facts["changes"]
    assert "1 election" in facts["at risk"]
    assert [name for name in plan_report(PLAN).facts if name[0] != "_"] == ["command", "cluster", "consequences"]


def test_the_duration_comes_from_the_planner_or_from_earlier_jobs_or_is_unknown() -> None:
    reviews = (Review(), Review(measured_s=180), Review(measured_s=180, figures=SavedReport(expected_s=7200)))
    durations = [plan_report(with_review(PLAN, review), headline=True).facts["duration"] for review in reviews]
    assert [text.partition(" (")[0] for text in durations] == ["unknown", "about 3 m", "about 2 h"]


def test_losses_and_overridden_rules_are_at_risk() -> None:
    loss = Loss(object="index logs", kind="deleted", amount=None, unit="documents")
    rule = Reason(rule="ZK_QUORUM", verdict=Permission.REFUSE, objects=("a",), harm="no quorum")
    plan = replace(PLAN, losses=(PlannedLoss("a", "restart", loss),))
    risk = plan_report(plan, accepted=[rule], headline=True).facts["at risk"]
    assert all(text in risk for text in ("ZK_QUORUM", "index logs", "unknown number", "cannot be undone"))
    assert "no data loss" not in risk


def test_a_host_command_is_not_declared_harmless() -> None:
    command = Step(id="a", component="host", name="node1", acts=("run",))
    assert "not measured" in plan_report(replace(PLAN, waves=((command,),)), headline=True).facts["at risk"]
