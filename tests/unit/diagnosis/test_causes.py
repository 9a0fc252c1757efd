from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bdops.checks.model import CheckResult, Severity
from bdops.diagnosis.causes import CauseGraph, Explanation, Problem, find_problems, host_of, matching
from tests.support.diagnosis import CAUSATION, CODES, DISK, DOWN, FENCED, LAG, OTHER_DISK, SERVICE, UNDER, chain, result


def why(target: str, *results: CheckResult) -> tuple[Explanation, ...]:
    problems = find_problems(results)
    return CauseGraph(problems, CAUSATION).explain(matching(problems, target))


def test_a_group_lags_because_a_disk_on_another_component_s_host_is_full() -> None:
    (explanation,) = why("billing", LAG, UNDER, FENCED, DOWN, SERVICE, DISK, OTHER_DISK)
    assert chain(explanation) == [
        "KAFKA_GROUP_LAGGING",
        "KAFKA_UNDER_REPLICATED",
        "KAFKA_BROKER_FENCED",
        "KAFKA_SERVER_UNREACHABLE",
        "HOST_SERVICE",
        "HOST_DISK_USE",
    ]
    assert explanation.via == ("orders-1",)
    under = explanation.because[0]
    assert (under.objects, under.via) == (("orders-1",), ("prod/kafka/node3",))
    service = under.because[0].because[0].because[0]
    assert service.via == ("prod/node3",)
    assert service.because[0].objects == ("node3:/data",)


def test_a_link_that_is_missing_leaves_the_rest_of_the_chain() -> None:
    (explanation,) = why("orders-2", UNDER, DISK)
    assert chain(explanation) == ["KAFKA_UNDER_REPLICATED", "HOST_DISK_USE"]


def test_another_host_another_cluster_and_a_disk_that_only_warns_explain_nothing() -> None:
    elsewhere = result("KAFKA_BROKER_FENCED", ("x", "fenced", ("test/kafka/node3",)), cluster="test")
    nearly = result("HOST_DISK_USE", ("node3:/data", "82 % full", ("prod/node3",)), severity=Severity.WARNING)
    for explanation in why("KAFKA_UNDER_REPLICATED", UNDER, elsewhere, OTHER_DISK, nearly):
        assert explanation.because == ()


def test_partitions_are_grouped_by_cause() -> None:
    mixed = result(
        "KAFKA_UNDER_REPLICATED",
        *((f"a-{i}", "", ("prod/kafka/node3",)) for i in range(40)),
        ("b-0", "", ("prod/kafka/node4",)),
        ("c-0", "", ("prod/kafka/node4", "prod/kafka/node3")),
    )
    fenced = result("KAFKA_BROKER_FENCED", *((n, "", (n,)) for n in ("prod/kafka/node3", "prod/kafka/node4")))
    explanation = why("KAFKA_UNDER_REPLICATED", mixed, fenced)
    assert sorted((len(e.objects), len(e.because)) for e in explanation) == [(1, 1), (1, 2), (40, 1)]


def test_min_isr_and_under_replication_share_one_explanation() -> None:
    at = result("KAFKA_AT_MIN_ISR", *((f"orders-{i}", "", ("prod/kafka/node3",)) for i in range(3)))
    (explanation,) = why("KAFKA_AT_MIN_ISR", at, UNDER, FENCED)
    assert explanation.objects == explanation.because[0].objects == ("orders-0", "orders-1", "orders-2")
    assert chain(explanation)[-1] == "KAFKA_BROKER_FENCED"


def test_an_index_is_yellow_for_its_own_shards() -> None:
    status = result("ES_STATUS", ("logs", "2 replicas not active", ()), ("other", "1 replica", ()))
    shards = result("ES_UNASSIGNED_SHARDS", ("logs[0] replica", "NODE_LEFT", ("prod/es/node3",)))
    logs, other = sorted(why("ES_STATUS", status, shards), key=lambda e: e.objects)
    assert chain(logs) == ["ES_STATUS", "ES_UNASSIGNED_SHARDS"]
    assert other.because == ()


def test_a_quorum_that_is_lost_is_the_cause_in_its_own_cluster() -> None:
    active = result("HDFS_ACTIVE_NAMENODE", ("ns", "none is active", ()))
    for cluster, expected in (("prod", ["HDFS_ACTIVE_NAMENODE", "ZK_QUORUM"]), ("test", ["HDFS_ACTIVE_NAMENODE"])):
        quorum = result("ZK_QUORUM", ("node1", "not serving", (f"{cluster}/zk/node1",)), cluster=cluster)
        (explanation,) = why("HDFS_ACTIVE_NAMENODE", active, quorum)
        assert chain(explanation) == expected


def test_unknown_is_no_cause_and_no_symptom() -> None:
    unknown = result("HOST_DISK_USE", ("node3:/data", "not told", ("prod/node3",)), severity=Severity.UNKNOWN)
    (explanation,) = why("KAFKA_UNDER_REPLICATED", UNDER, unknown)
    assert explanation.because == ()
    assert why("prod", unknown) == ()


