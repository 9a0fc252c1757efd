"""Decisions that keep default options from losing data, as pure functions of what the servers report."""

from __future__ import annotations

import subprocess
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from bdops.components.es.collect import parse
from bdops.components.es.collect.global_state import BUILT_IN, GlobalState, summarize_part
from bdops.components.es.facts.stale_settings import ENABLE, stale_settings
from bdops.components.es.gates import can_stop_facts, gate_facts
from bdops.components.es.operations.reroute import plan
from bdops.components.es.operations.retention.dates import require_majority_time
from bdops.components.es.operations.retention.snapshot_coverage import Translog, evaluate_translogs, segments_fit
from bdops.components.es.operations.retention.steps import closing_obstacles
from bdops.components.es.operations.retention.usage import parse_facts
from bdops.components.es.snapshots import policies, registration
from bdops.components.es.snapshots.losses import unavailable_shards
from bdops.components.es.snapshots.primaries import parse_primaries
from bdops.components.es.snapshots.restore import in_place_requests
from bdops.components.es.snapshots.safety import missing_shards
from bdops.components.es.state import ClusterSettings, EsState
from bdops.core.gate import Permission, evaluate
from bdops.errors import Refused, UsageError
from bdops.jobs.losses import unrequested
from tests.support.es.states import GONE, REFUSED, UP, cluster, copies, instance

ONE_AWAY = {"node1": UP, "node2": UP, "node3": GONE}
SOMEBODYS = ClusterSettings(persistent={ENABLE: "primaries", "cluster.routing.allocation.exclude._name": "old"})


@pytest.mark.parametrize(
    ("state", "source", "refused"),
    [
        ("STARTED", None, False),
        ("UNASSIGNED", "EXISTING_STORE", True),
        ("INITIALIZING", "EXISTING_STORE", True),
        ("UNASSIGNED", None, True),
        ("UNASSIGNED", "SNAPSHOT", False),
        ("UNASSIGNED", "EMPTY_STORE", False),
    ],
)
def test_a_shard_that_cannot_be_saved_needs_consent(state: str, source: str | None, refused: bool) -> None:
    primary = {"primary": True, "state": state, "recovery_source": {"type": source}}
    losses = list(unavailable_shards({"orders": parse_primaries({"0": [primary]})}))
    assert [loss.amount for loss in losses] == [None] * refused
    assert bool(unrequested("es snapshot restore", losses)) is refused


def test_a_partial_snapshot_saves_only_the_shards_that_did_not_fail() -> None:
    snapshot = {"state": "PARTIAL", "indices": ["a"], "failures": [{"index": "a", "shard_id": 2}]}
    assert missing_shards(snapshot, {"a": {0, 1}}) == []
    assert missing_shards(snapshot, {"a": {0, 2}, "b": {0}}) == ["a[2]", "b[0]"]
    assert missing_shards(snapshot | {"state": "FAILED"}, {"a": {0}}) == missing_shards({}, {"a": {0}}) == ["a[0]"]


def test_no_index_is_restored_into_place_with_its_lifecycle_policy() -> None:
    bodies = in_place_requests(["gone", "live", "pinned"], alive=["live", "pinned"], kept={"pinned": {}})
    assert ["index.lifecycle.name" in body["ignore_index_settings"] for body in bodies] == [True] * 3


def test_only_an_ism_policy_that_deletes_and_matches_threatens_a_restored_index() -> None:
    def policy(name: str, action: str, pattern: str) -> dict[str, object]:
        states = [{"actions": []}, {"actions": [{"retry": {}, action: {}}]}]
        return {"_id": name, "policy": {"states": states, "ism_template": [{"index_patterns": [pattern]}]}}

    listed = [policy("expire", "delete", "*logs.a-*"), policy("merge", "force_merge", "*")]
    templates = policies.deleting_templates({"policies": listed})
    names = ["restored-logs.a-1", "restored-logs-a-1", "restored-orders"]
    assert list(policies.claimed_by(templates, names)) == [("restored-logs.a-1", "expire")]


@pytest.mark.parametrize(
    ("restored", "replaced"),
    [
        ({"own": "1", BUILT_IN: "1"}, []),
        ({"own": "0", BUILT_IN: "1"}, ["own"]),
        ({"own": "1", BUILT_IN: "0"}, ["logs"]),
        ({"own": "1", "unused": "0", BUILT_IN: "1"}, []),
        ({BUILT_IN: "1"}, []),
        (None, ["logs", "own"]),
    ],
)
def test_a_global_state_threatens_indices_whose_policy_it_changes(
    restored: dict[str, str] | None, replaced: list[str]
) -> None:
    live = GlobalState({"policies": {"own": "1", BUILT_IN: "1"}})
    assert policies.replaced_policies(["own", "logs"], live, GlobalState({"policies": restored})) == replaced
    assert policies.replaced_policies(["own"], live, None) == ["own"]


