"""The safety rules of `es settings set` and `rollout`."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.es.facts.setting_risks import ALLOCATION, ARCHIVED, HIDDEN, WRITES, dynamic_risks, file_risks
from bdops.components.es.state import ClusterSettings, Disk, EsState
from bdops.core.gate import Permission
from tests.support.es.states import WATERMARKS, cluster, copies

RATE = "indices.recovery.max_bytes_per_sec"
FLOOD = "cluster.routing.allocation.disk.watermark.flood_stage"
ENABLE = "cluster.routing.allocation.enable"
EXCLUDE = "cluster.routing.allocation.exclude._name"


def state_with(*, used: int = 10, **levels: dict[str, str]) -> EsState:
    """Return a cluster with six shard copies. As in the API, a key that is set has no default."""
    defaults = {key: value for key, value in WATERMARKS.items() if not any(key in level for level in levels.values())}
    shards = [shard for number in range(3) for shard in copies("logs", number, ["node1", "node2"])]
    state = cluster(shards=shards, settings=ClusterSettings(**levels, defaults=defaults))
    disks = (Disk(path="/data", total_bytes=100, available_bytes=100 - used),)
    return replace(
        state,
        servers=tuple(replace(server, disks=disks) for server in state.servers or ()),
        indices=tuple(replace(index, shards=3) for index in state.indices or ()),
    )


@pytest.mark.parametrize(
    ("state", "values", "rules"),
    [
        (state_with(), {RATE: "50mb"}, []),
        (state_with(transient={RATE: "1mb"}), {RATE: "50mb"}, [HIDDEN]),
        (state_with(transient={RATE: "1mb"}, persistent={RATE: "2mb"}), {RATE: None}, [HIDDEN]),
        (state_with(transient={RATE: "1mb"}), {RATE: "50mb", f"transient/{RATE}": None}, []),
        (state_with(persistent={"archived.a": "1"}), {RATE: "50mb"}, [ARCHIVED]),
        (state_with(persistent={"archived.a": "1"}, transient={"archived.b": "1"}), {"archived.a": None}, [ARCHIVED]),
        (state_with(transient={"archived.b": "1"}), {"transient/archived.b": None}, []),
        (state_with(persistent={"cluster.blocks.read_only": "true"}), {"cluster.blocks.read_only": None}, []),
        (state_with(), {"action.auto_create_index": "false"}, [WRITES]),
        (state_with(), {"xpack.security.http.filter.deny": "_all"}, [WRITES]),
        (state_with(), {"indices.breaker.total.limit": "1kb"}, [WRITES]),
        (state_with(), {"indices.breaker.total.limit": "90%"}, []),
        (state_with(), {"cluster.max_shards_per_node": "2"}, [WRITES]),
        (state_with(), {"cluster.max_shards_per_node": "3"}, []),
        (state_with(persistent={"cluster.max_shards_per_node": "1"}), {"cluster.max_shards_per_node": "2"}, []),
        (state_with(used=93), {FLOOD: "92%"}, [WRITES]),
        (state_with(used=97), {FLOOD: "96%"}, []),
        (state_with(used=97, persistent={FLOOD: "99%"}), {FLOOD: None}, [WRITES]),
        (state_with(), {ENABLE: "none"}, [ALLOCATION]),
        (state_with(persistent={ENABLE: "none"}), {ENABLE: None}, []),
        (
            state_with(persistent={ENABLE: "none"}, transient={ENABLE: "all"}),
            {f"transient/{ENABLE}": None},
            [ALLOCATION],
        ),
        (state_with(), {"cluster.routing.allocation.total_shards_per_node": "1"}, [ALLOCATION]),
        (state_with(), {"cluster.routing.allocation.total_shards_per_node": "-1"}, []),
        (state_with(), {"cluster.routing.allocation.awareness.attributes": "zone"}, [ALLOCATION]),
        (state_with(), {EXCLUDE: "node3"}, [ALLOCATION]),
        (state_with(persistent={EXCLUDE: "node3"}), {EXCLUDE: None}, [ALLOCATION]),
    ],
)
def test_a_change_triggers_its_rules(state: EsState, values: dict[str, str | None], rules: list[str]) -> None:
    reasons = list(dynamic_risks(state, values, {}))
    assert [reason.rule for reason in reasons] == rules
    assert all(reason.acceptable is (reason.rule in (WRITES, ALLOCATION)) for reason in reasons)


def test_a_read_only_block_cannot_be_accepted() -> None:
    (reason,) = dynamic_risks(state_with(), {"cluster.blocks.read_only": "true"}, {})
    assert (reason.rule, reason.acceptable) == (WRITES, False)


def test_a_removed_value_falls_back_to_the_file() -> None:
    state = state_with(used=97, persistent={FLOOD: "99%"})
    assert list(dynamic_risks(state, {FLOOD: None}, {FLOOD: "98%"})) == []


def test_a_rollout_has_the_same_rules() -> None:
    reasons = file_risks(state_with(used=93), {FLOOD: "92%", ENABLE: "none", RATE: "1mb"})
    assert sorted(reason.rule for reason in reasons) == [ALLOCATION, WRITES]


def test_what_cannot_be_read_is_unknown() -> None:
    state = state_with()
    without_disks = replace(state, servers=tuple(replace(server, disks=None) for server in state.servers or ()))
    for unread in (replace(state, settings=None), without_disks):
        assert [reason.verdict for reason in dynamic_risks(unread, {FLOOD: "92%"}, {})] == [Permission.UNKNOWN]
