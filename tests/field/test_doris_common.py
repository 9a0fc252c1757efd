"""The troubles that operators of Doris meet most often, beside servers that are down and disks that are full."""

from __future__ import annotations

from pathlib import Path

import pytest

from bdops.components.doris.component import COMPONENT
from bdops.diagnosis.causes import CauseGraph, find_problems
from tests.field.test_hive_doris_loads_and_restarts import advice
from tests.unit.components.doris.test_doris_checks import NEW_AND_OLD, Change, judged, seen, set_, words, wrong
from tests.unit.components.doris.test_doris_gates import against

STUCK = set_(transactions=[("COMMITTED", 60, ""), ("COMMITTED", 4000, "publish on tablet 9 failed")])
BY_HAND = "ErrorReason{code=errCode = 100, msg='User root pauses routine load job'}"
FAULTS: dict[str, tuple[Change, dict[str, str], str]] = {
    "a load stays committed": (STUCK, {"LOADS_STUCK": "critical"}, "transaction 71 (load_1): publish on tablet 9"),
    "loads are under way": (set_(transactions=[("COMMITTED", 2, ""), ("PREPARE", 0, "")]), {}, ""),
    "a routine load fails": (
        set_(routine_loads=[("PAUSED", "never\nseen")]),
        {"ROUTINE_LOADS": "warning"},
        "shop.clicks: paused for 2 h 1 m: never seen",
    ),
    "a person has paused a routine load": (set_(routine_loads=[("PAUSED", BY_HAND)]), {}, ""),
    "the data quota is used up": (set_(usage={"Quota": "1.500 TB"}), {"QUOTA": "critical"}, "loads are refused"),
    "a size cannot be read": (set_(usage={"Size": "much"}), {"QUOTA": "unknown"}, ""),
    "a BE has just started": (set_("be2", started_ago_s=200), {"RESTARTED": "warning"}, "be2/be: it started 3 m"),
    "a new BE tells no disk": (set_("be4", tablets=0, disks={}), {"DISK": "warning"}, "takes no replica"),
}


@pytest.mark.parametrize("release", NEW_AND_OLD)
@pytest.mark.parametrize("fault", FAULTS)
def test_a_fault_is_read_and_found_by_its_check_alone(fault: str, release: str, tmp_path: Path) -> None:
    change, expected, said = FAULTS[fault]
    if release == "0.15" and "QUOTA" in expected:
        expected, said = {}, ""  # It does not tell what is used.
    state = seen(tmp_path, change, release=release)
    assert wrong(state) == expected, words(state)
    assert said in words(state)


def test_the_quotas_of_replicas_and_loads_count_too(tmp_path: Path) -> None:
    said = words(seen(tmp_path, set_(usage={"RunningTransactionNum": 1000, "ReplicaCount": 90, "ReplicaQuota": 100})))
    assert "1,000 of its transaction quota" in said
    assert "90 of its replica quota" in said


def test_a_known_reason_of_a_pause_has_its_advice(tmp_path: Path) -> None:
    state = seen(tmp_path, set_(routine_loads=[("PAUSED", "Broker: Offset out of range")]))
    assert "kafka_offsets" in (judged(state)["ROUTINE_LOADS"].hint or "")


def test_a_backend_that_is_down_explains_loads_that_stay_committed(tmp_path: Path) -> None:
    problems = find_problems(judged(seen(tmp_path, STUCK, set_("be3", runs=False))).values())
    stuck = next(p for p in problems if p.code == "DORIS_LOADS_STUCK")
    assert [link.cause.code for link in CauseGraph(problems, COMPONENT.causation).of(stuck)] == ["DORIS_BE_DOWN"]


def test_the_next_backend_waits_for_the_first_report_of_one_that_is_back(tmp_path: Path) -> None:
    state = seen(tmp_path, set_("be1", started_ago_s=20, reported_ago_s=200))
    assert (against(state, "be1"), against(state, "be2")) == ("ok", "wait BE_UNREPORTED")
    assert against(seen(tmp_path, set_("be1", started_ago_s=90)), "be2") == "ok"


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("*** SIGSEGV address not mapped to object (@0x0) received by PID 7", "be.out"),
        ("*** Query id: 1a-2b ***\n*** SIGSEGV address not mapped to object", "fe.audit.log"),
        ("Out of memory: Killed process 7187 (doris_be) total-vm:9kB", "mem_limit"),
        ("java.lang.UnsupportedClassVersionError: org/apache/doris/DorisFE", "JAVA_HOME"),
        ("tablet writer write failed, tablet_id=2, txn_id=3, err=-215", "larger batches"),
        ("Tablet [33] success replica num 0 is less than quorum replica num 1", "SHOW TABLET"),
        ("[E112]Not connected to 10.0.0.1:8060 yet, server_id=384", "brpc_port"),
        ("master client, get client from cache failed.host: fe1, port: 9020, code: 7", "rpc_port"),
        ("Database[shop] data size exceeds quota[1.000 TB]", "DATA QUOTA"),
        ("Failed to get all partitions of kafka topic: clicks", "advertises"),
        ("current error rows is more than max error num", "ErrorLogUrls"),
        ("Label [job_0_1] has already been used, relate to txn [19650]", "checkpoint"),
        ("errCode = 2, detailMessage = transaction [19650] not found", "streaming_label_keep_max_second"),
    ],
)
def test_a_common_error_has_advice(line: str, said: str) -> None:
    assert said in advice("doris", line)
