"""`check` prints one block per root cause, the worst first."""

import io
from dataclasses import replace
from datetime import UTC, datetime

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import CheckResult, Finding, Severity
from bdops.checks.outage import Outage
from bdops.diagnosis.causes import Causation
from bdops.diagnosis.survey import Survey
from bdops.render.checks import show_survey
from tests.support.diagnosis import CAUSATION, DISK, DOWN, FENCED, SERVICE, UNDER, result

NOW = datetime(2026, 3, 1, tzinfo=UTC)
BROKER = ("prod/kafka/node3",)
PASSED = CheckResult(code="ZK_QUORUM", severity=Severity.OK, subject="prod/zk", summary="3 of 3")
SKEW = result("KAFKA_DISK_SKEW", ("node1", "uneven", ("prod/kafka/node1",)), severity=Severity.WARNING)
HOLE = result("KAFKA_DISK_USE", ("node3", "cannot connect", BROKER), severity=Severity.UNKNOWN)


def survey(*results, **more):
    return Survey(results, NOW, causation=CAUSATION, **more)


def lines(checked, verbose=0):
    out = io.StringIO()
    show_survey(checked, "table", command="check", verbose=verbose, stream=out)
    return out.getvalue().splitlines()


def codes(incident):
    return [part.result.code for part in incident.parts]


def failed_query(code):
    unknown = CheckResult(code=code, severity=Severity.UNKNOWN, subject="prod/kafka", summary="cannot connect")
    return unknown.with_advice([Advice("check.query_failed", target="prod/kafka").render()])


def test_a_dead_broker_is_one_block_with_its_effects_and_unknown_checks():
    checked = survey(UNDER, HOLE, FENCED, DOWN, SERVICE, PASSED)
    (incident,) = checked.incidents
    assert codes(incident) == [r.code for r in (SERVICE, DOWN, UNDER, FENCED, HOLE)]
    headline, context, advice, footer = lines(checked)
    assert headline.startswith("CRITICAL")
    assert DOWN.summary in headline
    assert UNDER.summary in context
    assert advice.strip() == DOWN.hint
    assert footer.startswith("OK")


def test_a_deeper_cause_gives_the_advice_and_the_servers_warning_stays():
    warned = DOWN.with_advice([Hint("kafka.down", "Start it.", warning="Do not format the disk.")])
    (incident,) = survey(UNDER, warned, SERVICE, DISK).incidents
    assert (incident.root.result.code, incident.headline.result.code) == (DISK.code, DOWN.code)
    assert [hint.id for hint in incident.advice] == [DISK.cause, "kafka.down"]


def test_an_unrelated_finding_is_its_own_block_and_does_not_move_the_common_cause():
    unrelated = result("KAFKA_RF_LOW", *((f"t-{n}", "one replica", ("prod/kafka/node1",)) for n in range(50)))
    checked = survey(SKEW, unrelated, UNDER, FENCED, DOWN)
    assert [incident.root.result.code for incident in checked.incidents] == [DOWN.code, unrelated.code, SKEW.code]
    assert checked.cause.name == survey(UNDER, FENCED, DOWN).cause.name == BROKER[0]


def test_stopped_services_of_two_systems_are_two_blocks():
    zk = ("prod/zk/node1",)
    services = result("HOST_SERVICE", ("kafka/node3", "failed", BROKER), ("zk/node1", "failed", zk))
    checked = survey(DOWN, result("ZK_SERVER_DOWN", ("node1", "refused", zk)), services)
    assert sorted(incident.headline.result.code for incident in checked.incidents) == [DOWN.code, "ZK_SERVER_DOWN"]


def test_a_full_disk_gets_the_components_advice_before_the_hosts():
    full = result("KAFKA_DISK_USE", ("node3:/data", "full", BROKER))
    (incident,) = survey(full, DISK).incidents
    assert [hint.id for hint in incident.advice] == [full.cause, DISK.cause]


def test_findings_of_one_check_are_one_block_whatever_they_blame():
    throttles = result("KAFKA_THROTTLE_LEFT", ("broker 3", "rate", BROKER), ("topic t", "replicas", ()))
    assert len(survey(throttles).incidents) == 1


def test_a_check_that_is_unknown_for_another_reason_is_not_folded():
    other = result("KAFKA_DISK_USE", ("node1", "denied", ("prod/kafka/node1",)), severity=Severity.UNKNOWN)
    assert [codes(incident) for incident in survey(DOWN, other).incidents] == [[DOWN.code], [other.code]]


def test_a_result_joins_the_block_of_the_check_that_it_defers_to():
    rules = Causation(defers_to={SKEW.cause: DOWN.code, "kafka_quorum": DOWN.code})
    unknown = result("KAFKA_QUORUM", severity=Severity.UNKNOWN)
    (incident,) = Survey((SKEW, unknown, DOWN), NOW, causation=rules).incidents
    assert codes(incident) == [DOWN.code, SKEW.code, unknown.code]
    assert len(Survey((SKEW, unknown), NOW, causation=rules).incidents) == 2


def test_a_missing_leader_is_not_split_between_blocks():
    standby, killed = "prod/hdfs/node1/namenode", "prod/hdfs/node2/namenode"
    leader = result("HDFS_ACTIVE_NAMENODE", (standby, "standby", (standby,)), (killed, "refused", (killed,)))
    lag = result("HDFS_STANDBY_LAG", severity=Severity.UNKNOWN)
    (incident,) = survey(leader, lag, result("HDFS_NAMENODE_DOWN", (killed, "refused", (killed,)))).incidents
    assert codes(incident) == ["HDFS_NAMENODE_DOWN", leader.code, lag.code]
    assert incident.effects[0].is_whole


def test_a_block_has_the_severity_that_sets_the_exit_code():
    raised = replace(SKEW, severity=Severity.CRITICAL)
    assert [incident.severity for incident in survey(raised).incidents] == [Severity.CRITICAL]
    assert survey(replace(SKEW, severity=Severity.OK)).incidents == ()


def test_checks_that_fail_for_one_reason_are_one_block():
    checked = survey(*(failed_query(f"KAFKA_{n}") for n in range(20)))
    assert len(lines(checked)) == 5
    assert "\n".join(lines(checked, verbose=1)).count("cannot connect") == 20


def test_several_systems_that_do_not_respond_are_one_block():
    zk = result("ZK_SERVER_DOWN", ("node1", "refused", ("prod/zk/node1",)))
    outages = {r.subject: Outage.of({"node": "refused"}, r.code) for r in (DOWN, zk)}
    printed = lines(survey(DOWN, zk, failed_query("KAFKA_QUORUM"), outages=outages))
    assert [line.split()[0] for line in printed if not line.startswith(" ")] == ["CRITICAL"]
    assert printed[3].endswith("bdops doctor connect prod")


def test_thousands_of_findings_keep_the_block_short():
    findings = tuple(Finding(f"t{n * 7}-{n}", Severity.WARNING, f"{n % 9} behind") for n in range(900))
    printed = lines(survey(replace(SKEW, objects=findings)))
    assert len(printed) == 3
    assert max(map(len, printed)) < 140


def test_a_run_without_checks_is_unknown():
    assert lines(survey())[0].startswith("UNKNOWN")
