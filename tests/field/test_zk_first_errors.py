"""Servers that end at their start, and ensembles that only look broken. What a report leaves out is healthy."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.checks.model import Severity
from bdops.logs.matcher import explain
from bdops.registry import component
from tests.field.test_common_zk import HEALTHY, ensemble, with_log
from tests.field.test_zk_causes import LEADS_ONE
from tests.field.test_zk_ensembles import NO_QUORUM
from tests.support.answers import check_of, checks_of


@pytest.mark.parametrize(
    "cause",
    [
        # https://github.com/evertrue/zookeeper-cookbook/issues/171
        "IllegalArgumentException: initLimit is not set",
        # https://github.com/confluentinc/cp-docker-images/issues/142
        'NumberFormatException: For input string: "5)"',
    ],
)
@pytest.mark.parametrize("error", ["Invalid config", "Unexpected exception"])
def test_the_cause_is_shown_though_the_server_repeats_its_error_on_the_console(cause: str, error: str) -> None:
    lines = (
        f"ERROR {error}, exiting abnormally",
        "ConfigException: Error processing /conf/zoo.cfg",
        "\tat a.B(C:1)",
        f"Caused by: java.lang.{cause}",
        "\t... 2 more",
        f"{error}, exiting abnormally",
    )
    known = component("zk").messages
    assert known
    ((_, times, line),) = explain(lines, known)
    assert (times, cause in line) == (1, True)
    assert cause in repr(with_log(ensemble(None, None, None), *lines)["ZK_SERVER_LOG"])


@pytest.mark.parametrize(
    ("runs", "lines", "advice"),
    [
        # https://github.com/AIPaaS/RMC/issues/12
        (False, "Caused by: java.lang.IllegalArgumentException: /home/u/data/myid file is missing", "Write a `myid`"),
        # https://github.com/krunalvora/kafka-workshop/issues/1
        (False, "Error: Could not find or load main class org.apache.zookeeper.server.quorum.QuorumPeerMain", "-bin"),
        # An agent for metrics ends the JVM. https://github.com/prometheus/jmx_exporter/issues/391
        (False, "zkServer.sh: line 149:  5534 Aborted    (core dumped) nohup java\nFAILED TO START", "`.out`"),
        # https://github.com/eventuate-tram/eventuate-tram-sagas-examples-customers-and-orders/issues/70
        (False, 'java.lang.NullPointerException: Cannot invoke "CgroupInfo.getMountPoint()"', "UseContainerSupport"),
        # https://github.com/helm/charts/issues/17183
        (True, "WARN Cannot open channel to 2\njava.net.ConnectException: Connection refused", "quorumListenOnAllIPs"),
    ],
)
def test_the_log_tells_why_none_serves(runs: bool, lines: str, advice: str) -> None:
    state = ensemble(*[NO_QUORUM if runs else None] * 3)
    assert advice in (with_log(state, *lines.splitlines())["ZK_SERVER_LOG"].hint or "")


@pytest.mark.parametrize("length", [45, 99999])
def test_a_low_limit_cuts_off_small_requests(length: int) -> None:
    """After https://support.huaweicloud.com/cmpntguide-lts-mrs/mrs_01_2109.html; the lengths are made up."""
    lines = ("WARN Closing connection to /10.0.0.9:39856", f"java.io.IOException: Len error {length}") * 3
    assert "too low" in (with_log(ensemble(*HEALTHY.values()), *lines)["ZK_SERVER_LOG"].hint or "")


def test_members_without_a_client_address_are_well() -> None:
    """Only Curator complains of them. https://github.com/apache/shardingsphere/issues/19079"""
    state = ensemble(*HEALTHY.values())
    bare = [replace(s, members=tuple(replace(m, client=None) for m in s.members or ())) for s in state.servers or ()]
    found = checks_of(replace(state, servers=tuple(bare)))
    assert {found[code].severity for code in ("ZK_CONFIG", "ZK_QUORUM")} == {Severity.OK}


def test_no_other_may_stop_until_the_new_server_has_joined() -> None:
    """https://github.com/soabase/exhibitor/issues/220"""
    found = check_of(ensemble(NO_QUORUM, HEALTHY[2], LEADS_ONE), "ZK_QUORUM")
    assert "the next stop loses the quorum" in found.summary
    assert "server.N" in (found.hint or "")
