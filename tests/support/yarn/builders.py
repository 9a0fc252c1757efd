"""A healthy state recorded from the lab, and ways to change it. node2 is active, and 15 containers run on 4 nodes."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any

from bdops.checks.engine import run_checks
from bdops.checks.model import CheckResult, Severity
from bdops.collect.state_file import load_state
from bdops.components.yarn.component import COMPONENT
from bdops.components.yarn.state import YarnState

DATA = Path(__file__).parents[2] / "unit/components/yarn/data"
HEALTHY: YarnState = load_state(DATA / "healthy.json", {"yarn": YarnState})
GONE: dict[str, Any] = {"error": "connection refused", "error_kind": "not_running", "settings": None}


def rm(number: int) -> str:
    return f"prod/yarn/node{number}/resourcemanager"


def nm(number: int) -> str:
    return f"prod/yarn/node{number}/nodemanager"


def changed(state: YarnState, reading: str, number: int, /, **fields: Any) -> YarnState:
    """Return the state with some fields changed in the first, second, ... item of a reading."""
    items = list(getattr(state, reading))
    items[number - 1] = replace(items[number - 1], **fields)
    return replace(state, **{reading: tuple(items)})


def with_setting(state: YarnState, reading: str, number: int, key: str, value: str) -> YarnState:
    return changed(state, reading, number, settings={**getattr(state, reading)[number - 1].settings, key: value})


def results(state: YarnState) -> dict[str, CheckResult]:
    return {r.code: r for r in run_checks(COMPONENT.checks, state, component="yarn")}


def not_ok(state: YarnState) -> dict[str, str]:
    return {code: r.severity.value for code, r in results(state).items() if r.severity is not Severity.OK}
