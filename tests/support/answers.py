"""Runs the checks of any system on a state."""

from __future__ import annotations

import json
import tempfile
from pathlib import Path
from typing import Any

from bdops.checks.engine import run_checks
from bdops.checks.model import CheckResult
from bdops.core.model import Deployment
from bdops.inventory.load import load_inventory
from bdops.logs.matcher import explain
from bdops.registry import component, settings


def checks_of(state: Any) -> dict[str, CheckResult]:
    """Every check of the state's system, by its code."""
    return {r.code: r for r in run_checks(component(state.component).checks, state, component=state.component)}


def check_of(state: Any, code: str) -> CheckResult:
    """The one with this code. KeyError: it does not apply."""
    return checks_of(state)[code]


def deployment_of(system: str, section: dict[str, Any]) -> Deployment:
    """A system with this section of the inventory, whose one host `node1` is this machine."""
    cluster = {"hosts": {"node1": {"address": "127.0.0.1"}}, "components": {system: section}}
    with tempfile.TemporaryDirectory() as folder:
        (file := Path(folder, "inventory.yaml")).write_text(json.dumps({"version": 1, "clusters": {"prod": cluster}}))
        return load_inventory(file, {system: settings(system)}).clusters[0].deployments[0]


def advice_for(system: str, log: str) -> str:
    """What bdops advises for the messages that it knows in a log, a line each."""
    messages = component(system).messages
    assert messages
    return "\n".join(rule.advice for rule, _, _ in explain(log.splitlines(), messages))
