"""ZooKeeper together with its service manager: `why` must end at the cause. What a report leaves out is healthy."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.host.state import HostService
from bdops.components.zk.state import ServerFiles, ZkState
from bdops.diagnosis.causes import CauseGraph, Explanation, find_problems
from bdops.registry import causation
from tests.field.test_common_zk import HEALTHY, ensemble, with_log
from tests.field.test_zk_causes import LEADS_ONE
from tests.field.test_zk_ensembles import NO_QUORUM, server
from tests.support.answers import check_of, checks_of
from tests.unit.components.host import test_checks as hosts

FIRST = "meta/zk/node1"


def managed(said: str, *, serving: bool) -> object:
    """The state of the hosts, where the service manager says this of the first server."""
    service = HostService(instance=FIRST, state=said)
    return replace(hosts.state(replace(hosts.host("node1"), services=(service,))), serving={FIRST: serving})


def why(code: str, *states: object) -> Explanation:
    problems = find_problems(result for state in states for result in checks_of(state).values())
    return CauseGraph(problems, causation()).explain(p for p in problems if p.code == code)[0]


def logged(state: ZkState, lines: str) -> ZkState:
    return replace(state, files=(ServerFiles(name=FIRST, log=tuple(lines.splitlines())),))


@pytest.mark.parametrize(
    ("runs", "lines", "advice"),
    [
        # https://github.com/31z4/zookeeper-docker/issues/162
        (False, "pthread_create failed (EPERM)\n# There is insufficient memory for the Java Runtime", "Update Docker"),
        # https://github.com/soabase/exhibitor/issues/174
        (False, "Starting zookeeper ... already running as process 1122.", "zookeeper_server.pid"),
        # https://github.com/31z4/zookeeper-docker/issues/13
        (False, "Caused by: java.lang.IllegalArgumentException: /data/myid file is missing", "the right folder"),
        # https://553668.com/manong/1545684.html
        (False, "main process exited, code=exited, status=143/n/a\nUnit entered failed state.", "SuccessExitStatus"),
        # https://github.com/AnsibleShipyard/ansible-zookeeper/issues/70
        (True, "WARN Cannot open channel to 3\njava.net.UnknownHostException: zk3", "network-online.target"),
        # https://github.com/bitnami/bitnami-docker-zookeeper/issues/76
        (True, "javax.net.ssl.SSLHandshakeException: Failed to verify both host address and host name", "(SAN)"),
        # https://github.com/TOSIT-IO/tdp-collection/issues/754
        (True, "java.io.FileNotFoundException: /d/version-2/acceptedEpoch.tmp (Permission non accordée)", "chown"),
        (True, "java.io.FileNotFoundException: /d/version-2/log.300000001 (Permission denied)", "chown"),
    ],
)
def test_why_ends_at_the_log_and_not_at_the_service_manager(runs: bool, lines: str, advice: str) -> None:
    state = logged(ensemble(NO_QUORUM if runs else None, HEALTHY[2], LEADS_ONE), lines)
    (service,) = why("ZK_SERVER_DOWN", state, managed("running" if runs else "failed", serving=False)).because
    (cause,) = service.because
    assert cause.code == "ZK_SERVER_LOG"
    assert advice in (cause.hint or "")


def test_a_server_that_its_manager_does_not_know_is_stopped_by_hand() -> None:
    """https://github.com/clemlabprojects/ambari/issues/47"""
    hint = check_of(managed("stopped", serving=True), "HOST_SERVICE").hint or ""
    assert hint.index("can-stop") < hint.index("by hand")


def test_why_does_not_say_of_all_what_is_true_of_one() -> None:
    """Each zoo.cfg had `server.1` three times. The zxid helps to choose whose data stay.

    https://github.com/sleighzy/ansible-zookeeper/issues/26
    """
    state = ensemble(*(server("standalone", 0, "", zxid=hex(n)) for n in (1, 2, 3)))
    assert why("ZK_LEADER", state).detail == "for example node1: stands alone, zxid 0x1"
    assert why("ZK_CONFIG", state).detail == "stands alone, outside any ensemble"


def test_servers_with_one_id_need_their_own_before_anything_else() -> None:
    """All had `myid` 1. Their logs speak of addresses and ports.

    https://github.com/deric/puppet-zookeeper/issues/127
    """
    state, members = ensemble(NO_QUORUM, NO_QUORUM, NO_QUORUM), (ensemble(*HEALTHY.values()).servers or ())[0].members
    state = replace(state, servers=tuple(replace(s, myid=1, members=members) for s in state.servers or ()))
    found = with_log(state, "java.net.BindException: Cannot assign requested address", number=2)
    for code in ("ZK_QUORUM", "ZK_SERVER_DOWN", "ZK_CONFIG", "ZK_SERVER_LOG"):
        assert "have the same id" in (found[code].hint or "")
