"""Whether nodes can be emptied, and the exclusion that does it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

import pytest

from bdops.components.es.facts.drain_feasibility import RULES, drain_obstacles
from bdops.components.es.gates import gate_facts
from bdops.components.es.operations.drain import exclusion, stop
from bdops.components.es.operations.drain.exclusion import EXCLUDE, Drainer, Excluded, add_names, remove_names, restored
from bdops.components.es.state import (
    ClusterSettings,
    Coordination,
    Disk,
    EsState,
    Index,
    RunningSnapshot,
    Shard,
    ShardSize,
    Shutdown,
    Unassigned,
)
from bdops.core.gate import evaluate
from bdops.core.plan import Step
from bdops.core.step_arguments import as_json
from bdops.errors import OperationFailed, StateUnknown
from bdops.jobs import progress_timeout
from bdops.plugin.driver import Override
from tests.support.es.driver import context
from tests.support.es.states import ALL_ROLES, GONE, UP, WATERMARKS, cluster, copies, instance

AWARE = {**WATERMARKS, "cluster.routing.allocation.awareness.attributes": "rack"}
GB = 10**9


def in_racks(state: EsState, **racks: str) -> EsState:
    members = tuple(replace(m, attributes={"rack": racks[m.name]}) for m in state.members or ())
    return replace(state, members=members, settings=ClusterSettings(defaults=AWARE))


def with_sizes(state: EsState, size_bytes: int, free: dict[str, int]) -> EsState:
    """All copies as large as that, on disks of 100 GB."""
    sizes = [
        ShardSize(index=s.index, shard=s.shard, node=s.node or "", docs=1, store_bytes=size_bytes)
        for s in state.shards or ()
    ]
    servers = tuple(
        replace(s, disks=(Disk(path="/d", total_bytes=100 * GB, available_bytes=free[s.name] * GB),))
        for s in state.servers or ()
    )
    return replace(state, sizes=tuple(sizes), servers=servers)


def on_disks(state: EsState, count: int) -> EsState:
    """Each node with so many disks as it has one."""
    return replace(state, servers=tuple(replace(s, disks=(s.disks or ()) * count) for s in state.servers or ()))


def of_versions(state: EsState, **versions: str) -> EsState:
    return replace(state, members=tuple(replace(m, version=versions[m.name]) for m in state.members or ()))


def expanding(name: str, between: str) -> Index:
    return Index(name=name, replicas=1, auto_expand=between)


LOGS = copies("logs", 0, ["node1", "node2"])
WITHOUT_REPLICA = copies("logs", 0, ["node1"])
SWITCHED_OFF = ClusterSettings(defaults=WATERMARKS, transient={"cluster.routing.allocation.enable": "none"})
PER_NODE = Index(name="logs", allocation={"index.routing.allocation.total_shards_per_node": "1"})

NODES = ("node1", "node2", "node3")
SEARCHING = cluster(
    [*NODES, "search1", "search2"],
    [
        *copies("logs", 0, ["node1", "node2"]),
        Shard(index="logs", shard=0, primary=False, state="STARTED", node="search1", search_only=True),
    ],
    roles={"search1": ("search",), "search2": ("search",)},
    indices=[Index(name="logs", replicas=1)],
)

CASES: dict[str, tuple[EsState, Sequence[str], set[str], str]] = {
    "a free node takes the copy": (cluster(shards=LOGS), ["node1"], set(), ""),
    "a shard without a replica moves as well": (cluster(shards=WITHOUT_REPLICA), ["node1", "node2"], set(), ""),
    "every other node has a copy": (
        cluster(shards=copies("logs", 0, ["node1", "node2", "node3"])),
        ["node1"],
        {"ES_DRAIN_NO_NODE"},
        "every other node has a copy",
    ),
    "both copies must leave and one node is left": (
        cluster(shards=LOGS),
        ["node1", "node2"],
        {"ES_DRAIN_NO_NODE"},
        "every other node has a copy",
    ),
    "the only node of a rack": (
        in_racks(cluster(shards=copies("logs", 0, ["node1", "node3"])), node1="r1", node2="r1", node3="r2"),
        ["node3"],
        {"ES_DRAIN_NO_NODE"},
        "awareness allows 1 of 2 copies in rack r1",
    ),
    "another node of the same rack": (
        in_racks(cluster(shards=copies("logs", 0, ["node1", "node3"])), node1="r1", node2="r1", node3="r2"),
        ["node1"],
        set(),
        "",
    ),
    "the last node of a tier": (
        cluster(
            shards=WITHOUT_REPLICA,
            roles={"node1": ("data_warm",), "node2": ("data_hot",), "node3": ALL_ROLES[1:]},
            indices=[Index(name="logs", replicas=0, tiers=("data_warm",))],
        ),
        ["node1"],
        {"ES_DRAIN_NO_NODE"},
        "belongs on data_warm nodes",
    ),
    "each node may have one shard of the index and has it": (
        cluster(shards=[*copies("logs", 0, ["node1"]), *copies("logs", 1, ["node2"])], indices=[PER_NODE]),
        ["node1", "node3"],
        {"ES_DRAIN_NO_NODE"},
        "total_shards_per_node is 1",
    ),
    "two shards for one free place": (
        cluster(
            ["node1", "node2", "node3"],
            [*copies("logs", 0, ["node1"]), *copies("logs", 1, ["node2"])],
            indices=[PER_NODE],
        ),
        ["node1", "node2"],
        {"ES_DRAIN_NO_NODE"},
        "total_shards_per_node is 1",
    ),
    "allocation is switched off": (
        cluster(shards=LOGS, settings=SWITCHED_OFF),
        ["node1"],
        {"ES_DRAIN_NO_NODE"},
        "cluster.routing.allocation.enable is none",
    ),
    "an index that expands by itself gives a copy up": (
        cluster(
            shards=copies("conf", 0, ["node1", "node2", "node3"]),
            indices=[Index(name="conf", replicas=2, auto_expand="0-all")],
        ),
        ["node1"],
        set(),
        "",
    ),
    "the others' disks have room for one": (
        with_sizes(
            cluster(shards=[s for n in range(3) for s in copies("big", n, ["node1"])]),
            20 * GB,
            {"node1": 30, "node2": 35, "node3": 25},
        ),
        ["node1"],
        {"ES_DRAIN_NO_ROOM"},
        "lack 37.3 GiB",
    ),
    "a copy is on its way from the node that will take another": (
        cluster(shards=copies("logs", 0, ["node1", "node3"], state="RELOCATING", relocating_to="node2")),
        ["node3"],
        set(),
        "",
    ),
    "an index that expands by itself, and not below two copies": (
        cluster(["node1", "node2"], copies("jobs", 0, ["node1", "node2"]), indices=[expanding("jobs", "1-20")]),
        ["node1"],
        {"ES_DRAIN_NO_NODE"},
        "every other node has a copy",
    ),
    "the last nodes of an index that expands by itself": (
        cluster(["node1", "node2"], copies("conf", 0, ["node1", "node2"]), indices=[expanding("conf", "0-all")]),
        ["node1", "node2"],
        {"ES_DRAIN_NO_NODE"},
        "every other node has a copy",
    ),
    "room enough, and on no disk for the whole copy": (
        on_disks(with_sizes(cluster(shards=WITHOUT_REPLICA), 60 * GB, dict.fromkeys(NODES, 40)), 4),
        ["node1"],
        {"ES_DRAIN_NO_ROOM"},
        "lack 55.9 GiB",
    ),
    "what is mounted in part needs no room, but a cache": (
        with_sizes(
            cluster(shards=WITHOUT_REPLICA, indices=[Index(name="logs", replicas=0, partial=True)]),
            60 * GB,
            dict.fromkeys(NODES, 40),
        ),
        ["node1"],
        {"ES_DRAIN_NO_CACHE"},
        "shared_cache.size",
    ),
    "the other node is to be shut down": (
        cluster(["node1", "node2"], WITHOUT_REPLICA, shutdowns=(Shutdown(id="2", node="node2", type="REMOVE"),)),
        ["node1"],
        {"ES_DRAIN_NO_NODE"},
        "node2 is marked for shutdown",
    ),
    "the other nodes are still to be upgraded": (
        of_versions(cluster(shards=WITHOUT_REPLICA), node1="9.1.0", node2="8.19.2", node3="8.19.2"),
        ["node1"],
        {"ES_DRAIN_NO_NODE"},
        "node2 runs an older version than node1",
    ),
    "a search replica goes to another search node": (SEARCHING, ["search1"], set(), ""),
    "a search replica goes to no data node": (
        SEARCHING,
        ["search1", "search2"],
        {"ES_DRAIN_NO_NODE"},
        "node1 does not have the search role",
    ),
    "a node that is down is not empty": (
        cluster({"node1": GONE, "node2": UP, "node3": UP}, copies("logs", 0, [None])),
        ["node1"],
        {"ES_DRAIN_AWAY"},
        "not in the cluster",
    ),
    "the last copy of a lost shard may be there": (
        cluster(shards=copies("logs", 0, [None])),
        ["node1"],
        {"ES_DRAIN_LOST"},
        "no copy is active",
    ),
    "an index that version 6 closed has no copies that could move": (
        cluster(shards=LOGS, indices=[Index(name="logs", replicas=1), Index(name="old", open=False)]),
        ["node1"],
        {"ES_DRAIN_LOST"},
        "no copy is active",
    ),
    "nobody told where the shards are": (
        cluster(shards=None or (), members=None),
        ["node1"],
        {"ES_DRAIN_READING"},
        "members",
    ),
}


@pytest.mark.parametrize("case", CASES)
def test_a_drain_that_cannot_finish_is_refused_with_the_rule(case: str) -> None:
    state, nodes, rules, words = CASES[case]
    reasons = drain_obstacles(state, nodes)
    assert {r.rule for r in reasons} == rules
    assert words in " ".join(r.harm for r in reasons)


def test_every_rule_of_a_drain_is_shown_by_a_case() -> None:
    assert {rule for _, _, rules, _ in CASES.values() for rule in rules} == set(RULES)


def test_a_relocating_shard_does_not_block_a_drain() -> None:
    moving = copies("logs", 0, ["node1", "node2"], state="RELOCATING", relocating_to="node3")
    assert drain_obstacles(cluster(shards=moving, settings=SWITCHED_OFF), ["node1"]) == ()


@pytest.mark.parametrize(
    ("before", "nodes", "after"),
    [(None, ["a"], "a"), ("", ["a"], "a"), ("b, c", ["a", "b"], "b,c,a")],
)
def test_an_exclusion_is_added_to_the_existing_ones(before: str | None, nodes: list[str], after: str) -> None:
    assert add_names(before, nodes) == after


def test_exclusions_added_by_others_are_kept() -> None:
    override = Override(component="es", object="cluster", key="persistent/x", previous="a", value="a,b")
    assert restored("a,b,c", override) == "a,c"
    assert restored(None, override) is None
    assert remove_names("b", ["b"]) is None


# The end of a drain

EMPTY = cluster(shards=copies("logs", 0, ["node2"]))
FULL = cluster(shards=WITHOUT_REPLICA)
LEFT = cluster({"node1": GONE, "node2": UP, "node3": UP}, copies("logs", 0, [None]))
BACK = cluster(shards=copies("logs", 0, [None]))
"""The node has joined again, and the master has not yet asked it for its copies."""


def carried_out(monkeypatch: pytest.MonkeyPatch, action: str, readings: Sequence[EsState]) -> tuple[int, list[str]]:
    """How many of the readings it took, the last one for ever, and what was said."""
    monkeypatch.setattr(exclusion, "STALLED_S", 0.0)
    taken = 0
    messages: list[str] = []

    def read() -> EsState:
        nonlocal taken
        taken += 1
        return readings[min(taken, len(readings)) - 1]

    step = Step(id="1", component="es", name="x", acts=(action,), args=as_json(Excluded(nodes=("node1",))))
    drainer = Drainer(read, lambda: readings[-1], lambda *change: None, lambda indices: {}, lambda s: f"{s.name}: no")
    drainer.action(action).perform(step, context(messages))
    return taken, messages


def test_a_node_that_leaves_the_cluster_during_its_drain_is_not_empty(monkeypatch: pytest.MonkeyPatch) -> None:
    with pytest.raises(OperationFailed, match="not in the cluster"):
        carried_out(monkeypatch, "drain", [FULL, FULL, LEFT])


def test_a_node_that_is_back_is_not_empty_before_its_shards_have_left(monkeypatch: pytest.MonkeyPatch) -> None:
    moving = cluster(shards=copies("logs", 0, ["node1"], state="RELOCATING", relocating_to="node2"))
    assert carried_out(monkeypatch, "drain", [FULL, moving, BACK, moving, EMPTY])[0] == 5


def test_a_shard_that_a_snapshot_holds_is_waited_for(monkeypatch: pytest.MonkeyPatch) -> None:
    writing = replace(FULL, running_snapshots=(RunningSnapshot(repository="r", name="s", writing={"node1": ("x",)}),))
    assert carried_out(monkeypatch, "drain", [FULL, *[writing] * 5, EMPTY])[0] == 7


def test_a_stalled_drain_without_a_blocking_rule_reports_how_to_retry(monkeypatch: pytest.MonkeyPatch) -> None:
    excluded = replace(FULL, settings=ClusterSettings(defaults=WATERMARKS, persistent={EXCLUDE: "node1"}))
    with pytest.raises(OperationFailed, match=r"logs\[0\] primary: no") as stopped:
        carried_out(monkeypatch, "drain", [FULL, excluded])
    assert "es reroute retry-failed" in (stopped.value.hint or "")


def test_a_drain_whose_exclusion_is_gone_is_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    with pytest.raises(OperationFailed, match="no longer excludes node1"):
        carried_out(monkeypatch, "drain", [FULL])


def test_undrain_reports_what_still_keeps_shards_off(monkeypatch: pytest.MonkeyPatch) -> None:
    other = ClusterSettings(defaults=WATERMARKS, persistent={EXCLUDE: "node1*"})
    (output,) = carried_out(monkeypatch, "undrain", [replace(EMPTY, settings=other)])[1]
    assert "still keeps shards off node1" in output


# A drain that ends with a stop


def against_the_stop(state: EsState, *nodes: str) -> set[str]:
    names = [instance(node) for node in nodes]
    return {reason.rule for reason in evaluate(gate_facts(stop.emptied(state, names)), names).reasons}


def test_the_plan_reports_only_stop_risks_that_the_drain_does_not_remove() -> None:
    assert {reason.rule for reason in evaluate(gate_facts(FULL), [instance("node1")]).reasons} == {"ES_NO_REPLICA"}
    assert against_the_stop(FULL, "node1") == set()
    assert against_the_stop(FULL, "node1", "node2") == {"ES_QUORUM"}


def test_all_are_drained_before_the_first_stops_and_the_elected_master_is_last() -> None:
    state = cluster([f"node{n}" for n in range(1, 6)], WITHOUT_REPLICA)
    targets = stop.targets(state, [instance("node1"), instance("node2")])
    assert [t.instance for t in sorted(targets, key=lambda t: t.rank)] == [None, instance("node2"), instance("node1")]
    steps = [Step(id="1", component="es", name=t.name, acts=t.acts, args=t.args) for t in targets]
    assert exclusion.undo_targets(state, steps) == ()


@pytest.mark.parametrize(
    ("state", "words"),
    [
        (FULL, "2 of 3 votes are left (node2, node3), and 2 are needed"),
        (cluster([*NODES, "node4"], voting=NODES), "3 are left, and Elasticsearch adjusts the voting configuration"),
        (cluster([*NODES, "node4"], coordination=Coordination(voting=NODES, minimum=3)), "set that to 2"),
        (FULL, "the exclusion is removed"),
        (cluster(settings=ClusterSettings(persistent={EXCLUDE: "node1"})), "stays so until `bdops es undrain node1`"),
    ],
)
def test_the_plan_reports_what_becomes_of_vote_and_exclusion(state: EsState, words: str) -> None:
    assert words in stop.targets(state, [instance("node1")])[-1].note


def test_the_plan_does_not_mention_votes_for_a_non_voter() -> None:
    assert "master" not in stop.targets(cluster(roles={"node3": ("data",)}), [instance("node3")])[-1].note


NODE1_EXCLUDED = ClusterSettings(defaults=WATERMARKS, persistent={EXCLUDE: "node1"})


def test_a_closed_index_whose_copies_will_move_does_not_forbid_the_stop_after_a_drain() -> None:
    closed = Index(name="old", open=False, replicas=0)
    state = cluster(shards=copies("old", 0, ["node1"]), indices=[closed], settings=NODE1_EXCLUDED)
    assert not drain_obstacles(state, ["node1"])
    facts = gate_facts(stop.emptied(state, [instance("node1")]))
    assert not evaluate(facts, [instance("node1")]).reasons
    assert not facts.notes


@pytest.mark.parametrize(
    ("shard", "verdict"),
    [
        (copies("logs", 0, [None], unassigned=Unassigned(reason="INDEX_CLOSED")), "wait"),
        (copies("logs", 0, ["node2"], state="INITIALIZING", unassigned=Unassigned(reason="NODE_LEFT")), "wait"),
        (copies("logs", 0, [None]), "refuse"),
    ],
)
def test_an_excluded_node_waits_for_a_primary_that_is_starting(shard: list[Shard], verdict: str) -> None:
    result = evaluate(gate_facts(cluster(shards=shard, settings=NODE1_EXCLUDED)), [instance("node1")]).reasons
    assert {r.rule: r.verdict.value for r in result} == {"ES_RED": verdict, "ES_DRAIN_LOST": verdict}


def test_an_undo_leaves_an_exclusion_that_was_there_before() -> None:
    state = cluster(settings=ClusterSettings(persistent={exclusion.EXCLUDE: "node1"}))
    drain: Any = exclusion.target(state, ["node1", "node2"], exclusion.DRAIN)
    back, left = exclusion.undo_targets(state, [drain])
    assert (back.args["nodes"], left.name, left.acts) == (["node2"], "node1", ())
    ended = cluster(settings=ClusterSettings(persistent={exclusion.EXCLUDE: "node2"}))
    assert [undo.acts for undo in exclusion.undo_targets(ended, [drain])] == [(exclusion.UNDRAIN,)]
    blind: Any = exclusion.target(cluster(settings=None), ["node1"], exclusion.DRAIN)
    assert [undo.acts for undo in exclusion.undo_targets(state, [blind])] == [()]


def test_a_drain_times_out_when_no_master_responds(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(progress_timeout, "PROGRESS_TIMEOUT_S", 0.0)
    blind = replace(FULL, shards=None, unread={"shards": "no master"})
    with pytest.raises(StateUnknown, match="no master"):
        carried_out(monkeypatch, "drain", [FULL, *[blind] * 5, EMPTY])
