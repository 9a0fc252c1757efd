"""Causes in a cluster that is used: found by evidence, and not because both clusters have findings."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import UTC, datetime

from hypothesis import given
from hypothesis import strategies as st

from bdops.checks.model import CheckResult, Severity
from bdops.diagnosis.causes import Causation, CauseGraph, ExternalDependency, Problem, Tier, merge_causation
from bdops.diagnosis.dependencies import unread_notes, used_by
from bdops.diagnosis.survey import Survey
from bdops.registry import COMPONENTS, component
from tests.support.diagnosis import CAUSATION, CODES, DISK, chain, result

ENGINE = Causation(
    tiers={Tier.SERVER: ("ENGINE_DOWN",), Tier.LEADER: ("ENGINE_LEADER",), Tier.CLIENTS: ("ENGINE_JOB",)},
    same_object={"ENGINE_JOB": ("ENGINE_LEADER", "ENGINE_DOWN")},
    used={
        "ENGINE_JOB": (
            ExternalDependency(("KAFKA_OFFLINE_PARTITIONS",), named=True),
            ExternalDependency(("HDFS_SAFE_MODE",), sign="safe ?mode"),
        ),
        "ENGINE_LEADER": (ExternalDependency(("ZK_QUORUM",)),),
        "ENGINE_DOWN": (ExternalDependency(("ZK_QUORUM",)),),
    },
)
RULES = merge_causation([CAUSATION, ENGINE])
USES = {"stream": ("prod",), "prod": ("stream",)}
NODE3 = ("prod/kafka/node3",)
OFFLINE = result("KAFKA_OFFLINE_PARTITIONS", *((name, "no leader", NODE3) for name in ("orders-0", "orders-1", "a-0")))
SAFE_MODE, NO_QUORUM = result("HDFS_SAFE_MODE"), result("ZK_QUORUM")
NO_LEADER = result("ENGINE_LEADER", cluster="stream")


def job(exception: str) -> CheckResult:
    return result("ENGINE_JOB", ("billing", f"restarts: {exception}", ()), cluster="stream")


def causes(*results: CheckResult, uses: Mapping[str, tuple[str, ...]] = USES) -> CauseGraph:
    return Survey(results, datetime.now(UTC), causation=RULES, uses=uses).graph


def because(*results: CheckResult, uses: Mapping[str, tuple[str, ...]] = USES) -> list[str]:
    """The objects that explain the first result."""
    graph = causes(*results, uses=uses)
    return [cause.object for link in graph.of(graph.problems[0]) for cause in link.causes]


def test_a_job_leads_to_the_partition_that_it_names_and_on_to_a_disk() -> None:
    graph = causes(job("Expiring 1 record(s) for orders-1:120000 ms has passed"), OFFLINE, SAFE_MODE, DISK)
    (explanation,) = graph.explain(graph.problems[:1])
    assert chain(explanation) == ["ENGINE_JOB", "KAFKA_OFFLINE_PARTITIONS", "HOST_DISK_USE"]
    assert (explanation.because[0].objects, explanation.evidence) == (("orders-1",), ("named above: orders-1",))


def test_a_topic_stands_for_its_partitions_unless_another_of_them_is_named() -> None:
    assert because(job("Topic orders not present in metadata"), OFFLINE) == ["orders-0", "orders-1"]
    assert because(job("topic orders: partition orders-7 timed out"), OFFLINE) == []


def test_that_both_are_bad_is_no_link() -> None:
    assert because(job("Topic orders-eu not present in metadata"), OFFLINE, SAFE_MODE) == []
    assert because(job("NullPointerException"), OFFLINE, SAFE_MODE) == []
    assert because(job("cannot parse the orders of today"), OFFLINE) == []
    assert because(job("SafeModeException: cannot create /flink"), OFFLINE, SAFE_MODE) == ["prod/hdfs"]


def test_a_cluster_that_is_not_used_explains_nothing() -> None:
    assert because(job("orders-1"), OFFLINE, uses={"prod": ("stream",)}) == []
    assert because(NO_LEADER, NO_QUORUM, uses={}) == []


def test_without_evidence_it_takes_a_critical_cause_and_no_nearer_one_and_no_such_system_of_its_own() -> None:
    assert because(NO_LEADER, NO_QUORUM) == ["prod/zk"]
    assert because(NO_LEADER, replace(NO_QUORUM, severity=Severity.WARNING)) == []
    assert because(NO_LEADER, NO_QUORUM, result("ZK_QUORUM", severity=Severity.OK, cluster="stream")) == []
    place = ("n1", "refused", ("stream/engine/n1",))
    down = result("ENGINE_DOWN", place, cluster="stream")
    assert because(result("ENGINE_LEADER", place, cluster="stream"), down, NO_QUORUM) == ["n1"]


def test_a_namenode_is_explained_by_the_zookeeper_of_a_used_cluster_but_not_by_its_journalnodes() -> None:
    no_active = result("HDFS_ACTIVE_NAMENODE", cluster="stream")
    assert because(no_active, NO_QUORUM) == ["prod/zk"]
    assert because(no_active, result("HDFS_JOURNAL_QUORUM")) == []


def test_what_explains_another_cluster_is_still_a_symptom_of_its_own() -> None:
    graph = causes(NO_LEADER, NO_QUORUM)
    assert [p.code for p in graph.symptoms()] == ["ENGINE_LEADER"]
    assert [p.code for p in graph.symptoms(graph.problems[1:])] == ["ZK_QUORUM"]


def test_an_unchecked_dependency_is_named_if_it_could_be_the_cause() -> None:
    def notes(*results: CheckResult) -> list[str]:
        graph = causes(*results)
        return unread_notes(graph, graph.problems, results)

    unread = result("HDFS_SAFE_MODE", severity=Severity.UNKNOWN)
    (note,) = notes(job("in safe mode"), unread)
    assert "HDFS_SAFE_MODE of prod/hdfs" in note
    assert notes(job("NullPointerException"), unread) == []
    assert notes(job("orders-1 in safe mode"), unread, OFFLINE) == []
    assert len(notes(NO_LEADER)) == 1


def test_used_clusters_are_followed_through_a_circle() -> None:
    assert used_by(["a"], {"a": ["b", "b"], "b": ["c", "a"], "c": ["b"], "d": ["a"]}) == ["b", "c"]


def test_causes_come_only_from_a_component_and_its_dependencies() -> None:
    for name in COMPONENTS:
        for symptom, rules in component(name).causation.used.items():
            for code in (code for rule in rules for code in rule.codes):
                assert {symptom, code} <= set(CODES)
                assert code.partition("_")[0].lower() in (name, *component(name).depends_on), (symptom, code)


@st.composite
def problems(draw: st.DrawFn) -> Problem:
    code = draw(st.sampled_from([*ENGINE.tier_of, "ZK_QUORUM", "HDFS_SAFE_MODE"]))
    cluster = draw(st.sampled_from(list(USES)))
    blames = draw(st.sampled_from([(), ("prod/n1",), ("stream/n1",)]))
    return Problem(f"{cluster}/{code.partition('_')[0].lower()}", code, "x1", Severity.CRITICAL, "safe mode", blames)


@given(st.lists(problems(), min_size=1, max_size=12, unique=True))
def test_explanations_end_where_clusters_use_each_other(failing: list[Problem]) -> None:
    known = CauseGraph(failing, RULES, USES)
    assert known.explain(failing)
    assert known.symptoms()


def test_a_link_to_a_used_system_closes_no_circle() -> None:
    host = ("n1", "away", ("prod/n1",))
    graph = causes(result("ENGINE_DOWN", host), result("ZK_QUORUM", host))
    assert [chain(explanation) for explanation in graph.explain(graph.symptoms())] == [["ZK_QUORUM", "ENGINE_DOWN"]]
