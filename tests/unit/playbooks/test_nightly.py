"""Which steps of the nightly playbook run, depending on the results of earlier steps."""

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
    """Return the steps of a phase that run, given these earlier results."""
    book = load_playbook(NIGHTLY, operations())
    targets = plan_targets(book, resolve_parameters(book, ("hdfs_destination=/data", *given)), AROUND, operations())
    in_phase = [t for t in targets if t.phase == phase and t.acts == ("operation",)]
    return [t.args["do"] for t in in_phase if ready(step_arguments(t, PlaybookArguments), results) is not None]


@pytest.mark.parametrize(("exit_code", "prunes"), [(0, True), (1, True), (2, False), (3, False)])
def test_checks_guard_pruning_but_never_creation(exit_code: int, prunes: bool) -> None:
    did = done("", {"checks": {**DONE, "exit_code": exit_code}})
    for component in COMPONENTS:
        assert f"{component} snapshot create" in did
        assert (f"{component} snapshot prune" in did) is prunes
    assert did.index("check") > max(n for n, do in enumerate(did) if do.endswith("create"))


def test_one_components_failure_does_not_block_other_snapshots() -> None:
    assert done("failure", {"zk": {"failed": True}}) == [f"{c} snapshot create" for c in ("kafka", "es", "hdfs")]
    assert done("failure", {"zk": DONE, "kafka": DONE, "es": {"failed": True}}) == ["hdfs snapshot create"]


def test_the_summary_lists_the_worst_checks() -> None:
    def check(code: str, severity: str) -> dict[str, str]:
        return {"code": code, "subject": "shop", "summary": "x", "severity": severity}

    some = [check("A", "warning"), check("B", "warning"), *(check(f"C{n}", "critical") for n in range(5))]
    summary = summarize_checks({"severity": "critical", "checks": some})
    assert summary == "critical: C0 shop: x; C1 shop: x; C2 shop: x; C3 shop: x; and 1 more"
    assert summarize_checks({"severity": "ok", "checks": []}) == "ok: all"
