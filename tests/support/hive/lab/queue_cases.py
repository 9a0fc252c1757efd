"""Tests of waiting statements that run against several Hive versions."""

from __future__ import annotations

import socket
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from dataclasses import replace
from typing import Any

import pytest

from bdops.checks.model import Severity
from bdops.components.hive.client.server import Server, StatementFailed
from bdops.components.hive.collect.collector import read_state
from bdops.components.hive.facts import stages
from bdops.components.hive.gates.restart import gate_facts
from bdops.components.hive.lab import servers
from bdops.components.hive.operations import kill
from bdops.components.hive.settings import SERVER
from bdops.components.hive.state import HiveState
from bdops.core.gate import evaluate
from bdops.errors import BdopsError
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support.hive.lab.job_cases import PATIENT
from tests.support.hive.states import result
from tests.support.servers import serving

HOST = "node4"


LOAD = "LOAD DATA INPATH '{}' INTO TABLE queued"
"""Hive lists the source while it compiles."""


CREATE = "CREATE DATABASE queued LOCATION '{}'"
"""Its task waits for the folder."""


Run = Callable[[str], object]


@contextmanager
def clients(lab: Lab) -> Iterator[Run]:
    """Starts each statement in a session of its own. `{}` is a folder whose file system answers only at the end."""

    def run(sql: str) -> None:
        with Server(servers.instance(lab, SERVER, HOST), timeout_s=300) as server, suppress(StatementFailed):
            server.execute(sql, deadline_s=300)

    def answer_slowly(connection: socket.socket) -> None:
        """Byte by byte, as WebHDFS gives up after a silent minute."""
        connection.sendall(b"HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\nX: ")
        while not ended.wait(1):
            connection.sendall(b"x")
        connection.sendall(b"\r\n\r\n")

    ended = threading.Event()
    run("CREATE EXTERNAL TABLE IF NOT EXISTS queued (id int)")
    with serving(answer_slowly) as port, ThreadPoolExecutor(8) as beside:
        try:
            yield lambda sql: beside.submit(run, sql.format(f"webhdfs://127.0.0.1:{port}/in"))
        finally:
            ended.set()
    run("DROP TABLE queued")


@contextmanager
def configured(lab: Lab, changed: dict[str, object]) -> Iterator[None]:
    def restart(settings: dict[str, object]) -> None:
        lab.stop(SERVER, HOST)
        servers.write_site(lab, SERVER, HOST, settings)
        servers.start(lab, lab.say)

    restart(changed)
    try:
        yield
    finally:
        restart({})


def with_stages(lab: Lab, wanted: dict[str, int]) -> HiveState | None:
    """The state, once so many statements are at these stages and none at another."""
    state = read_state(lab.deployment("hive"), timeout_s=60)
    (server,) = (server for server in state.servers or () if server.short == f"{HOST}/{SERVER}")
    return (
        state
        if {
            stage: len(queries_in_stage)
            for stage, queries_in_stage in stages.by_stage(server).items()
            if queries_in_stage
        }
        == wanted
        else None
    )


def later(state: HiveState, by_s: float) -> HiveState:
    def aged(server: Any) -> Any:
        return replace(server, queries=tuple(replace(q, elapsed_s=q.elapsed_s + by_s) for q in server.queries or ()))

    return replace(state, servers=tuple(map(aged, state.servers or ())))


def test_one_statement_that_compiles_holds_up_all(optional_lab: Lab, optional_bdops: Bdops, eventually) -> None:
    with clients(optional_lab) as run:
        run(LOAD)
        eventually(lambda: with_stages(optional_lab, {stages.COMPILING: 1}), 90)
        run("SELECT 1")
        run("SHOW TABLES")
        state = eventually(lambda: with_stages(optional_lab, {stages.COMPILING: 1, stages.TO_COMPILE: 2}), 60)
        rows = optional_bdops("hive", "queries", *PATIENT, "-o", "json").json["data"]["queries"]
    assert [row["stage"] for row in rows] == [stages.COMPILING, stages.TO_COMPILE, stages.TO_COMPILE]
    check_result = result(later(state, 300), "HIVE_COMPILE_QUEUE")
    assert check_result.severity is Severity.CRITICAL
    assert ("2 statements waiting" in check_result.summary, "LOAD DATA" in check_result.summary) == (True, True), (
        check_result.summary
    )
    assert "hive.compile.serial" in check_result.causes
    jammed, free = (servers.instance(optional_lab, SERVER, host).name for host in (HOST, "node3"))
    facts = gate_facts(later(state, 300))
    assert [reason.rule for reason in evaluate(facts, {free}).reasons] == ["HIVE_OTHERS_JAMMED"]
    assert not evaluate(facts, {jammed}).reasons
    is_hive_2 = optional_lab.release("hive").name == "2.3"
    with pytest.raises(BdopsError, match="has no KILL QUERY" if is_hive_2 else "KILL QUERY would wait"):
        kill.kill_targets(later(state, 300), [rows[0]["query"]])


@pytest.mark.thorough
@pytest.mark.parametrize("compiles_later", [False, True])
def test_statements_wait_for_a_thread(optional_lab: Lab, eventually, compiles_later: bool) -> None:
    # One thread of the pool looks for idle sessions.
    settings = {"hive.server2.async.exec.threads": 2, "hive.server2.async.exec.async.compile": compiles_later}
    with configured(optional_lab, dict(settings)), clients(optional_lab) as run:
        run(CREATE)
        eventually(lambda: with_stages(optional_lab, {stages.RUNNING: 1}), 90)
        run("SHOW TABLES")
        state = eventually(lambda: with_stages(optional_lab, {stages.RUNNING: 1, stages.FOR_A_THREAD: 1}), 50)
    check_result = result(later(state, 600), "HIVE_QUERY_AGE")
    assert (check_result.severity, check_result.cause) == (Severity.WARNING, "hive.query.waits_for_thread")
    assert result(later(state, 600), "HIVE_COMPILE_QUEUE").severity is Severity.OK
