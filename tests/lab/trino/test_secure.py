"""Trino with TLS, Kerberos and passwords at the coordinator."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bdops.components.trino.collect.collector import read_state
from bdops.components.trino.lab import faults, servers
from bdops.components.trino.state import TrinoState
from bdops.core.model import SecretRef
from bdops.lab import security
from bdops.lab.lab import Lab
from bdops.lab.security import OPERATOR, READER
from tests.support.labs import UP_TIMEOUT_S, own_lab

# A lab of its own: a minute.
pytestmark = [pytest.mark.thorough, pytest.mark.timeout(UP_TIMEOUT_S)]


@pytest.fixture(scope="module")
def secured(home: Path, new_state_dir: Callable[[], Path]) -> Iterator[Lab]:
    if attach := os.environ.get("BDOPS_TEST_LAB"):
        yield Lab.open(attach)
        return
    with own_lab(
        "secured", ["trino", "--secure", "--kerberos"], ["trino"], home=home, state_dir=new_state_dir()
    ) as lab:
        yield lab


def read_as(lab: Lab, **login: Any) -> TrinoState:
    deployment = lab.deployment("trino")
    instances = tuple(replace(i, settings=replace(i.settings, **login)) for i in deployment.instances)
    return read_state(replace(deployment, instances=instances), timeout_s=30)


def password(lab: Lab, user: str) -> dict[str, Any]:
    return {"kerberos": None, "password": SecretRef(file=str(security.password_file(lab, user)))}


def test_by_kerberos_and_by_a_password_that_the_workers_do_not_get(secured: Lab) -> None:
    for state in (read_as(secured), read_as(secured, user=None), read_as(secured, **password(secured, OPERATOR))):
        assert (state.unread, state.hidden, len(state.nodes or ())) == ({}, None, len(servers.HOSTS))
        assert [s.error for s in state.servers or () if s.error] == []


def test_a_wrong_password_is_reported_and_no_server_counts_as_down(secured: Lab) -> None:
    state = read_as(secured, **password(secured, READER))
    assert "401" in state.unread["nodes"]
    assert [s.error for s in state.servers or () if s.error] == []


def test_a_user_who_may_not_view_queries_does_not_take_them_for_none(secured: Lab, eventually) -> None:
    faults.hold(secured, faults.ENDLESS)
    try:
        eventually(lambda: "lists 0" in (read_as(secured, user=READER, **password(secured, READER)).hidden or ""), 30)
    finally:
        faults.kill_held(secured, None)
