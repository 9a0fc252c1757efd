"""Troubles of YARN that operators reported in public, and what bdops says of them."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.yarn.checks.app_failures import failure_cause
from bdops.components.yarn.log_lines import LOG_RULES
from bdops.components.yarn.state import App
from bdops.logs.matcher import explain
from tests.support.yarn.builders import HEALTHY, changed, results

START = "FATAL Error starting ResourceManager\n"
LOGS = [
    # https://github.com/hrchlhck/k8s-bigdata/issues/5
    ("Caused by: File /rmstate/FSRMStateRoot/RMVersionNode.tmp could only be replicated to 0 nodes", "hdfs check"),
    # https://github.com/MuhammadBilalYar/Hadoop-On-Window/issues/5
    (START + "java.lang.NoClassDefFoundError: org/apache/hadoop/TimelineCollectorManager", "yarn classpath"),
    # https://github.com/GoogleCloudDataproc/initialization-actions/issues/531
    ("Disallowed NodeManager from node1", "include file"),
    # https://github.com/microsoft/pai/issues/3114
    ("NodeManager from node1 doesn't satisfy minimum allocations", "minimum-allocation-mb"),
    # https://github.com/iflytek/datasophon/issues/126
    ("Retrying connect to server: 0.0.0.0/0.0.0.0:8031. Already tried 6 time(s)", "resourcemanager.hostname"),
    # https://github.com/CODAIT/spark-bench/issues/127
    ("Container is running beyond virtual memory limits", "vmem-check-enabled"),
    # https://github.com/sparklyr/sparklyr/issues/1083
    ("Requested user hdfs is banned", "banned.users"),
]


@pytest.mark.parametrize(("text", "advice"), LOGS)
def test_a_log_leads_to_the_cause(text: str, advice: str) -> None:
    [(trouble, _, _)] = explain(text.splitlines(), LOG_RULES)
    assert advice in trouble.advice


def test_a_banned_user_is_named_and_not_the_exit_code() -> None:
    said = "exited with exitCode: -1000 Diagnostics: initialization failed: Requested user hdfs is banned"
    assert failure_cause(App(id="a", state="FAILED", diagnostics=said)) == "Requested user hdfs is banned"


def test_a_nodemanager_that_runs_is_not_to_be_started() -> None:
    state = replace(HEALTHY, nodes=(HEALTHY.nodes or ())[:3])
    assert "8031" in (results(state)["YARN_NODES_LOST"].hint or "")


@pytest.mark.parametrize(
    ("said", "why"),
    [
        # https://github.com/apache/kyuubi/issues/278
        ("Queue's AM resource limit exceeded.", "limit for application masters"),
        # https://github.com/OryxProject/oryx/issues/359
        ("Skipping AM assignment as cluster resource is empty.", "no node takes work"),
    ],
)
def test_why_an_application_waits(said: str, why: str) -> None:
    state = changed(HEALTHY, "apps", 1, state="ACCEPTED", age_s=1800, diagnostics=said)
    assert why in results(state)["YARN_APPS_WAITING"].objects[0].detail


def test_full_disks() -> None:
    """https://github.com/mattshma/bigdata/issues/10"""
    state = changed(HEALTHY, "nodes", 1, state="UNHEALTHY", health="1/1 local-dirs are bad: /hadoop/yarn/nm")
    assert "/hadoop/yarn/nm" in results(state)["YARN_NODES_UNHEALTHY"].objects[0].detail
