"""Advice for UNKNOWN results that the cluster itself causes."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.checks.engine import run_checks
from bdops.collect.state_file import load_state
from bdops.components.es.component import COMPONENT
from bdops.components.es.state import NOT_INITIALIZED, EsState


def saved(name: str) -> EsState:
    return load_state(Path(__file__).parents[1] / "data" / f"{name}.json", {"es": EsState})


def failed_queries(state: EsState) -> list[str]:
    results = run_checks(COMPONENT.checks, state, component="es", advise_unknown=COMPONENT.advise_unknown)
    return [result.code for result in results if "check.query_failed" in result.causes]


@pytest.mark.parametrize("name", ["no_master", "master_paused", "health_timed_out"])
def test_a_missing_master_is_not_blamed_on_the_connection(name: str) -> None:
    assert failed_queries(saved(name)) == []


def test_a_wrong_password_is_a_failed_query_but_an_uninitialized_security_plugin_is_not() -> None:
    state = saved("wrong_password")
    assert failed_queries(state)
    servers = tuple(replace(s, error=NOT_INITIALIZED, error_kind="unreachable") for s in state.servers or ())
    assert failed_queries(replace(state, servers=servers, unread=dict.fromkeys(state.unread, NOT_INITIALIZED))) == []
