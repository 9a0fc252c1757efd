"""Checks and listings of hand-written state files."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path

import pytest

from bdops.checks.engine import ABSENT, run_checks
from bdops.checks.model import CheckResult, Severity
from bdops.collect.state_file import load_state, save_state
from bdops.components.es.collect.collector import ALL_FIELDS
from bdops.components.es.component import COMPONENT
from bdops.components.es.state import ClusterSettings, Disk, EsState, Index, Lifecycle, SnapshotSchedule
from bdops.components.es.views import tables
from bdops.errors import StateUnknown, UsageError
from tests.support.answers import check_of
from tests.support.es.states import cluster

DATA = Path(__file__).parents[1] / "data"

NODE3_SILENT = {"ES_HEAP": ("unknown", {"prod/es/node3"}), "ES_DISK": ("unknown", {"prod/es/node3"})}
VOTERS = {"voting configuration"}

# State -> every check that is neither OK nor without its readings, with its severity and the objects that it names.
EXPECTED: dict[str, dict[str, tuple[str, set[str]]]] = {
    "healthy": {},
    "node_killed": {
        "ES_NODES": ("critical", {"prod/es/node3"}),
        "ES_MASTER_QUORUM": ("warning", VOTERS),
        "ES_STATUS": ("warning", {"logs-2026"}),
        "ES_UNASSIGNED_SHARDS": ("warning", {"logs-2026[0] replica", "1 replica"}),
        **NODE3_SILENT,
    },
    "node_not_starting": {
        "ES_SERVER_LOG": ("critical", {"node3"}),
        "ES_NODES": ("critical", {"prod/es/node3"}),
        "ES_MASTER_QUORUM": ("warning", VOTERS),
        "ES_STATUS": ("warning", {"logs-2026"}),
        "ES_UNASSIGNED_SHARDS": ("warning", {"logs-2026[0] replica", "1 replica"}),
        **NODE3_SILENT,
    },
    "node_paused": {
        "ES_NODES": ("critical", {"prod/es/node2"}),
        "ES_MASTER_QUORUM": ("warning", VOTERS),
        "ES_DISK": ("unknown", {"prod/es/node2"}),
        "ES_HEAP": ("unknown", {"prod/es/node2"}),
    },
    "master_paused": {
        "ES_NODES": ("critical", {"prod/es/node1", "prod/es/node2", "prod/es/node3"}),
        "ES_MASTER": ("critical", {"prod/es/node1"}),
        "ES_STATUS": ("unknown", set()),
        "ES_HEAP": ("unknown", {"prod/es/node1"}),
    },
    "no_master": {
        "ES_NODES": ("critical", {"prod/es/node1", "prod/es/node2", "prod/es/node3"}),
        "ES_MASTER": ("critical", {"prod/es/node1", "prod/es/node2"}),
        "ES_HEAP": ("unknown", {"prod/es/node3"}),
    },
    "two_masters": {"ES_MASTER": ("critical", {"elected master"})},
    "unstable_master": {"ES_MASTER": ("warning", {"master stability"})},
    "busy_master": {"ES_PENDING_TASKS": ("critical", {"shard-started"})},
    "one_voter_left": {"ES_MASTER_QUORUM": ("critical", VOTERS)},
    "voter_excluded": {"ES_MASTER_QUORUM": ("warning", {"voting exclusions", "voting configuration"})},
    "four_masters_three_votes": {},
    "stranger": {"ES_NODES": ("warning", {"lost"})},
    "wrong_password": {
        "ES_NODES": ("unknown", {"prod/es/node1", "prod/es/node2", "prod/es/node3"}),
        "ES_MASTER": ("unknown", set()),
        "ES_HEAP": ("unknown", {"prod/es/node1", "prod/es/node2", "prod/es/node3"}),
    },
    "red": {
        "ES_STATUS": ("critical", {"orders", "wide"}),
        "ES_UNASSIGNED_SHARDS": ("critical", {"orders[0] primary", "wide[0] replica", "1 replica"}),
    },
    "health_timed_out": {"ES_STATUS": ("unknown", set())},
    "settings_left": {
        "ES_ALLOCATION_SETTINGS": ("warning", {"cluster.routing.allocation.enable", "logs-2026"}),
        "ES_ALLOCATION_EXCLUDES": ("warning", {"cluster.routing.allocation.exclude._name", "logs-2026"}),
        "ES_READ_ONLY_BLOCK": ("warning", {"hot"}),
    },
    "required_node_gone": {"ES_ALLOCATION_CONFLICT": ("warning", {"shrunk"})},
    "allocation_none": {"ES_ALLOCATION_SETTINGS": ("critical", {"cluster.routing.allocation.enable"})},
    "settings_explicitly_all": {},
    "disks_full": {
        "ES_NODES": ("critical", {"prod/es/node3"}),
        "ES_DISK": ("critical", {"node1:/data/1", "node2:/data/1", "prod/es/node3"}),
        "ES_HEAP": ("unknown", {"prod/es/node3"}),
        "ES_READ_ONLY_BLOCK": ("critical", {"logs-2026", "archive"}),
    },
    "big_disks_with_headroom": {},
    "watermarks_in_bytes": {"ES_DISK": ("critical", {"node2:/data/1", "node3:/data/1"})},
    "thresholds_off": {
        "ES_DISK": ("critical", {"cluster.routing.allocation.disk.threshold_enabled", "node1:/data/1"}),
    },
    "frozen_node": {},
    "heap_high": {"ES_HEAP": ("critical", {"prod/es/node1", "prod/es/node2"})},
    "skewed": {
        "ES_SHARD_LIMIT": ("critical", {"cluster.max_shards_per_node"}),
        "ES_SHARD_SKEW": ("warning", {"node1", "node2"}),
    },
    "snapshots_failing": {
        "ES_BACKUP_AGE": ("critical", {"s3"}),
        "ES_BACKUP_FAILED": ("warning", {"s3/n23"}),
    },
    "no_good_snapshot": {
        "ES_BACKUP_AGE": ("critical", {"s3"}),
        "ES_BACKUP_FAILED": ("warning", {"s3/n23"}),
    },
    "snapshot_of_one_index": {
        "ES_BACKUP_AGE": ("critical", {"orders", ".ds-logs-web-2026.11.01-000001"}),
        "ES_BACKUP_MISSING": ("warning", {"invoices"}),
    },
    "no_repository": {"ES_BACKUP_AGE": ("warning", {"repositories"})},
    "nothing_to_save": {},
    "repository_missing": {"ES_BACKUP_AGE": ("critical", {"offsite"})},
    "repository_unreadable": {
        "ES_BACKUP_AGE": ("unknown", {"s3"}),
        "ES_BACKUP_FAILED": ("warning", {"s3"}),
    },
    "proof_too_old": {"ES_BACKUP_PROVED_AGE": ("warning", {"s3"})},
    "never_proved": {"ES_BACKUP_PROVED_AGE": ("warning", {"s3"})},
    "upkeep_neglected": {
        "ES_QUEUES": ("warning", {"prod/es/node3"}),
        "ES_SEARCH_CONTEXTS": ("warning", {"prod/es/node1"}),
        "ES_LIFECYCLE": ("warning", {"ILM", "SLM policy nightly"}),
        "ES_FOLLOWERS": ("warning", {"orders-copy"}),
        "ES_CERTIFICATES": ("critical", {"node1:certs/http.p12"}),
    },
    "settings_drift": {
        "ES_SETTINGS_DIFFER": ("warning", {"node3:thread_pool.write.queue_size"}),
        "ES_RESTART_PENDING": ("warning", {"node1:http.max_content_length"}),
    },
    "move_hangs": {"ES_RECOVERY_STALLED": ("warning", {"logs[2] to node3"})},
    "ransom_note": {"ES_INTRUDER": ("critical", {"read_me"})},
    "snapshot_running_long": {"ES_SNAPSHOT_RUNNING": ("warning", {"s3/n23"})},
    "limits_reached": {
        "ES_HOT_SPOT": ("warning", {"prod/es/node1"}),
        "ES_OPEN_FILES": ("critical", {"prod/es/node1"}),
        "ES_FIELDS": ("critical", {"logs-2026"}),
        "ES_SHARD_SIZE": ("critical", {"events[0]"}),
        "ES_LICENSE": ("warning", {"trial"}),
        "ES_VERSIONS": ("warning", {"node3"}),
    },
}


def state(name: str) -> EsState:
    return load_state(DATA / f"{name}.json", {"es": EsState})


def check_results(name: str) -> dict[str, CheckResult]:
    """The results of all checks whose readings are in the state."""
    results = run_checks(COMPONENT.checks, state(name), component="es")
    return {r.code: r for r in results if ABSENT not in r.summary or r.objects}


def test_every_data_file_is_expected_to_show_something() -> None:
    assert {p.stem for p in DATA.glob("*.json")} == set(EXPECTED)


@pytest.mark.parametrize("name", EXPECTED)
def test_a_state_shows_these_checks_and_no_others(name: str) -> None:
    result = {
        code: (r.severity.value, {o.object for o in r.objects})
        for code, r in check_results(name).items()
        if r.severity is not Severity.OK
    }
    assert result == EXPECTED[name]


def assert_declared_fields_suffice(collected: EsState) -> None:
    """A live run reads for a check what it names, and no more; `servers` are there in any case."""
    for check in COMPONENT.checks:
        names = {*check.needs, *check.uses, "servers"}
        less = replace(collected, **dict.fromkeys((ALL_FIELDS | {"logs"}) - names, None))
        assert run_checks([check], less, component="es") == run_checks([check], collected, component="es"), check.code


@pytest.mark.parametrize("name", EXPECTED)
def test_a_check_declares_all_fields_that_it_uses(name: str) -> None:
    assert_declared_fields_suffice(state(name))


def test_every_check_is_shown_not_ok_by_some_state() -> None:
    assert {code for expected in EXPECTED.values() for code in expected} == {c.code for c in COMPONENT.checks}


def test_a_node_that_left_is_blamed_for_its_copies_even_where_only_its_id_is_known() -> None:
    results = check_results("node_killed")
    for code in ("ES_NODES", "ES_STATUS", "ES_UNASSIGNED_SHARDS", "ES_MASTER_QUORUM"):
        assert {b for o in results[code].objects for b in o.blames} == {"prod/es/node3"}, code


def test_a_lost_voter_is_named_when_its_id_can_only_be_the_one_node_that_is_missing() -> None:
    assert "down (node3)" in check_results("node_killed")["ES_MASTER_QUORUM"].summary


def test_a_copy_that_failed_is_explained_by_its_node_and_its_error() -> None:
    (finding,) = [o for o in check_results("red")["ES_UNASSIGNED_SHARDS"].objects if o.object == "orders[0] primary"]
    assert finding.severity is Severity.CRITICAL
    assert finding.blames == ("prod/es/node2",)
    assert "CorruptIndexException" in finding.detail
    assert "max_retry: node1, node3" in finding.detail


def test_an_unknown_decider_is_quoted() -> None:
    (finding,) = [o for o in check_results("red")["ES_UNASSIGNED_SHARDS"].objects if o.object == "wide[0] replica"]
    assert "a_new_rule: node2 (its own words)" in finding.detail


def test_a_setting_that_another_level_overrules_is_still_reported() -> None:
    details = [o.detail for o in check_results("settings_left")["ES_ALLOCATION_SETTINGS"].objects]
    assert "primaries (transient)" in details
    assert "none (persistent), currently overridden by primaries" in details


def test_an_exclude_names_the_nodes_it_matches_and_the_shards_still_there() -> None:
    cluster, index = check_results("settings_left")["ES_ALLOCATION_EXCLUDES"].objects
    assert cluster.detail.startswith("node3,gone* (persistent) matches node3; 2 shards remaining; no other node")
    assert cluster.blames == ("prod/es/node3",)
    assert index.blames == ("prod/es/node2",)


def test_a_read_only_index_names_the_node_whose_disk_is_full() -> None:
    (blocked,) = [o for o in check_results("disks_full")["ES_READ_ONLY_BLOCK"].objects if o.object == "logs-2026"]
    assert blocked.blames == ("prod/es/node2",)


def test_an_old_backup_points_to_the_failed_snapshots() -> None:
    results = check_results("snapshots_failing")
    assert "s3/n21" in results["ES_BACKUP_AGE"].summary
    assert "ES_BACKUP_FAILED" in (results["ES_BACKUP_AGE"].hint or "")
    assert [finding.object for finding in results["ES_BACKUP_FAILED"].objects] == ["s3/n23"]


def test_a_fresh_snapshot_of_one_index_does_not_hide_how_old_those_of_the_others_are() -> None:
    age = check_results("snapshot_of_one_index")["ES_BACKUP_AGE"]
    assert ".ds-logs-web-2026.11.01-000001, orders is up to 9 d 11 h old" in age.summary
    assert age.metrics[0].value == (9 * 24 + 11) * 3600


def test_the_age_of_a_snapshot_counts_from_its_start_and_the_policy_sets_the_limit() -> None:
    (metric,) = check_results("healthy")["ES_BACKUP_AGE"].metrics
    assert metric.value == 11 * 3600
    assert (metric.warning, metric.critical) == (26 * 3600, 52 * 3600)


def test_serving_is_reported_for_each_instance() -> None:
    assert COMPONENT.serving(state("node_paused")) == {
        "prod/es/node1": True,
        "prod/es/node2": False,
        "prod/es/node3": True,
    }
    assert set(COMPONENT.serving(state("wrong_password")).values()) == {None}
    assert COMPONENT.serving(state("no_master"))["prod/es/node1"] is False


def test_a_state_that_was_saved_loads_as_it_was(tmp_path: Path) -> None:
    for name in EXPECTED:
        save_state(state(name), tmp_path / "state.json")
        assert load_state(tmp_path / "state.json", {"es": EsState}) == state(name)


def test_all_lifecycle_management_that_is_stopped_is_started_again() -> None:
    stopped = Lifecycle(indices="STOPPED", snapshots="STOPPED", schedules=(SnapshotSchedule(name="nightly"),))
    (check,) = (c for c in COMPONENT.checks if c.code == "ES_LIFECYCLE")
    (result,) = run_checks([check], cluster(lifecycle=stopped), component="es")
    assert "`POST _ilm/start`" in (result.hint or "")
    assert "`POST _slm/start`" in (result.hint or "")


def test_status_names_the_indices_that_are_not_green() -> None:
    report = tables.status(state("red"))
    assert report.status == "critical"
    assert [(r["index"], r["status"]) for r in report.tables[0].rows] == [("orders", "red"), ("wide", "yellow")]


def test_the_status_of_a_stale_health_is_unknown() -> None:
    assert tables.status(state("health_timed_out")).status == "unknown"


def test_nodes_lists_those_missing_and_those_unknown_to_the_inventory() -> None:
    problems = {r["node"]: r["problem"] for r in tables.nodes(state("node_killed")).tables[0].rows}
    assert problems == {"node1": "", "node2": "", "node3": "not in the cluster; connection refused"}
    unlisted = {r["node"]: r["problem"] for r in tables.nodes(state("stranger")).tables[0].rows}
    assert unlisted["lost"] == "not in the inventory"


def test_shards_are_filtered_by_index_node_and_state() -> None:
    def names(**options: object) -> list[tuple[str, int, str]]:
        report = tables.shards(state("node_killed"), **options)  # type: ignore[arg-type]
        return [(r["index"], r["shard"], r["copy"]) for r in report.tables[0].rows]

    assert names(unassigned=True) == [("logs-2026", 0, "replica"), ("logs-2026", 1, "replica")]
    assert names(node="node1") == [("logs-2026", 0, "primary")]
    assert names(index="orders*") == []
    assert len(names(index="logs-*")) == 4


def test_the_table_of_shards_is_made_row_by_row() -> None:
    rows = tables.shards(state("healthy")).tables[0].rows
    assert iter(rows) is iter(rows)


def test_why_gives_every_refusing_rule_node_by_node() -> None:
    report = tables.why(state("red"), "orders")
    assert report.status == "critical"
    rules = [(r["node"], r["rule"]) for r in report.tables[0].rows]
    assert rules == [("all", "no"), ("node2", "store"), ("node1", "max_retry"), ("node3", "max_retry")]


def test_why_of_an_unexplained_copy_reports_that_it_is_not_explained() -> None:
    rows = list(tables.why(state("red"), "wide").tables[0].rows)
    assert any(r["shard"] == "wide[1] replica" and "not explained" in r["explanation"] for r in rows)


def test_why_of_an_index_that_is_not_there_suggests_near_names() -> None:
    with pytest.raises(UsageError) as caught:
        tables.why(state("healthy"), "log-2026")
    assert "logs-2026" in (caught.value.hint or "")


@pytest.mark.parametrize("ask", [tables.shards, tables.nodes, lambda s: tables.why(s, "a")])
def test_listing_uncollected_data_is_an_error(ask, tmp_path: Path) -> None:
    bare = {"component": "es", "cluster": "prod", "taken_at": "2026-11-23T12:00:00Z"}
    (tmp_path / "bare.json").write_text(json.dumps(bare))
    with pytest.raises(StateUnknown):
        ask(load_state(tmp_path / "bare.json", {"es": EsState}))


def test_only_open_indices_count_against_the_limit_of_shards() -> None:
    """Seen on a real cluster: 18 open and 48 closed shards, limit 66, and the next index was made."""
    limit = ClusterSettings(defaults={"cluster.max_shards_per_node": "22"})
    indices = [Index(name="open", shards=9), Index(name="old", shards=24, open=False)]
    result = check_of(cluster(indices=indices, settings=limit), "ES_SHARD_LIMIT")
    assert (result.severity, result.metrics[0].value) == (Severity.OK, 27.27)
    assert "18 of 66 allowed shards" in result.summary


def test_partially_mounted_indices_have_a_limit_of_their_own() -> None:
    limit = ClusterSettings(defaults={"cluster.max_shards_per_node": "9", "cluster.max_shards_per_node.frozen": "10"})
    indices = [Index(name="a", shards=2), Index(name="old", shards=10, replicas=0, partial=True)]
    roles = {"f": ("data_frozen",)}
    result = check_of(cluster(("n", "f"), indices=indices, settings=limit, roles=roles), "ES_SHARD_LIMIT")
    assert [o.object for o in result.objects] == ["cluster.max_shards_per_node.frozen"]


@pytest.mark.parametrize(
    ("roles", "available", "severity", "words"),
    [
        (("master",), 20, Severity.CRITICAL, "cannot save the cluster state"),
        (("ingest",), 20, Severity.WARNING, "holds no shards"),
        (("master",), 80, Severity.OK, "no data node is over"),
        (("data",), 20, Severity.CRITICAL, "read-only"),
    ],
)
def test_the_severity_of_a_full_disk_depends_on_the_nodes_roles(
    roles: tuple[str, ...], available: int, severity: Severity, words: str
) -> None:
    full = cluster(("n",), roles={"n": roles})
    servers = tuple(
        replace(s, disks=(Disk(path="/d", total_bytes=1000, available_bytes=available),)) for s in full.servers or ()
    )
    result = check_of(replace(full, servers=servers), "ES_DISK")
    assert result.severity is severity
    assert words in f"{result.summary} {' '.join(o.detail for o in result.objects)}"


def test_advice_for_a_full_disk_warns_against_deleting_the_translog() -> None:
    advice = check_results("disks_full")["ES_DISK"].advice
    assert any("`translog`" in (hint.warning or "") for hint in advice)
