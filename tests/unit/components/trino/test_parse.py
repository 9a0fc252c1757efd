"""Trino's answers. answer-query.json is of Trino 476."""

from __future__ import annotations

import json
from datetime import datetime
from pathlib import Path

import pytest

from bdops.components.trino.client import Result
from bdops.components.trino.collect import parse
from bdops.components.trino.state import Catalog

LISTED = json.loads((Path(__file__).parent / "data" / "answer-query.json").read_text())
NOW = datetime.fromisoformat("2026-12-26T03:22:00Z")


def test_units() -> None:
    assert [parse.seconds(text) for text in ("1.50m", "250.00ms", "2.00d", None)] == [90, 0.25, 172800, None]
    assert [parse.size_bytes(text) for text in ("16002832B", "1.5kB", "much")] == [16002832, 1536, None]


def test_queries_and_failures_without_our_own() -> None:
    running = next(q for q in parse.queries(LISTED) if q.state == "RUNNING")
    assert (running.user, running.group, running.cpu_s, running.memory_bytes) == ("me", "global", 2.55, 16002832)
    failures = {f.name: (f.type, f.count) for f in parse.ended(LISTED, NOW, 900).failures}
    assert failures["HIVE_METASTORE_ERROR"] == ("EXTERNAL", 1)
    assert parse.ended(LISTED, NOW, 10).total == 0


def test_a_field_that_a_version_lacks_is_not_zero() -> None:
    assert parse.query({"queryId": "q", "state": "RUNNING"}).memory_bytes is None
    assert parse.status_fields({})["memory"] is None
    old = {"memoryInfo": {"pools": {"general": {"maxBytes": 9, "reservedBytes": 3}}}}
    assert parse.status_fields(old)["memory"].reserved_bytes == 3


def test_a_list_of_our_own_queries_alone_needs_the_count_of_the_server() -> None:
    assert parse.why_hidden(LISTED, "operator", None) is None
    assert parse.why_hidden([], "operator", 0) is None
    assert "counts 4" in parse.why_hidden([], "operator", 4)
    assert parse.why_hidden([], "operator", None)


@pytest.mark.parametrize(
    ("result", "probe"),
    [
        (Result(unfinished="QUEUED"), "unknown"),
        (Result(unfinished="WAITING_FOR_RESOURCES"), "silent"),
        (Result(error={"errorName": "QUERY_QUEUE_FULL"}), "unknown"),
        (Result(error={"errorName": "JDBC_ERROR"}), "failed"),
    ],
)
def test_a_probe_that_never_reached_the_catalog_does_not_blame_it(result: Result, probe: str) -> None:
    assert parse.probed(Catalog(name="shop"), result).probe == probe


def test_the_start_of_a_drain_is_read_from_the_log() -> None:
    line = "2026-12-26T04:20:00.000+0100\tINFO\thttp-worker-58\tio.trino.server.NodeStateManager\tShutdown requested"
    waits = "2026-12-26T03:21:00.000Z\tINFO\tshutdown-handler-0\tNodeStateManager\tWaiting for 1 active tasks to finish"
    assert [parse.draining_s(log, NOW) for log in ([line, waits], [waits], ["nothing"])] == [120, 60, None]
