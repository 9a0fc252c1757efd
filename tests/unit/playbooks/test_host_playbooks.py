"""The order and the conditions of the steps in the playbooks for hosts."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import Severity
from bdops.commands.operations import operations
from bdops.core.plan import Target
from bdops.playbooks.load import load_playbook
from bdops.playbooks.planning import ClusterContext, plan_targets, resolve_parameters
from bdops.registry import component
from tests.support.scenarios import scenario_state

DATANODE = {"name": "prod/hdfs/n1/datanode", "host": "n1", "component": "hdfs", "process": "datanode", "roles": []}


def steps(name: str, instance: dict[str, Any], *engines: str) -> tuple[Target, ...]:
    book = load_playbook(Path(__file__).parents[3] / f"playbooks/{name}.yaml", operations())
    around = ClusterContext(
        cluster="prod",
        components=(instance["component"], *engines),
        engines=engines,
        hosts=lambda _: [],
        instances=lambda _: [instance],
    )
    return plan_targets(book, resolve_parameters(book, ["host=n1"]), around, operations())


def done(name: str, *engines: str) -> list[str]:
    return [t.args["do"] for t in steps(name, DATANODE, *engines) if t.acts == ("operation",)]


@pytest.mark.parametrize(
    ("name", "first", "then"),
    [
        ("decommission-host", "host drain", "hdfs decommission"),
        ("add-host", "hdfs start", "host undrain"),
        ("replace-dead-host", "hdfs start", "host undrain"),
    ],
)
def test_engines_run_only_while_the_datanode_does(name: str, first: str, then: str) -> None:
    did = done(name, "yarn")
    assert did.index(first) < did.index(then)
    assert not {"host drain", "host undrain"} & set(done(name))


def test_a_replaced_controller_without_a_vote_fails_the_playbook() -> None:
    controller = {**DATANODE, "component": "kafka", "process": "kafka", "roles": ["controller"]}
    results = run_checks(
        component("kafka").checks, scenario_state("kafka/KAFKA_QUORUM/controller_disk_replaced"), component="kafka"
    )
    (quorum,) = (result for result in results if result.code == "KAFKA_QUORUM")
    all_steps = steps("replace-dead-host", controller)
    start = next(step.rank for step in all_steps if step.args["do"] == "kafka start")
    waits = [step.args["wait"] for step in all_steps[start:] if step.acts == ("wait-for",)]
    allowed = [Severity(wait["at_most"]).rank for wait in waits if quorum.code in (wait["codes"] or [quorum.code])]
    assert min(allowed) < quorum.severity.rank