@pytest.mark.parametrize(
    ("target", "codes"),
    [
        ("prod", {"HOST_DISK_USE", "HOST_SERVICE", "KAFKA_BROKER_FENCED"}),
        ("prod/host", {"HOST_DISK_USE", "HOST_SERVICE"}),
        ("KAFKA_BROKER_FENCED", {"KAFKA_BROKER_FENCED"}),
        ("node3:/data", {"HOST_DISK_USE"}),
        ("prod/kafka/node3", {"KAFKA_BROKER_FENCED"}),
        ("prod/node3", {"HOST_DISK_USE", "HOST_SERVICE", "KAFKA_BROKER_FENCED"}),
        ("node3", {"HOST_DISK_USE", "HOST_SERVICE", "KAFKA_BROKER_FENCED"}),
        ("node", set()),
        ("ode3", set()),
    ],
)
def test_a_target_selects_problems(target: str, codes: set[str]) -> None:
    assert {p.code for p in matching(find_problems([DISK, SERVICE, FENCED]), target)} == codes


def test_the_symptoms_of_a_cluster_are_what_explains_nothing_else() -> None:
    causes = CauseGraph(find_problems([LAG, UNDER, FENCED, DOWN, DISK]), CAUSATION)
    assert {(p.code, p.object) for p in causes.symptoms()} == {
        ("KAFKA_GROUP_LAGGING", "billing"),
        ("KAFKA_UNDER_REPLICATED", "orders-0"),
        ("KAFKA_UNDER_REPLICATED", "orders-2"),
    }


def test_a_process_s_host() -> None:
    assert host_of("prod/hdfs/node1/namenode") == host_of("prod/kafka/node1") == host_of("prod/node1") == "prod/node1"


def test_every_code_has_its_place_or_stands_alone_and_rules_name_codes_that_there_are() -> None:
    assert set(CAUSATION.tier_of) | CAUSATION.alone == set(CODES)
    assert not set(CAUSATION.tier_of) & CAUSATION.alone
    for rules in (CAUSATION.same_place, CAUSATION.same_object, CAUSATION.cluster_wide):
        for effect, causes in rules.items():
            for cause in causes:
                assert CAUSATION.tier_of[cause] < CAUSATION.tier_of[effect], (effect, cause)
    assert (CAUSATION.only_critical | CAUSATION.any_severity) <= set(CAUSATION.tier_of)


places = st.sampled_from(["prod/kafka/node1", "prod/kafka/node2", "prod/node1", "prod/node2", "prod/zk/node1"])
problems = st.lists(
    st.builds(
        Problem,
        st.sampled_from(["prod/kafka", "prod/host"]),
        st.sampled_from(CODES),
        st.sampled_from(["orders-1", "logs[0]", "logs", "prod/kafka/node1"]),
        st.sampled_from([Severity.WARNING, Severity.CRITICAL]),
        st.sampled_from(["", "worst orders-1: x", "logs"]),
        st.lists(places, max_size=2).map(tuple),
    ),
    max_size=15,
)


@given(problems)
def test_chains_end_and_have_no_cycles(failing: list[Problem]) -> None:
    causes = CauseGraph(failing, CAUSATION)
    for problem in failing:
        for link in causes.of(problem):
            assert link.by in ("named", "uses") or CAUSATION.tier_of[link.cause.code] < CAUSATION.tier_of[problem.code]
            assert link.by != "place" or set(link.cause.blames) & {link.via}
    explained = causes.explain(failing)
    named = {(e.subject, e.code, name) for e in explained for name in e.objects}
    assert named == {(p.subject, p.code, p.object) for p in failing}
    # Where there is a problem there is a symptom.
    assert bool(causes.symptoms()) == bool(failing)


NOT_SERVING = CAUSATION.repeats["HOST_SERVICE"]


@pytest.mark.parametrize(("cause", "hint_of"), [(NOT_SERVING, "KAFKA_SERVER_UNREACHABLE"), (None, "HOST_SERVICE")])
def test_a_hung_server_gets_the_advice_of_its_own_check(cause, hint_of) -> None:
    service = result("HOST_SERVICE", ("kafka/node3", "detail", ("prod/kafka/node3",)), cause=cause)
    (explanation,) = why("KAFKA_SERVER_UNREACHABLE", DOWN, service)
    (last,) = explanation.because
    assert (last.code, last.hint) == ("HOST_SERVICE", f"what to do about {hint_of}")


def test_a_process_that_only_runs_hides_no_cause_in_the_cluster() -> None:
    """The service manager's "it runs, and does not serve" says the symptom again. A hung database is the cause."""
    store, server = "prod/hive/node1/metastore", "prod/hive/node3/hiveserver2"
    results = (
        result("HIVE_SERVER_DOWN", (server, "no answer", (store, server))),
        result("HIVE_METASTORE_DOWN", (store, "no answer", (store,))),
        result(
            "HOST_SERVICE", ("metastore", "running", (store,)), ("hiveserver2", "running", (server,)), cause=NOT_SERVING
        ),
    )
    (explanation,) = why(server, *results, result("HIVE_DATABASE", ("db", "timeout expired", ())))
    assert chain(explanation) == ["HIVE_SERVER_DOWN", "HIVE_METASTORE_DOWN", "HIVE_DATABASE"]
    (explanation,) = why(store, *results)
    assert chain(explanation) == ["HIVE_METASTORE_DOWN", "HOST_SERVICE"]
