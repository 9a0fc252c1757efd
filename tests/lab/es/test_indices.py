"""Indices are listed, closed and deleted by age and size on a real cluster."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from threading import Event
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.components.es.lab.api import any_node
from bdops.components.es.operations.driver import EsDriver
from bdops.components.es.operations.retention import steps
from bdops.components.es.operations.retention.selection import DatedIndex, RetentionRequest, date_indices
from bdops.components.es.operations.retention.usage import newest_document, read_facts
from bdops.components.es.snapshots.indices import all_names, live_indices
from bdops.core.gate import GateFacts
from bdops.core.plan import steps_in_waves
from bdops.lab.lab import Lab
from tests.conftest import Bdops

# Each makes several indices, and runs jobs.
pytestmark = [pytest.mark.lab("es"), pytest.mark.timeout(900), pytest.mark.thorough]
CALL_S = 90
P = "aging"
ALL = f"{P}-*"
DATED = {"properties": {"@timestamp": {"type": "date"}, "seconds": {"type": "long"}}}


@pytest.fixture(autouse=True)
def cleaned(lab: Lab) -> Iterator[None]:
    yield
    for name in there(lab):
        any_node(lab).delete(f"{P}-{name}", timeout_s=CALL_S)


def make(lab: Lab, name: str, *, at: str | None = None, aliases: Any = None, **settings: Any) -> None:
    body = {"settings": {"number_of_replicas": 0, **settings}, "mappings": DATED, "aliases": aliases or {}}
    any_node(lab).put(f"{P}-{name}", body, timeout_s=CALL_S)
    if at:
        write(lab, name, at)


def write(lab: Lab, name: str, at: str) -> None:
    any_node(lab).post(f"{P}-{name}/_doc", {"@timestamp": at, "seconds": 1_700_000_000}, timeout_s=CALL_S)


def there(lab: Lab) -> set[str]:
    return {n.removeprefix(f"{P}-") for n in all_names(any_node(lab)) if n.startswith(f"{P}-")}


def planned(bdops: Bdops, *argv: str) -> dict[str, str]:
    done = bdops("es", "indices", *argv, "--dry-run", "-o", "json")
    assert done.returncode == 0, done.stderr
    return {row["name"].removeprefix(f"{P}-"): row["note"] for row in done.json["data"]["waves"]}


def test_old_indices_go_and_the_protected_ones_stay(lab: Lab, bdops: Bdops) -> None:
    make(lab, "2020.01.01")
    make(lab, "2020.01.02", aliases={f"{P}_in": {}})
    make(lab, "2020.01.04", hidden=True)
    make(lab, "2020.01.05")
    make(lab, "undated")
    before = there(lab)
    assert list(planned(bdops, "delete", ALL, "--older-than", "30d")) == ["2020.01.01"]
    assert there(lab) == before
    done = bdops("es", "indices", "delete", ALL, "--older-than", "30d", "--yes")
    assert done.returncode == 0, done.stderr
    assert there(lab) == before - {"2020.01.01"}
    for words in ("write index of the alias", "hidden", "newest of its series", "no date in"):
        assert words in done.stderr
    assert bdops("es", "indices", "delete", f"{P}-2020.01.02", "--yes").returncode == 5
    assert bdops("es", "indices", "delete", f"{P}-2020.01.04", "--yes").returncode == 0
    assert there(lab) == before - {"2020.01.01", "2020.01.04"}


def test_it_reports_which_are_in_no_snapshot(lab: Lab, bdops: Bdops) -> None:
    node = any_node(lab)
    paths = node.get("_nodes/_local/settings", {"flat_settings": "true"}, timeout_s=CALL_S)["nodes"]
    root = next(iter(paths.values()))["settings"]["path.repo"]
    location = f"{root[0] if isinstance(root, list) else root}/{P}"
    node.put(f"_snapshot/{P}", {"type": "fs", "settings": {"location": location}}, timeout_s=CALL_S)
    try:
        make(lab, "2020.01.01")
        make(lab, "2020.01.02")
        body = {"indices": f"{P}-2020.01.01", "include_global_state": False}
        node.put(f"_snapshot/{P}/one", body, {"wait_for_completion": "true"}, timeout_s=CALL_S)
        limits = ("delete", ALL, "--older-than", "1d", "--keep", "0")
        notes = planned(bdops, *limits)
        assert f"snapshot: {P}/one" in notes["2020.01.01"]
        assert "in NO good snapshot" in notes["2020.01.02"]
        done = bdops("es", "indices", *limits, "--only-in-snapshot", "--yes", "-o", "json")
        assert done.returncode == 0, done.stderr
        assert list(done.json["data"]["kept"].values()) == [[f"{P}-2020.01.02"]]
        assert there(lab) == {"2020.01.02"}
    finally:
        node.delete(f"_snapshot/{P}/one", timeout_s=CALL_S)
        node.delete(f"_snapshot/{P}", timeout_s=CALL_S)


def test_indices_are_closed_by_their_newest_document_and_opened_by_undo(lab: Lab, bdops: Bdops) -> None:
    make(lab, "1", at="2020-01-01")
    make(lab, "2", at=datetime.now(UTC).date().isoformat())
    make(lab, "3")
    assert newest_document(any_node(lab), f"{P}-1", "seconds") is None
    done = bdops("es", "indices", "close", ALL, "--older-than", "7d", "--age-by", "newest", "--yes", "-o", "json")
    assert done.returncode == 0, done.stderr

    def closed() -> list[str]:
        return [n for n, i in live_indices(any_node(lab), [f"{P}-{n}" for n in "123"]).items() if i.closed]

    assert closed() == [f"{P}-1"]
    rows = bdops("es", "indices", "list", ALL, "-o", "json").json["data"]["indices"]
    assert [row["colour"] for row in rows] == ["closed", "green", "green"]
    undone = bdops("jobs", "undo", done.json["data"]["job"], "--yes")
    assert undone.returncode == 0, undone.stderr
    assert closed() == []


def test_sizes_choose_the_oldest_and_are_metrics(lab: Lab, bdops: Bdops, tmp_path: Path) -> None:
    for name in "123":
        make(lab, name, at="2020-01-01", **{"store.stats_refresh_interval": "0s"})
    any_node(lab).post(f"{ALL}/_flush", timeout_s=CALL_S)
    any_node(lab).post(f"{ALL}/_refresh", timeout_s=CALL_S)
    file = tmp_path / "indices.prom"
    assert bdops("es", "indices", "metrics", ALL, "--textfile", str(file)).returncode == 0
    values = dict(line.rsplit(" ", 1) for line in file.read_text().splitlines() if not line.startswith("#"))

    def value(metric: str) -> float:
        return float(values[f'bdops_es_index_{metric}{{cluster="{lab.name}",index="{P}-3"}}'])

    assert (value("status"), value("documents")) == (0, 1)
    assert list(planned(bdops, "delete", ALL, "--over", f"{value('size_bytes') * 2.5}B", "--age-by", "created")) == [
        "1"
    ]


def test_the_gate_sees_what_changed_after_the_plan(lab: Lab) -> None:
    make(lab, "1", at="2020-01-01")
    name, node, driver = f"{P}-1", any_node(lab), EsDriver(lab.deployment("es"))
    request, state = RetentionRequest(patterns=(ALL,), age_by="newest"), driver.read(timeout_s=30)
    (dated,) = date_indices(
        state, read_facts(node, {name}).values(), request, {name: newest_document(node, name, "@timestamp")}
    )
    ((step,),) = steps_in_waves(
        "es", [steps.target(steps.DELETE, dated, request, state.taken_at)], GateFacts(names=frozenset())
    )
    assert driver.obstacles(step, [step]) == ()
    write(lab, "1", "2024-01-01")
    node.put(f"{name}/_alias/{P}_in", timeout_s=CALL_S)
    assert {r.rule for r in driver.obstacles(step, [step])} == {"ES_INDEX_PROTECTED", "ES_INDEX_WRITTEN"}
    driver.close()


def day(days: int) -> str:
    return f"{datetime.now(UTC) + timedelta(days=days):%Y.%m.%d}"


def deleted(bdops: Bdops, *argv: str) -> str:
    done = bdops("es", "indices", "delete", ALL, *argv, "--yes")
    assert done.returncode == 0, done.stderr
    return str(done.stderr)


def test_full_disks_cost_old_indices_only_when_a_part_is_asked_for(lab: Lab, bdops: Bdops) -> None:
    """All nodes of a lab have one disk, and other things fill more than a thousandth of it."""
    young = {day(-3), day(0)}
    for name in ("2020.01.01", "2020.01.02", *young):
        make(lab, name, at="2020-01-01", **{"store.stats_refresh_interval": "0s"})
    any_node(lab).post(f"{ALL}/_flush", timeout_s=CALL_S)
    assert "there is room for" in deleted(bdops, "--over", "99.99%")
    refused = bdops("es", "indices", "delete", ALL, "--over", "0.1%", "--yes")
    assert (refused.returncode, "even without" in refused.stderr) == (5, True), refused.stderr
    assert len(there(lab)) == 4
    partly = ("--over", "0.1%", "--min-age", "30d", "--partly")
    refused = bdops("es", "indices", "delete", ALL, *partly, "--yes")
    assert (refused.returncode, "not shards" in refused.stderr, len(there(lab))) == (5, True, 4), refused.stderr
    assert "may be one disk" in deleted(bdops, *partly, "--accept-risk", "ES_INDEX_FOREIGN_FILES")
    assert there(lab) == young


def test_an_index_stays_when_the_disks_have_room_by_the_time_of_its_step(lab: Lab) -> None:
    make(lab, "1")
    driver = EsDriver(lab.deployment("es"))
    try:
        state = driver.read(timeout_s=30)
        request = RetentionRequest(
            patterns=(ALL,), over_percent=99.99, on_nodes=tuple(s.name for s in state.servers or ())
        )
        going = date_indices(state, read_facts(any_node(lab), {f"{P}-1"}).values(), request, {})
        targets = steps.targets(steps.DELETE, going, request, state.taken_at)
        ((step,),) = steps_in_waves("es", targets, GateFacts(names=frozenset()))
        messages: list[str] = []
        context: Any = SimpleNamespace(say=messages.append, wait=Event().wait)
        driver._retention()._change(steps.DELETE, step, context)
    finally:
        driver.close()
    assert (there(lab), messages) == ({"1"}, [f"{P}-1 stays: the disks are not over 99.99 % any more"])


def test_indices_of_the_future_go_where_there_is_one_of_today(lab: Lab, bdops: Bdops) -> None:
    near, far = {day(0), day(1)}, day(400)
    for name in (*near, far, f"alone-{far}"):
        make(lab, name)
    assert "no index of today" in deleted(bdops, "--ahead", "2d")
    assert there(lab) == {*near, f"alone-{far}"}


def test_indices_are_closed_and_deleted_by_their_alias_to_the_last_one(lab: Lab, bdops: Bdops) -> None:
    aliases = {"a": "log-2020.01.01", "b": "log-2020.01.02", "c": f"log-{day(0)}", "d": "audit-2020.01.01"}
    for name in (f"{letter}{n}" for letter in aliases for n in "12"):
        make(lab, name, at="2020-01-01", aliases={f"{P}_{aliases[name[0]]}": {}})
    any_node(lab).post(f"{ALL}/_refresh", timeout_s=CALL_S)
    limits = ("--age-by", "alias", "--older-than", "30d", "--keep", "0")
    done = bdops("es", "indices", "close", ALL, "--alias", f"{P}_{aliases['a']}", *limits, "--yes")
    assert done.returncode == 0, done.stderr
    live = live_indices(any_node(lab), [f"{P}-{name}" for name in there(lab)])
    assert {name for name, index in live.items() if index.closed} == {f"{P}-a1", f"{P}-a2"}
    deleted(bdops, "--alias", f"{P}_log-*", *limits)
    assert there(lab) == {"c1", "c2", "d1", "d2"}


def test_the_gate_sees_a_writer_that_has_begun_to_use_the_last_index_of_an_alias(lab: Lab) -> None:
    for name in "12":
        make(lab, name, aliases={f"{P}_in": {}})
    node, driver, request = any_node(lab), EsDriver(lab.deployment("es")), RetentionRequest(patterns=(ALL,))
    try:
        state, facts = driver.read(timeout_s=30), read_facts(node, {f"{P}-1", f"{P}-2"})
        going = [DatedIndex(facts=facts[name], dated_at=None, documents=0) for name in sorted(facts)]
        last = steps.targets(steps.DELETE, going, request, state.taken_at)[-1]
        ((step,),) = steps_in_waves("es", [last], GateFacts(names=frozenset()))
        node.delete(f"{P}-1", timeout_s=CALL_S)
        assert driver.obstacles(step, [step]) == ()
        node.post(f"{P}_in/_doc", {"seconds": 1}, timeout_s=CALL_S)
        assert [r.rule for r in driver.obstacles(step, [step])] == ["ES_INDEX_PROTECTED"]
    finally:
        driver.close()


def test_week_one_counts_from_the_end_of_its_year(lab: Lab, bdops: Bdops) -> None:
    for name in ("2020.01", "2020.02"):
        make(lab, name)
    since_july = (datetime.now(UTC) - datetime(2020, 7, 1, tzinfo=UTC)).days
    deleted(bdops, "--older-than", f"{since_july}d", "--date-format", "%G.%V", "--keep", "0")
    assert there(lab) == {"2020.01"}
