"""Every version of a server that the lab can run: what bdops does with it, against values that are known.

docs/versions.md shows what these tests found; `BDOPS_RECORD_VERSIONS=1` writes it down anew.
"""

from __future__ import annotations

import os
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from bdops.components.kafka.lab.client import state_of
from bdops.components.kafka.lab.load import GROUPS, TOPICS
from bdops.lab.lab import Lab
from tests.support.cli import Ran
from tests.support.labs import UP_TIMEOUT_S, against, own_lab

pytestmark = pytest.mark.timeout(UP_TIMEOUT_S)

SEEN = Path(__file__).with_name("seen.yaml")
LABS = (
    "kafka=2.8-zk es=7.17 hdfs=3.3 zk=3.8",
    "kafka=3.9-zk es=7.10 hdfs=3.4 zk=3.5",
    "kafka=3.9 es=opensearch-2.19 hdfs=2.10 zk=3.9",
    "kafka=3.6 es=9.5 zk=3.4",
    "kafka=4.3 es=opensearch-3.3 hdfs=3.5",
    "es=8.19",
)
"""The first one is tried by `make test-slow`. Together they have every release."""
OF_THE_MACHINE = ("ZK_LATENCY", "HDFS_NAMENODE_PAUSES", "HDFS_RPC_QUEUE")
"""These rightly warn on a busy machine, whatever the version. UNKNOWN or CRITICAL still fails the test."""
Run = Callable[..., Ran]


@pytest.fixture(
    scope="module", params=[LABS[0], *(pytest.param(words, marks=pytest.mark.thorough) for words in LABS[1:])]
)
def servers(request: pytest.FixtureRequest, home: Path, new_state_dir: Callable[[], Path]) -> Iterator[Lab]:
    with own_lab("versions", request.param.split(), (), home=home, state_dir=new_state_dir()) as one:
        yield one


def test_each_version_does_what_the_table_says(servers: Lab, home: Path) -> None:
    found = {f"{name} {servers.release(name).name}": row(name, servers, home) for name in servers.components}
    seen = yaml.safe_load(SEEN.read_text()) if SEEN.exists() else {}
    if os.environ.get("BDOPS_RECORD_VERSIONS"):
        SEEN.write_text(yaml.safe_dump({**seen, **found}, width=120, sort_keys=False))
    else:
        other = [
            f"{name}: {column}: {said}"
            for name in found
            for column, said in found[name].items()
            if said != seen[name].get(column)
        ]
        assert not other


def row(component: str, lab: Lab, home: Path) -> dict[str, str]:
    """What one component of the lab does, column by column."""

    def run(*argv: str) -> Ran:
        return against(lab, component, *argv, "-o", "json", home=home)

    return {name: answer(run) for name, answer in columns(component, lab).items()}


def columns(component: str, lab: Lab) -> dict[str, Callable[[Run], str]]:
    """What is tried, and how. The answer is `yes`, or what bdops said."""
    one = {"kafka": "node2", "es": "node2", "zk": "node2", "hdfs": "node2/datanode"}[component]
    own = {"moves": lambda run: kafka_moves(run, lab)} if component == "kafka" else {}
    return {
        "status": lambda run: said(run("status")),
        "check": checked,
        "values": lambda run: VALUES[component](run, lab),
        "can-stop": lambda run: said(run("can-stop", one)),
        "restart": lambda run: said(run("restart", one, "--yes")),
        "snapshot": lambda run: SNAPSHOT.get(component, snapshot)(run),
        **own,
    }


def checked(run: Run) -> str:
    """A server on a busy machine can fall behind for a moment. What is wrong with a version stays."""
    deadline = time.monotonic() + 90
    while (answer := said(run("check"))) != "yes" and time.monotonic() < deadline:
        pass
    return answer


def said(done: Ran) -> str:
    """`yes`, or the first thing that is not as it should be."""
    if done.returncode == 0:
        return "yes"
    answer = done.json
    wrong = [c for c in (answer.get("data") or {}).get("checks", ()) if c["severity"] != "ok"]
    if (
        wrong
        and not answer["errors"]
        and all(c["code"] in OF_THE_MACHINE and c["severity"] == "warning" for c in wrong)
    ):
        return "yes"
    found = [f"{c['code']}: {c['summary']} {[o['detail'] for o in c['objects'][:2]]}" for c in wrong]
    return "; ".join(found or [e["message"] for e in answer["errors"]])


def told(right: bool, what: Any) -> str:
    return "yes" if right else f"wrong: {what}"


def kafka_values(run: Run, lab: Lab) -> str:
    partitions = {t.name: t.partitions for t in TOPICS}
    lags = {g["group"]: g["lag"] for g in run("groups").json["data"]["groups"]}
    return told(lags == {g: behind * partitions[topic] for g, (topic, behind) in GROUPS.items()}, lags)


def kafka_moves(run: Run, lab: Lab) -> str:
    def holders() -> set[int]:
        return {b for topic, p in state_of(lab, "topics").partitions() if topic.name == "payments" for b in p.replicas}

    assert 4 in holders()
    drained = said(run("drain", "node4", "--topic", "payments", "--throttle", "50MB/s", "--yes"))
    if drained != "yes":
        return drained
    throttles = [c for c in run("check").json["data"]["checks"] if "THROTTLE" in c["code"]]
    left = holders(), [c["severity"] for c in throttles]
    return told(left == ({1, 2, 3}, ["ok"]), left)


def es_values(run: Run, lab: Lab) -> str:
    roles = {n["node"]: n["roles"] for n in run("nodes").json["data"]["nodes"]}
    return told(
        len(roles) == 3 and all({"data", "ingest", "master"} <= set(r.split(",")) for r in roles.values()), roles
    )


def hdfs_values(run: Run, lab: Lab) -> str:
    found = run("status").json["data"]
    # In load.py: 12 files of 4 blocks, 64 of one, and 6 of 5, or erasure-coded of 3 groups.
    blocks = 112 + (18 if lab.release("hdfs").erasure_coding else 30)  # type: ignore[attr-defined]
    return told((found["blocks"], found["live_datanodes"]) == (blocks, 4), found)


def zk_values(run: Run, lab: Lab) -> str:
    found = run("status").json["data"]
    servers = found["servers"]
    same = len({s["znodes"] for s in servers}) == 1 and servers[0]["znodes"] >= 2240
    return told(same and len(found["voters"]) == 3, found)


VALUES: dict[str, Callable[[Run, Lab], str]] = {
    "kafka": kafka_values, "es": es_values, "hdfs": hdfs_values, "zk": zk_values
}  # fmt: skip


def snapshot(run: Run, *where: str) -> str:
    return said(run("snapshot", "create", *where, "--yes"))


def hdfs_snapshot(run: Run) -> str:
    allowed = said(run("snapshot", "allow", "/data", "--yes"))
    return allowed if allowed != "yes" else snapshot(run, "--destination", "/data")


SNAPSHOT = {"hdfs": hdfs_snapshot}
