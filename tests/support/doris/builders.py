"""Build Doris states from a simulated cluster, and evaluate them."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import CheckResult, Severity
from bdops.components.doris.component import COMPONENT
from bdops.components.doris.gates.rules import RULES, gate_facts
from bdops.components.doris.state import DorisState
from bdops.core.gate import evaluate
from tests.support.doris.answers import Cluster
from tests.support.doris.stand_in import served

Change = Callable[[Cluster], object]


# The same faults in the words of an old release take as long again.
NEW_AND_OLD = ["3.0", pytest.param("0.15", marks=pytest.mark.thorough)]


def configure(names: str = "", **values: Any) -> Change:
    """Return a change to the named servers, or to the cluster if none is named."""

    def change(cluster: Cluster) -> None:
        for target in [{**cluster.frontends, **cluster.backends}[name] for name in names.split()] or [cluster]:
            vars(target).update(values)

    return change


def collect(folder: Path, *changes: Change, release: str = "3.0", **settings: Any) -> DorisState:
    cluster = Cluster(release)
    for change in changes:
        change(cluster)
    with served(cluster, folder, **settings) as doris:
        state = doris.state()
    harmless = ("SHOW ", "ADMIN SHOW ", "SET NAMES", "SET forward_", "SET show_all_fe_connection = false")
    assert [sql for sql in cluster.asked if not sql.startswith(harmless)] == []
    return state


def results_by_code(state: DorisState) -> dict[str, CheckResult]:
    return {
        r.code.removeprefix("DORIS_"): r
        for r in run_checks(COMPONENT.checks, state, component="doris", advise_unknown=COMPONENT.advise_unknown)
    }


def problems(state: DorisState) -> dict[str, str]:
    return {code: r.severity.value for code, r in results_by_code(state).items() if r.severity is not Severity.OK}


def describe_problems(state: DorisState) -> str:
    results = [r for r in results_by_code(state).values() if r.severity is not Severity.OK]
    return "\n".join(f"{r.summary} {[f'{f.object}: {f.detail}' for f in r.objects]}" for r in results)


MISSING = configure(wrong={"ReplicaMissing": [7, 8]})


def gate_verdict(state: DorisState, hosts: str, *accepted: str) -> str:
    answer = evaluate(gate_facts(state), [f"prod/doris/{host}/{host[:2]}" for host in hosts.split()], accepted)
    assert {reason.rule for reason in answer.reasons} <= RULES.keys()
    return " ".join((answer.verdict.value, *sorted({reason.rule.removeprefix("DORIS_") for reason in answer.reasons})))


def read(cluster: Cluster, folder: Path) -> DorisState:
    with served(cluster, folder) as doris:
        return doris.state()


def result(state: DorisState, code: str) -> CheckResult:
    return results_by_code(state)[code.removeprefix("DORIS_")]


def causes(state: DorisState, code: str) -> tuple[str, ...]:
    return result(state, code).causes


def hint(state: DorisState, code: str) -> str:
    return result(state, code).hint or ""
