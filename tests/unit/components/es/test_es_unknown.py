"""What a check that cannot tell advises, where the reason is the cluster's own trouble."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.collect.state_file import load_state
from bdops.components.es.state import NOT_INITIALIZED, EsState
from tests.support.answers import checks_of


def saved(name: str) -> EsState:
    return load_state(Path(__file__).parents[1] / "data" / f"{name}.json", {"es": EsState})


def shut(state: EsState) -> list[str]:
    return [code for code, result in checks_of(state).items() if "check.query_failed" in result.causes]


@pytest.mark.parametrize("name", ["no_master", "master_paused", "health_timed_out"])
def test_a_missing_master_is_not_blamed_on_the_connection(name: str) -> None:
    assert shut(saved(name)) == []


def test_a_wrong_password_is_a_failed_query_but_an_uninitialized_security_plugin_is_not() -> None:
    state = saved("wrong_password")
    assert shut(state)
    servers = tuple(replace(s, error=NOT_INITIALIZED, error_kind="unreachable") for s in state.servers or ())
    assert shut(replace(state, servers=servers, unread=dict.fromkeys(state.unread, NOT_INITIALIZED))) == []
