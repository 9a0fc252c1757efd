"""ZooKeeper: `check`, `why` and `can-stop` lead to the same next step. What a report leaves out is healthy."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.checks.model import Severity
from bdops.components.zk.gates.rules import gate_facts
from bdops.components.zk.state import ServerFiles
from bdops.diagnosis.causes import CauseGraph, find_problems
from bdops.registry import causation
from tests.field.test_common_zk import HEALTHY, ensemble, with_log
from tests.field.test_zk_causes import LEADS_ONE
from tests.field.test_zk_ensembles import NO_QUORUM
from tests.field.test_zk_with_hosts import FIRST, logged, managed
from tests.support.answers import checks_of

FSYNC = "WARN fsync-ing the write ahead log in SyncThread:1 took {}ms which will adversely effect operation latency"
TLS = "java.io.IOException: Len error. A message from /10.0.0.9:50708 with advertised length of 369296128 is"


@pytest.mark.parametrize(
    ("lines", "advice"),
    [
        # https://github.com/confluentinc/cp-helm-charts/issues/501
        ("[Errno 13] Permission denied: '/var/lib/zookeeper/data/myid'", "fsGroup"),
        # https://github.com/31z4/zookeeper-docker/issues/139
        ('Failed to start thread "GC Thread#0" - pthread_create failed (EPERM)', "Update Docker"),
        # https://github.com/strimzi/strimzi-kafka-operator/issues/4668
        ("ERROR Unable to load database on disk\njava.io.IOException: Unreasonable length = 1911907914", "copies all"),
        # https://github.com/confluentinc/confluent-cli/issues/77
        ("Caused by: java.lang.IllegalArgumentException: /tmp/c/data/myid file is missing", "Write a `myid`"),
        # https://github.com/AppScale/gts/issues/199
        ("FATAL Severe unrecoverable error, exiting\njava.io.IOException: No space left on device", "Delete none"),
    ],
)
def test_the_log_of_a_dead_server_is_the_only_last_cause(lines: str, advice: str) -> None:
    states = logged(ensemble(None, HEALTHY[2], LEADS_ONE), lines), managed("failed", serving=False)
    problems = [p for p in find_problems(r for s in states for r in checks_of(s).values()) if FIRST in p.blames]
    causes = CauseGraph(problems, causation())
    (last,) = (p for p in problems if not causes.of(p))
    assert last.code == "ZK_SERVER_LOG"
    assert advice in (last.hint or "")


@pytest.mark.parametrize(
    ("line", "times", "advice"),
    [
        # https://github.com/zhitom/zkweb/issues/2
        ("WARN Too many connections from /10.233.233.233 - max is 60", 20, "does not close them"),
        # https://github.com/etcd-io/dbtester/issues/28
        (FSYNC.format(5116), 1, "a disk of its own"),
        (FSYNC.format(1200), 3, None),
        # https://github.com/nirmata/workflow/issues/3
        ("WARN Exception causing close of session 0x34 due to java.io.IOException: Len error 5880416", 20, "maxbuffer"),
        # https://github.com/didi/KnowStreaming/issues/1219
        (TLS, 20, "secureClientPort"),
        (TLS, 5, None),  # a scanner
    ],
)
def test_check_tells_what_the_log_of_a_serving_server_does(line: str, times: int, advice: str | None) -> None:
    found = with_log(ensemble(*HEALTHY.values()), *[line] * times).get("ZK_SERVER_LOG")
    if advice is None:
        assert found is None
    else:
        assert found is not None
        assert found.severity is Severity.WARNING
        assert advice in (found.hint or "")


def test_the_only_server_may_be_restarted_when_it_serves_nobody() -> None:
    """Its own name was not known when it started.

    https://github.com/strimzi/strimzi-kafka-operator/issues/10179
    """
    log = ("ERROR Couldn't bind to zk-0/<unresolved>:2888", "java.net.SocketException: Unresolved address") * 3
    state = replace(ensemble(NO_QUORUM), files=(ServerFiles(name=FIRST, election_port="not", log=log),))
    found, facts = checks_of(state), gate_facts(state)
    assert "getent hosts" in (found["ZK_ELECTION_PORT"].hint or "")
    assert "ZK_QUORUM" in (found["ZK_LEADER"].hint or "")
    assert facts.budgets
    assert all(rule.acceptable for rule in (*facts.budgets, *facts.obstacles))
