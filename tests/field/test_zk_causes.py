"""ZooKeeper: the cause that is named must be the one that operators found. What a report leaves out is healthy."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.checks.model import Severity
from bdops.components.zk.state import Server, ZkState
from bdops.core.gate import Permission
from tests.field.test_common_zk import HEALTHY, ensemble, with_log
from tests.field.test_zk_ensembles import NO_QUORUM, Words, can_stop, server
from tests.field.test_zk_other_data import hints
from tests.field.test_zk_servers import THREE

LEADS_ONE = server("leader", 3, THREE, synced_followers=1)
ALONE = server("standalone", 0, "", zxid="0x0")


def unanswered(state: ZkState, code: str, *, serving: bool | None) -> ZkState:
    """The same servers, none of which gives bdops an answer."""
    servers = (Server(name=s.name, serving=serving, error="no answer", error_code=code) for s in state.servers or ())
    return replace(state, servers=tuple(servers))


def without_first(state: ZkState) -> ZkState:
    """The inventory does not have node1 any more."""
    return replace(state, servers=(state.servers or ())[1:], expected=(state.expected or ())[1:])


def test_a_member_that_is_gone_is_taken_out_before_another_is_added() -> None:
    """Servers were taken away without a reconfiguration, and new ones could not be added.

    https://github.com/itsaur/zookeeper-docker-swarm/issues/2
    """
    before = ensemble(None, HEALTHY[2], LEADS_ONE)
    state = without_first(before)
    assert "members remove 1`" in hints(state)["ZK_QUORUM"]
    new = replace((before.expected or ())[0], name="meta/zk/new", host="new", address="10.0.0.184", myid=184)
    hint = hints(replace(state, expected=(*(state.expected or ()), new)))["ZK_CONFIG"]
    assert hint.index("members remove 1`") < hint.index("members add")
    assert can_stop(state, 2).verdict is not Permission.OK


def test_a_member_that_the_leader_counts_is_not_gone() -> None:
    assert "-remove" not in str(hints(without_first(ensemble(*HEALTHY.values()))))


def test_servers_that_are_silent_together_may_have_too_many_clients() -> None:
    """Restarts did not help. It ended when 2,000 clients were stopped.

    https://issues.apache.org/jira/browse/ZOOKEEPER-801
    """
    state = unanswered(ensemble(None, None, None), "ZK_SILENT", serving=False)
    for code in ("ZK_QUORUM", "ZK_SERVER_DOWN"):
        assert hints(state)[code].index("stop clients") < hints(state)[code].index("end the processes")
    found = with_log(state, "WARN Detected pause in JVM or host machine (eg GC): pause of approximately 31000ms")
    assert "garbage collection" in (found["ZK_SERVER_LOG"].hint or "")
    assert found["ZK_QUORUM"].hint == hints(state)["ZK_QUORUM"]


def test_a_follower_that_waits_in_vain_may_have_a_slow_network() -> None:
    """The leader's network card was full, and all followers dropped out.

    https://www.hikunpeng.com/document/detail/en/kunpengboostkithistory/2200SPC2/sds/kunpengglobalcache_06_0094.html
    """
    lines = "WARN Exception when following the leader", "java.net.SocketTimeoutException: Read timed out"
    found = with_log(ensemble(NO_QUORUM, NO_QUORUM, NO_QUORUM), *lines)["ZK_SERVER_LOG"]
    assert "network" in (found.hint or "")
    assert "copied" not in str(found)


def test_the_log_counts_of_a_server_that_does_not_let_bdops_in() -> None:
    """Its keystore was missing, so that every handshake failed.

    https://github.com/strimzi/strimzi-kafka-operator/issues/3092
    """
    line = "org.apache.zookeeper.common.X509Exception$SSLContextException: Failed to create KeyManager"
    found = with_log(unanswered(ensemble(None), "ZK_TLS", serving=None), line)["ZK_SERVER_LOG"]
    assert found.severity is Severity.WARNING
    assert "keytool" in (found.hint or "")


@pytest.mark.parametrize(
    ("servers", "line", "advice"),
    [
        # https://github.com/bitnami/charts/issues/9811
        ((None,), "java.io.IOException: No snapshot found, but there are log entries.", "snapshot.trust.empty"),
        # https://github.com/confluentinc/kafka-images/issues/93
        ((None,) * 3, "Could not configure server because SASL configuration did not allow it", "kinit -kt"),
        # https://github.com/bloomberg/chef-bach/issues/52
        (tuple(HEALTHY.values()), "WARN Too many connections from /1.2.3.4 - max is 500", "maxClientCnxns"),
        # https://github.com/mage/mage/issues/108
        ((ALONE,), "INFO Refusing session request for client /a as it has seen zxid 0x6\n" * 3, "restart that client"),
        # https://github.com/apache/zookeeper/pull/982
        ((None, HEALTHY[2], LEADS_ONE), "ERROR Unable to load database on disk\njava.io.EOFException", "0 bytes"),
        # https://github.com/apache/zookeeper/pull/1664
        ((None, HEALTHY[2], LEADS_ONE), "The current epoch, 2, is older than the last zxid, 12884901888", "copies all"),
    ],
    ids=["upgrade", "keytab", "connections", "data lost", "empty log", "epoch"],
)
def test_the_log_leads_to_the_cause(servers: tuple[Words | None, ...], line: str, advice: str) -> None:
    assert advice in (with_log(ensemble(*servers), *line.splitlines())["ZK_SERVER_LOG"].hint or "")
