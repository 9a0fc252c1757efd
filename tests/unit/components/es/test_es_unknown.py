"""What a check that cannot tell advises, where the reason is the cluster's own trouble."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.collect.state_file import load_state
from bdops.components.es.state import NOT_INITIALIZED, EsState
from tests.support.answers import checks_of


def saved(name: str) -> EsState:
    return load_state(Path(__file__).parent / "data" / f"{name}.json", {"es": EsState})


def shut(state: EsState) -> list[str]:
    return [code for code, result in checks_of(state).items() if "way in shut" in (result.hint or "")]


@pytest.mark.parametrize("name", ["no_master", "master_paused", "health_timed_out"])
def test_without_a_master_at_work_no_way_in_is_blamed(name: str) -> None:
    assert shut(saved(name)) == []


def test_a_wrong_password_shuts_the_way_in_and_a_security_plugin_that_waits_does_not() -> None:
    state = saved("wrong_password")
    assert shut(state)
    servers = tuple(replace(s, error=NOT_INITIALIZED, error_kind="unreachable") for s in state.servers or ())
    assert shut(replace(state, servers=servers, unread=dict.fromkeys(state.unread, NOT_INITIALIZED))) == []
