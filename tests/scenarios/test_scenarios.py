"""Each scenario's state gives the expected check results and gate verdicts."""

from dataclasses import replace

import pytest

from bdops.checks.engine import run_checks
from bdops.core.gate import evaluate
from bdops.registry import component
from tests.support.scenarios import SCENARIOS, build_state, read_scenario

FILES = sorted(
    path for folder in SCENARIOS.glob("*/[A-Za-z]*") for path in folder.glob("*.yaml") if folder.name.isupper()
)


def check_outcomes(system, state, codes):
    """Return what a scenario expects of each check. A check that does not apply gives None."""
    plugin = component(system)
    checks = [replace(check, on=True) for check in plugin.checks if check.code in codes]
    assert {check.code for check in checks} == set(codes)
    outcomes = dict.fromkeys(codes)
    for result in run_checks(checks, state, component=system, advise_unknown=plugin.advise_unknown):
        objects = sorted({finding.object for finding in result.objects})
        outcomes[result.code] = {"severity": result.severity.value, "objects": objects, "causes": list(result.causes)}
    return outcomes


def gate_outcomes(system, state, groups):
    facts = component(system).gate(state)
    results = {group: evaluate(facts, group.split()) for group in groups}
    return {
        group: [result.verdict.value, *sorted({reason.rule for reason in result.reasons})]
        for group, result in results.items()
    }


@pytest.mark.parametrize("path", FILES, ids=lambda path: path.relative_to(SCENARIOS).with_suffix("").as_posix())
def test_scenario(path):
    system, scenario = path.parts[-3], read_scenario(path)
    state = build_state(system, scenario)
    assert "checks" in scenario or "gate" in scenario
    if expected := scenario.get("checks"):
        assert check_outcomes(system, state, expected) == expected
    if expected := scenario.get("gate"):
        assert gate_outcomes(system, state, expected) == expected
