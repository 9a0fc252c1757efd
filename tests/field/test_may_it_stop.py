"""May I stop, restart or remove this server now, and in which order? As operators asked it in public.

What a report leaves out is healthy. Right from the start were:
https://github.com/banzaicloud/koperator/pull/1001 (a whole rack at once, and a topic from before there were racks)
https://github.com/opensearch-project/opensearch-k8s-operator/issues/643 (a cluster that is yellow for good)
https://github.com/elastic/elasticsearch/issues/58712 (half of the masters at once)
"""

from __future__ import annotations

import time
from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

from bdops.collect.state_file import save_state
from bdops.components.es.state import ClusterSettings, MasterStability
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.operations import restart as hdfs_restart
from bdops.components.hdfs.state import Leaving, Pending
from bdops.components.kafka.collect.history import Observation, history_file, write_history
from bdops.components.kafka.collect.sampling import Sampler
from bdops.components.kafka.state import KafkaState, MetadataQuorum, Reassignment, Term
from bdops.components.zk.operations import restart as zk_restart
from tests.field.test_common_hdfs import hint as hdfs_hint
from tests.field.test_common_kafka import GIB, disk, said
from tests.field.test_reports_hdfs_datanodes import cluster as hdfs
from tests.field.test_reports_hdfs_datanodes import with_datanode
from tests.support.cli import bdops
from tests.support.es.states import REFUSED, UP, WATERMARKS, copies
from tests.support.es.states import cluster as es
from tests.support.kafka.builders import cluster as kafka
from tests.support.kafka.builders import partition, topic
from tests.support.zk.builders import name_of, state_of

Ask = Callable[..., tuple[int, str]]


@pytest.fixture
def can_stop(tmp_path: Path) -> Ask:
    """What `can-stop` exits with and says: 0 yes, 1 not now, 2 no, 3 not known."""

    def ask(component: str, state: Any, names: Sequence[str], *accepted: str) -> tuple[int, str]:
        file = tmp_path / "state.json"
        save_state(state, file)
        risks = [word for rule in accepted for word in ("--accept-risk", rule)]
        done = bdops(component, "can-stop", *names, *risks, "--state", str(file), home=tmp_path)
        return done.returncode, done.stdout + done.stderr

    return ask


# What a check advises, the gate allows, and the other way round


def restless(state: KafkaState, changes: int) -> KafkaState:
    """Its controller was another one at each look."""
    terms = (
        Term(at=state.taken_at - timedelta(minutes=5 * n), leader_id=n % 2 + 1, epoch=90 - n)
        for n in reversed(range(changes + 1))
    )
    return replace(state, terms=tuple(terms))


@pytest.mark.parametrize("by_zookeeper", [False, True])
def test_no_server_goes_while_the_controller_keeps_changing(by_zookeeper: bool, can_stop: Ask) -> None:
    """The check said to restart none while that goes on, and the gate let each go."""
    state = kafka(4, topic("t", (1, 2, 3)))
    if by_zookeeper:
        state = replace(state, quorum=MetadataQuorum(leader_id=1, by_zookeeper=True))
    code, text = can_stop("kafka", restless(state, 8), ["node4"])
    assert (code, "elected anew 8 times in 40 m" in text) == (1, True)
    assert "Restart none while that goes on" in said(restless(state, 8), "KAFKA_QUORUM")
    assert can_stop("kafka", restless(state, 8), ["node4"], "KAFKA_RESTLESS")[0] == 0
    assert can_stop("kafka", restless(state, 3), ["node4"])[0] == 0, "a rolling restart needs a few"
    calm = restless(state, 8)
    now = calm.taken_at + timedelta(minutes=10)
    assert calm.terms
    calm = replace(calm, taken_at=now, terms=(*calm.terms, replace(calm.terms[-1], at=now)))
    assert can_stop("kafka", calm, ["node4"])[0] == 0, "it has come to rest"


