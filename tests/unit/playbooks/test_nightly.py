"""The playbook for every night, step by step: which of them are done, by what the others have found."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pytest

from bdops.commands.operations import operations, summarize_checks
from bdops.core.playbook_step import PlaybookArguments
from bdops.core.step_arguments import step_arguments
from bdops.playbooks.load import load_playbook
from bdops.playbooks.planning import ClusterContext, plan_targets, ready, resolve_parameters

NIGHTLY = Path(__file__).parents[3] / "playbooks/nightly.yaml"
COMPONENTS = ("zk", "kafka", "hdfs", "es")
AROUND = ClusterContext(cluster="shop", components=COMPONENTS, hosts=lambda selector: [], instances=lambda selector: [])
DONE = {"failed": False}


def done(phase: str, results: Mapping[str, Any], *given: str) -> list[str]:
    """What the steps of a phase do with these results of earlier ones."""
    book = load_playbook(NIGHTLY, operations())
    targets = plan_targets(book, resolve_parameters(book, ("hdfs_destination=/data", *given)), AROUND, operations())
    mine = [t for t in targets if t.phase == phase and t.acts == ("operation",)]
    return [t.args["do"] for t in mine if ready(step_arguments(t, PlaybookArguments), results) is not None]


@pytest.mark.parametrize(("exit_code", "prunes"), [(0, True), (1, True), (2, False), (3, False)])
def test_checks_guard_what_is_deleted_and_never_what_is_made(exit_code: int, prunes: bool) -> None:
    did = done("", {"checks": {**DONE, "exit_code": exit_code}})
    for component in COMPONENTS:
        assert f"{component} snapshot create" in did
        assert (f"{component} snapshot prune" in did) is prunes
    assert did.index("check") > max(n for n, do in enumerate(did) if do.endswith("create"))


def test_what_fails_for_one_component_keeps_no_other_from_its_snapshot() -> None:
    assert done("failure", {"zk": {"failed": True}}) == [f"{c} snapshot create" for c in ("kafka", "es", "hdfs")]
    assert done("failure", {"zk": DONE, "kafka": DONE, "es": {"failed": True}}) == ["hdfs snapshot create"]


def test_of_the_checks_the_worst_are_told() -> None:
    def check(code: str, severity: str) -> dict[str, str]:
        return {"code": code, "subject": "shop", "summary": "x", "severity": severity}

    some = [check("A", "warning"), check("B", "warning"), *(check(f"C{n}", "critical") for n in range(5))]
    told = summarize_checks({"severity": "critical", "checks": some})
    assert told == "critical: C0 shop: x; C1 shop: x; C2 shop: x; C3 shop: x; and 1 more"
    assert summarize_checks({"severity": "ok", "checks": []}) == "ok: all"
