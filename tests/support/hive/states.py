"""Hive states for tests: a healthy state saved from the lab, and helpers that change and check it."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from typing import Any

from bdops.checks.engine import run_checks
from bdops.checks.model import CheckResult
from bdops.collect.state_file import load_state
from bdops.components.hive.component import COMPONENT
from bdops.components.hive.state import (
    Discovery,
    HiveState,
    Query,
    Server,
    Transaction,
    Transactions,
)

DATA = Path(__file__).with_name("data")


HEALTHY: HiveState = load_state(DATA / "healthy.json", {"hive": HiveState})


M1, M2, S3, S4 = (server.name for server in HEALTHY.servers or ())


NOW = HEALTHY.taken_at


GONE = {"failure": "refused", "error": "connection refused", "conf": {}, "canary_ms": None}


HANGS = {"failure": "silent", "error": "no answer", "canary_ms": None}


def changed(state: HiveState, *names: str, settings: dict[str, str] | None = None, **fields: Any) -> HiveState:
    def update(server: Server) -> Server:
        return replace(server, **{"conf": {**server.conf, **(settings or {})}, **fields})

    return replace(state, servers=tuple(update(s) if s.name in names else s for s in state.servers or ()))


def measured(**fields: Any) -> HiveState:
    return changed(HEALTHY, S4, metrics=replace((HEALTHY.servers or ())[-1].metrics, **fields))


def failing(error: str) -> HiveState:
    return changed(HEALTHY, S4, history=(Query(id="q", state="ERROR", error=error, ended_at=NOW),) * 3)


def problem_severities(state: HiveState) -> dict[str, str]:
    results = run_checks(COMPONENT.checks, state, component="hive")
    return {r.code.removeprefix("HIVE_"): r.severity.value for r in results if r.severity.value != "ok"}


ONLY_S3 = replace(HEALTHY, discovery=Discovery(path="/hs2", znodes=("serverUri=node3.example.com:10000;version=4",)))


OLD = Transactions(newest_id=9, open=1, oldest=(Transaction(id=1, started_at=NOW - timedelta(hours=25)),))


def saved(name: str) -> HiveState:
    """Load a state that was saved from the lab during a real fault."""
    return load_state(DATA / f"{name}.json", {"hive": HiveState})


def result(state: HiveState, code: str) -> CheckResult:
    (check_result,) = run_checks([c for c in COMPONENT.checks if c.code == code], state, component="hive")
    return check_result


def advice_ids(advice) -> list[str]:
    return [item.id for item in advice if item]