def test_a_gate_recalls_the_controllers_and_adds_nothing(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """A job asks every second: its looks would push out of the window what the checks have seen."""
    monkeypatch.setenv("BDOPS_STATE_DIR", str(tmp_path))
    now = datetime.now(UTC)
    file = history_file("prod", "abc")
    write_history(file, [Observation(at=now - timedelta(minutes=5 * n), controller=(1, 9 - n)) for n in (3, 2, 1)])
    before = file.read_bytes()
    found: dict[str, Any] = {"cluster_id": "abc", "quorum": MetadataQuorum(leader_id=2, epoch=9)}
    Sampler("prod", {}, found, {}, time.monotonic() + 9).recall_terms()
    assert [(t.leader_id, t.epoch) for t in found["terms"]] == [(1, 6), (1, 7), (1, 8), (2, 9)]
    assert file.read_bytes() == before


def test_the_broker_with_the_failed_disk_is_the_one_to_restart(can_stop: Ask) -> None:
    """Its own replicas are what is missing. "Restart nothing now" was said beside "then restart the broker".

    https://github.com/strimzi/strimzi-kafka-operator/pull/12725
    """
    rows = (partition(0, (1, 2, 3), (1, 3), offline=(2,)), partition(1, (2, 3, 1)))
    failed = replace(disk(2, {}), path="/data/b", error="KafkaStorageException", total_bytes=None, usable_bytes=None)
    state = kafka(3, topic("t", *rows), log_dirs=(*(disk(n, {"t-1": GIB}) for n in (1, 2, 3)), failed))
    assert "bring broker 2 (node2) back into sync first" in said(state, "KAFKA_AT_MIN_ISR")
    assert [can_stop("kafka", state, [f"node{n}"])[0] for n in (1, 2, 3)] == [2, 0, 2]
    # Where each partition lacks another broker, whoever goes is in sync with some.
    both = kafka(3, topic("t", ((1, 2, 3), (1, 3)), ((1, 2, 3), (1, 2))))
    assert "back into sync first" not in said(both, "KAFKA_AT_MIN_ISR")


def test_a_refusal_says_what_a_stop_would_do_to_a_move(can_stop: Ask) -> None:
    """Three brokers were to go, and the new copies had not caught up. "adding 1 and removing 4" is no reason.

    https://github.com/strimzi/strimzi-kafka-operator/issues/133
    """
    move = Reassignment(partition="big-0", adding=(1, 2, 3), removing=(4, 5, 6))
    state = kafka(6, topic("big", ((1, 2, 3, 4, 5, 6), (4, 5, 6))), reassignments=(move,))
    code, text = can_stop("kafka", state, ["node4"])
    assert code == 2
    assert "being moved (to 1, 2, 3, away from 4, 5, 6): a stop would hold that up" in text


# A server that is being emptied, to be taken away


def test_a_node_that_is_being_emptied_may_stop_once_it_is_empty(can_stop: Ask) -> None:
    """Two of five nodes were to go. How does one see that it is safe to shut them down?

    https://stackoverflow.com/questions/17268495/how-to-remove-a-node-from-an-elasticsearch-cluster-at-runtime-without-downtime
    """
    excluded = {"cluster.routing.allocation.exclude._name": "node4,node5"}
    settings = ClusterSettings(defaults=WATERMARKS, transient=excluded)
    nodes = [f"node{n}" for n in range(1, 6)]
    moving = copies("a", 0, ("node5", "node1"), state="RELOCATING", relocating_to="node2")
    state = es(nodes, [*moving, *copies("a", 1, ("node3", "node5"))], settings=settings)
    code, text = can_stop("es", state, ["node5"])
    assert (code, "being emptied, and 2 shards are still there" in text) == (1, True)
    assert can_stop("es", state, ["node4"])[0] == 0
    # Nothing moves: the filter was forgotten, and is no reason to restart nobody.
    forgotten = es(nodes, copies("a", 0, ("node5", "node1")), settings=settings)
    assert can_stop("es", forgotten, ["node5"])[0] == 0


def test_a_datanode_that_cannot_be_emptied_is_not_stopped(can_stop: Ask) -> None:
    """Of three DataNodes one was to go, and files want three copies. The check said not to stop it, the gate let it go.

    https://docs.cloudera.com/documentation/enterprise/5-2-x/topics/cm_mc_decomm_host.html
    """
    leaving = Leaving(low_redundancy=90000, only_copies=0, for_s=7200.0)
    state = with_datanode(hdfs(3), 3, admin_state="decommissioning", leaving=leaving)
    stuck = replace(state, pending=Pending(reconstruction=0, total_blocks=90000))
    assert "Do not stop it as it is" in hdfs_hint(stuck, "HDFS_DATANODE_LEAVING")
    code, text = can_stop("hdfs", stuck, ["dn-3/datanode"])
    assert (code, "90000 blocks still to be copied, and none is being copied" in text) == (2, True)
    copied = replace(state, pending=Pending(reconstruction=500, total_blocks=90000))
    assert can_stop("hdfs", copied, ["dn-3/datanode"])[0] == 1
    done = with_datanode(hdfs(4), 3, admin_state="decommissioned", leaving=None)
    assert can_stop("hdfs", done, ["dn-3/datanode"])[0] == 0


# In which order


def test_the_plan_shows_the_active_namenode_last() -> None:
    """The job takes the active one last in any case. Who reads the plan, and does it by hand, had two failovers.

    https://github.com/stackabletech/hdfs-operator/pull/394
    """
    view = HdfsView(hdfs(6, 3))
    order = [t.name for t in hdfs_restart.targets(view, sorted(view.names), "restart") if t.role == "namenode"]
    assert order == ["batch/hdfs/nn-1/namenode", "batch/hdfs/nn-0/namenode"]


def test_how_many_datanodes_may_go_is_said_in_plain_words(can_stop: Ask) -> None:
    """https://github.com/stackabletech/hdfs-operator/pull/394"""
    code, text = can_stop("hdfs", hdfs(6), ["dn-1/datanode", "dn-2/datanode", "dn-3/datanode"])
    assert code == 2
    assert "any 3 DataNodes may have all 3 copies of a block, as there are no two racks: 2 at once" in text


def test_the_server_that_does_not_join_again_goes_before_the_next_one() -> None:
    """One was restarted and never got ready; the next restart took the next one, until none was left.

    Here the next one waited for ever, for a server that only a restart would have helped.
    https://github.com/strimzi/strimzi-kafka-operator/issues/1001
    """
    state = state_of("leader", "follower", "looking")
    found = zk_restart.targets(state, [name_of(n) for n in (1, 2, 3)], "restart", verify_write=False)
    assert [t.name for t in found] == [name_of(n) for n in (3, 2, 1)]


def test_where_nothing_is_served_a_restart_takes_nothing_away(can_stop: Ask) -> None:
    """All servers ran, none led, and the restart that was to help them was given up, as none led.

    https://github.com/strimzi/strimzi-kafka-operator/issues/1262
    """
    state = state_of("looking", "looking", "looking")
    risks = ("ZK_LEADER", "ZK_QUORUM", "ZK_RECOVERING")
    code, text = can_stop("zk", state, ["node1"])
    assert (code, "Does it last, and do the logs tell nothing?" in text) == (1, True)
    assert can_stop("zk", state, ["node1"], *risks)[0] == 0
    assert can_stop("zk", state, ["node1", "node2"], *risks)[0] == 2, "the others are to find each other"
    # One is down: it is started first, and the others are left alone.
    assert can_stop("zk", state_of("looking", "looking", "refused"), ["node1"], *risks)[0] != 0


# Who only waits is no cause


def test_masters_that_wait_for_the_votes_of_another_are_no_cause(tmp_path: Path) -> None:
    """Two of three masters ran, and said that they need others. They were named as a cause."""
    waits = (
        "master not discovered or elected yet, an election requires at least 2 nodes with ids from [x1, x2, x3], have "
        "discovered possible quorum [node1, node2] which is not a quorum"
    )
    state = es({"node1": UP, "node2": UP, "node3": REFUSED})
    needs_master = ("master", "members", "health", "shards", "coordination", "indices", "settings")
    state = replace(
        state,
        servers=tuple(s if s.error else replace(s, master="") for s in state.servers or ()),
        stability=MasterStability(status="red", waits_for=waits),
        unread=dict.fromkeys(needs_master, "no elected master"),
        **dict.fromkeys(needs_master),  # type: ignore[arg-type]
    )
    save_state(state, tmp_path / "state.json")
    text = bdops("why", "--state", str(tmp_path / "state.json"), home=tmp_path).stdout
    assert "the last cause that is known: ES_NODES prod/es/node3" in text