@pytest.mark.parametrize(
    ("live", "restored", "replaced"),
    [
        ({"daily": "1"}, {"daily": "1"}, False),
        ({"daily": "1"}, {"daily": "0"}, True),
        ({}, {"daily": "0"}, True),
        ({"daily": "1"}, {}, False),
        ({"daily": "1"}, None, True),
        ({}, None, False),
    ],
)
def test_a_global_state_threatens_snapshots_whose_policy_it_changes(
    live: dict[str, str], restored: dict[str, str] | None, replaced: bool
) -> None:
    now, then = (GlobalState({"snapshot_policies": part}) for part in (live, restored))
    assert policies.replaces_snapshot_policies(now, then) is replaced


@pytest.mark.parametrize(
    ("operations", "created_s", "unchanged"),
    [(0, 10, True), (3, 10, False), (0, 150, None), (0, 300, False)],
    ids=["flushed before", "unflushed writes", "flushed during", "flushed after"],
)
def test_the_translog_shows_writes_after_a_snapshot(operations: int, created_s: int, unchanged: bool | None) -> None:
    idle = Translog(operations=0, uncommitted=0, created_ms=0)
    shard = Translog(operations=operations, uncommitted=operations, created_ms=created_s * 1000)
    assert evaluate_translogs([idle, shard], 100_000, 200_000) is unchanged


def test_one_more_segment_does_not_fit_the_snapshot() -> None:
    segments = [5_000_000] * 30
    snapshot_bytes = sum(segments) + 300 + 30 * 90
    assert segments_fit(segments, 1, snapshot_bytes)
    assert not segments_fit([*segments, 2500], 1, snapshot_bytes)


def test_closing_is_refused_only_while_another_index_of_the_alias_stays_open() -> None:
    states = {"old": "open", "today": "open", "older": "close"}
    indices = {n: {"state": s, "aliases": ["all"], "settings": {"index": {"uuid": n}}} for n, s in states.items()}
    old = parse_facts({"indices": indices}, {name: {"aliases": {"all": {}}} for name in states})["old"]
    assert [reason.override for reason in closing_obstacles(old, {"old"})] == ["--accept-risk ES_INDEX_ALIAS"]
    assert list(closing_obstacles(old, {"old", "today"})) == []


def test_a_wrong_clock_on_the_master_itself_is_outvoted() -> None:
    right = datetime(2027, 1, 9, tzinfo=UTC)
    wrong = right + timedelta(days=365)
    require_majority_time(right, [right, right, wrong])
    with pytest.raises(Refused, match="2 of 3 nodes"):
        require_majority_time(wrong, [right, right, wrong])


@pytest.mark.parametrize(
    ("state", "fixable"),
    [
        (cluster(), True),
        (cluster(ONE_AWAY), False),
        (cluster(ONE_AWAY | {"node3": REFUSED}), False),
        (cluster(members=None), False),
        (replace(cluster(), shards=None), False),
    ],
)
def test_settings_are_not_fixable_while_a_node_is_absent_or_unknown(state: EsState, fixable: bool) -> None:
    assert [setting.fixable for setting in stale_settings(replace(state, settings=SOMEBODYS))] == [fixable, fixable]


def test_a_read_only_cluster_lets_no_node_stop() -> None:
    answer = evaluate(gate_facts(cluster(cluster_blocks=("cluster read-only (api)",))), [instance("node2")], ())
    assert (answer.verdict, [reason.rule for reason in answer.reasons]) == (Permission.REFUSE, ["ES_READ_ONLY"])


def test_a_job_may_restart_the_node_with_the_only_copy_that_can_stop_refuses() -> None:
    state, down = cluster(ONE_AWAY | {"node3": REFUSED}, copies("logs", 0, ["node3"])), [instance("node3")]
    assert evaluate(can_stop_facts(state), down, ()).verdict is Permission.REFUSE
    assert evaluate(gate_facts(state), down, ()).verdict is Permission.OK


def test_no_secret_setting_reaches_a_state_or_a_plan() -> None:
    settings = {"xpack.monitoring.exporters.a.auth.password": "canary", "cluster.metadata.a": "https://u:canary@h"}
    assert "canary" not in repr(parse.settings({"persistent": settings, "transient": settings}))
    assert "canary" not in repr(summarize_part("settings", settings))
    before = registration.definition("url", {"url": "https://u:canary@h/backups"})
    with pytest.raises(UsageError, match="url contains a secret"):
        registration.register_target("backups", registration.definition("fs", {"location": "/b"}), before)


def test_a_suggested_command_passes_an_index_name_as_one_word(tmp_path: Path) -> None:
    name = "a$(touch X); <b>`touch Y`"
    with pytest.raises(Refused) as refused:
        plan.lost_primary(cluster(shards=copies(name, 0, ["node1"])), name, 0)
    script = f"""bdops() {{ printf '%s\\n' "$@"; }}; {refused.value.hint}"""
    ran = subprocess.run(["bash", "-c", script], cwd=tmp_path, capture_output=True, text=True, check=True)
    assert (ran.stdout.splitlines()[-1], list(tmp_path.iterdir())) == (name, [])
