"""Servers that were set up wrongly, and clients that they refuse. What a report leaves out is healthy."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.checks.model import Severity
from bdops.components.zk.state import ServerFiles
from bdops.logs.matcher import explain, find_exit_cause, relevant_log_lines
from bdops.registry import component
from tests.field.test_common_zk import HEALTHY, ensemble, with_log
from tests.field.test_zk_causes import LEADS_ONE
from tests.field.test_zk_ensembles import NO_QUORUM, server
from tests.field.test_zk_with_hosts import FIRST, logged, why
from tests.support.answers import check_of

STOP = "systemd[1]: x.service: Main process exited, code=exited, status=143/n/a"


@pytest.mark.parametrize(
    ("runs", "lines", "advice"),
    [
        # https://github.com/apecloud/kubeblocks-addons/issues/392
        (False, "Caused by: java.lang.IllegalArgumentException: myid file is missing", "Write a `myid`"),
        # https://github.com/bitnami/containers/issues/75770
        (False, "Error: Could not find or load main class org.apache.zookeeper.server.quorum.QuorumPeerMain", "image"),
        # https://github.com/bitnami/charts/issues/24639
        (False, 'Failed to start thread "VM Thread" - pthread_create failed (EPERM)', "seccomp"),
        # https://github.com/bitnami/containers/issues/27173
        (False, "java.net.BindException: Cannot assign requested address (Bind failed)", "quorumListenOnAllIPs"),
        # https://github.com/wayou/wayou.github.io/issues/185
        (False, "[ERROR] Unable to start AdminServer, exiting abnormally", "admin.serverPort"),
        # https://github.com/confluentinc/cp-helm-charts/issues/316
        (True, "WARN Cannot open channel to 2\njava.net.UnknownHostException: zk-1.zk", "publishNotReadyAddresses"),
    ],
)
def test_why_goes_from_the_leader_over_the_quorum_to_the_log(runs: bool, lines: str, advice: str) -> None:
    found = why("ZK_LEADER", logged(ensemble(*[NO_QUORUM if runs else None] * 3), lines))
    assert [(cause.code, *cause.objects) for cause in found.because] == [("ZK_QUORUM", f"node{n}") for n in (1, 2, 3)]
    (log,) = found.because[0].because[0].because
    assert advice in (log.hint or "")


@pytest.mark.parametrize(
    ("line", "advice"),
    [
        # https://github.com/smartloli/EFAK/issues/335
        ("WARN Too many connections from /192.168.8.231 - max is 60", "maxClientCnxns"),
        # No znode was large: an old client set all its watches anew. https://github.com/vipshop/Saturn/issues/745
        ("WARN Exception causing close of session 0x35e due to java.io.IOException: Len error 1400708", "watches"),
    ],
)
def test_a_client_is_refused_again_and_again(line: str, advice: str) -> None:
    assert advice in (with_log(ensemble(*HEALTHY.values()), line, line, line)["ZK_SERVER_LOG"].hint or "")


def test_servers_that_stand_alone_are_no_quorum_of_one() -> None:
    """https://github.com/JacianLiu/docker-compose/issues/1"""
    alone = server("standalone", 0, "")
    found = check_of(ensemble(alone, alone, alone), "ZK_QUORUM")
    assert (found.severity, found.summary) == (Severity.CRITICAL, "no quorum: 3 servers each stand alone")


@pytest.mark.parametrize("code", ["ZK_QUORUM", "ZK_SERVER_DOWN"])
@pytest.mark.parametrize("others", [(None, None), (HEALTHY[2], LEADS_ONE)])
def test_a_server_that_runs_without_a_client_port_needs_no_start(code: str, others: tuple[None, None]) -> None:
    """The `server.N` lines of 3.4 in an image of 3.5. https://github.com/31z4/zookeeper-docker/issues/72"""

    def hint(uptime_s: float) -> str:
        state = ensemble(None, *others)
        down = (s.name for s in state.servers or () if not s.serving)
        files = tuple(ServerFiles(name=name, uptime_s=uptime_s, log=()) for name in down)
        return check_of(replace(state, files=files), code).hint or ""

    assert "`;2181`" in hint(900)
    assert "gone for good" not in hint(900)
    assert "`;2181`" not in hint(3)


def test_why_asks_for_the_client_port_of_a_server_that_runs() -> None:
    state = replace(ensemble(None, HEALTHY[2], LEADS_ONE), files=(ServerFiles(name=FIRST, uptime_s=900, log=()),))
    assert "client port in its zoo.cfg" in why("ZK_SERVER_DOWN", state).detail


def test_the_process_of_another_server_is_not_taken_for_its_own() -> None:
    state = replace(ensemble(None, HEALTHY[2], LEADS_ONE), files=(ServerFiles(name=FIRST, uptime_s=900),))
    assert "`;2181`" not in (check_of(state, "ZK_SERVER_DOWN").hint or "")


@pytest.mark.parametrize("system", ["zk", "es", "kafka", "hdfs"])
def test_exit_code_143_is_a_stop_until_the_next_start(system: str) -> None:
    known = component(system).messages
    assert known
    lines = [known.start, known.stopped, STOP, "systemd[1]: x.service: Failed with result 'exit-code'."]
    ended = find_exit_cause(relevant_log_lines(lines, known), known)
    assert ended
    assert "did not crash" in ended[0].means
    assert [trouble for trouble, *_ in explain(lines, known) if trouble in known.ends] == [ended[0]]
    assert find_exit_cause(relevant_log_lines([known.start, STOP, known.start], known), known) is None
