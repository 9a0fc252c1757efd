"""Logs of Elasticsearch and OpenSearch as people have pasted them into public reports, shortened, and what bdops says."""

# ruff: noqa: E501 - lines of logs are long

from __future__ import annotations

import time
from dataclasses import replace

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import Severity
from bdops.collect.server_logs import log_path_in_journal, since_started
from bdops.components.es.collect.collector import with_logs
from bdops.components.es.component import COMPONENT
from bdops.components.es.log_lines import LOG_RULES
from bdops.logs.matcher import ServerLog, explain, relevant_log_lines
from bdops.render.logs import log_report
from tests.support.answers import checks_of
from tests.support.es.states import GONE, UP, cluster
from tests.unit.components.es.test_es_client import deployment, instance

MEMORY_MAPS = r"""
[2020-09-27T02:43:19,179][INFO ][o.e.b.BootstrapChecks    ] [elk] bound or publishing to a non-loopback address, enforcing bootstrap checks
[2020-09-27T02:43:19,188][ERROR][o.e.b.Bootstrap          ] [elk] node validation exception
[1] bootstrap checks failed
[1]: max virtual memory areas vm.max_map_count [65530] is too low, increase to at least [262144]
[2020-09-27T02:43:19,195][INFO ][o.e.n.Node               ] [elk] stopping ...
"""
"""https://github.com/spujadas/elk-docker/issues/334"""

# Address of the report -> what is pasted there, what ends the server or keeps it out, and a part of the line shown.
REPORTS = {
    "https://github.com/spujadas/elk-docker/issues/334": (MEMORY_MAPS, "too few memory maps", "[65530] is too low"),
    "https://github.com/opensearch-project/OpenSearch/issues/2874": (
        """
[2022-04-12T10:26:44,172][INFO ][o.o.b.BootstrapChecks    ] [opensearch-cluster-master-0] bound or publishing to a non-loopback address, enforcing bootstrap checks
ERROR: [1] bootstrap checks failed
[1]: max virtual memory areas vm.max_map_count [65530] is too low, increase to at least [262144]
ERROR: OpenSearch did not exit normally - check the logs at /usr/share/opensearch/logs/opensearch-cluster.log
""",
        "too few memory maps",
        "[65530] is too low",
    ),
    "https://github.com/apecloud/kubeblocks/issues/7039": (
        r"""
{"@timestamp":"2024-04-12T07:08:23.646Z", "log.level":"ERROR", "message":"fatal exception while booting Elasticsearch", "ecs.version": "1.2.0","process.thread.name":"main","log.logger":"org.elasticsearch.bootstrap.Elasticsearch","error.type":"java.lang.IllegalStateException","error.message":"failed to obtain node locks, tried [/usr/share/elasticsearch/data]; maybe these locations are not writable or multiple nodes were started on the same data path?","error.stack_trace":"java.lang.IllegalStateException: failed to obtain node locks, tried [/usr/share/elasticsearch/data]; maybe these locations are not writable or multiple nodes were started on the same data path?\n\tat org.elasticsearch.server@8.8.2/org.elasticsearch.env.NodeEnvironment.<init>(NodeEnvironment.java:291)\n"}
""",
        "another process uses its data folder",
        "java.lang.IllegalStateException: failed to obtain node locks",
    ),
    "https://github.com/pelias/docker/issues/118": (
        """
elasticsearch_1  | [2020-02-11T08:01:12,300][WARN ][o.e.b.ElasticsearchUncaughtExceptionHandler] [] uncaught exception in thread [main]
elasticsearch_1  | org.elasticsearch.bootstrap.StartupException: java.lang.IllegalStateException: Failed to create node environment
elasticsearch_1  |      at org.elasticsearch.bootstrap.Elasticsearch.init(Elasticsearch.java:132) ~[elasticsearch-5.6.12.jar:5.6.12]
elasticsearch_1  |      ... 6 more
elasticsearch_1  | Caused by: java.nio.file.AccessDeniedException: /usr/share/elasticsearch/data/nodes
elasticsearch_1  |      at sun.nio.fs.UnixException.translateToIOException(UnixException.java:84) ~[?:?]
""",
        "may not use one of its own files",
        "Caused by: AccessDeniedException: /usr/share/elasticsearch/data/nodes",
    ),
    "https://github.com/elastic/elasticsearch/issues/49475": (
        """
        at java.base/java.lang.Thread.run(Thread.java:830)
[2019-11-21T15:16:20,610][ERROR][o.e.b.ElasticsearchUncaughtExceptionHandler] [ip-123] fatal error in thread [elasticsearch[ip-123][search][T#2]], exiting
java.lang.OutOfMemoryError: Java heap space
""",
        "its heap was too small",
        "java.lang.OutOfMemoryError: Java heap space",
    ),
    "https://github.com/elastic/elasticsearch/pull/78586": (
        """
[2021-10-02T14:48:42,219][ERROR][o.e.b.ElasticsearchUncaughtExceptionHandler] [node-0] uncaught exception in thread [main]
org.elasticsearch.bootstrap.StartupException: ElasticsearchException[failed to bind service]; nested: FileSystemException[/data-0/nodes/0: Not a directory];
\tat org.elasticsearch.bootstrap.Elasticsearch.init(Elasticsearch.java:171) ~[elasticsearch-7.15.0.jar:7.15.0]
""",
        "written by a newer version",
        "nodes/0: Not a directory",
    ),
    "https://github.com/elastic/elasticsearch/issues/109544": (
        """
[2024-06-10T15:30:23,169][ERROR][o.e.b.Elasticsearch      ] [node-0] fatal exception while booting Elasticsearch
org.elasticsearch.ElasticsearchException: Failed to bind service
\tat org.elasticsearch.node.NodeConstruction.prepareConstruction(NodeConstruction.java:276) ~[elasticsearch-8.13.2.jar:?]
Caused by: org.elasticsearch.gateway.CorruptStateException: Format version is not supported. Upgrading to [8.13.2] is only supported from version [7.17.0].
\tat org.elasticsearch.env.NodeEnvironment.checkForIndexCompatibility(NodeEnvironment.java:517) ~[elasticsearch-8.13.2.jar:?]
""",
        "upgraded over a version that must not be left out",
        "only supported from version [7.17.0]",
    ),
    "https://github.com/elastic/elasticsearch/issues/50455": (
        """
[2019-12-21T11:33:23,329][ERROR][o.e.g.GatewayMetaState ] [elasticsearch-2] failed to read local state, exiting...
org.elasticsearch.ElasticsearchException: java.io.IOException: failed to read [id:80, file:/usr/share/elasticsearch/data/nodes/0/_state/global-80.st]
""",
        "damaged on its disk",
        "failed to read local state",
    ),
    "https://github.com/opensearch-project/opensearch-k8s-operator/issues/439": (
        """
[2023-02-18T12:24:38,810][WARN ][o.o.c.c.ClusterFormationFailureHelper] [my-first-cluster-masters-0] cluster-manager not discovered yet, this node has not previously joined a bootstrapped cluster, and this node must discover cluster-manager-eligible nodes [my-first-cluster-bootstrap-0] to bootstrap a cluster: have discovered [{my-first-cluster-masters-0}{t3IFy5hSQaqEG9w1GV8zog}]; discovery will continue using [] from hosts providers
""",
        "waits for all first masters",
        "WARN cluster-manager not discovered yet",
    ),
    "https://github.com/elastic/elasticsearch/issues/38867": (
        """
[2019-02-13T03:33:18,040][WARN ][o.e.c.c.ClusterFormationFailureHelper] [node2] master not discovered or elected yet, an election requires a node with id [node1], have discovered [] which is not a quorum; discovery will continue using [0.0.0.0:19] from hosts providers
""",
        "too few masters are there",
        "an election requires a node with id [node1]",
    ),
    "https://github.com/elastic/elasticsearch/issues/26201": (
        """
[2017-08-14T09:29:37,167][WARN ][o.e.c.r.a.DiskThresholdMonitor] [Lq-N3tZ] flood stage disk watermark [95%] exceeded on [Lq-N3tZ8QY6B648xAA8H0g][Lq-N3tZ][/data/nodes/0] free: 11.1gb[9.9%], all indices on this node will marked read-only
""",
        "its indices take no writes",
        "flood stage disk watermark [95%] exceeded",
    ),
    "https://github.com/elastic/elasticsearch/issues/80811": (
        """
[2021-11-18T08:11:46,604][WARN ][o.e.c.c.LagDetector      ] [master1] node [{data1}{yY5z9CTVSRuLqpbpRIdsBw}] is lagging at cluster state version [869090], although publication of cluster state version [869091] completed [1.5m] ago
""",
        "too slow for the master",
        "is lagging at cluster state version",
    ),
}

BOOT = "[2025-11-22T03:16:42,610][ERROR][o.e.b.Elasticsearch      ] [n] fatal exception while booting Elasticsearch"

# The words of the sources, or of reports without a log around them, and what they mean.

HEALTHY_START = r"""
[2019-03-13T08:46:48,995][INFO ][o.e.e.NodeEnvironment    ] [z6teJSE] using [1] data paths, mounts [[/var/lib/elasticsearch (/dev/sda1)]], net usable_space [864.9gb], net total_space [915.7gb], types [ext4]
[2019-03-13T08:46:49,004][INFO ][o.e.n.Node               ] [z6teJSE] version[6.6.1], pid[178], build[default/tar/1fd8f69/2019-02-13T17:10:04.160291Z], OS[Linux/4.4.0-116-generic/amd64]
[2019-03-13T08:46:49,004][INFO ][o.e.n.Node               ] [z6teJSE] JVM arguments [-Xms1g, -Xmx1g, -XX:+UseConcMarkSweepGC, -XX:+HeapDumpOnOutOfMemoryError, -XX:HeapDumpPath=data]
[2019-03-13T08:46:52,100][INFO ][o.e.p.PluginsService     ] [z6teJSE] loaded module [x-pack-security]
[2019-03-13T08:46:55,907][INFO ][o.e.n.Node               ] [z6teJSE] starting ...
[2019-03-13T08:46:56,179][INFO ][o.e.b.BootstrapChecks    ] [z6teJSE] bound or publishing to a non-loopback address, enforcing bootstrap checks
[2019-03-13T08:46:57,000][INFO ][o.e.h.n.Netty4HttpServerTransport] [z6teJSE] publish_address {172.18.0.4:9200}, bound_addresses {0.0.0.0:9200}
[2019-03-13T08:46:57,001][INFO ][o.e.n.Node               ] [z6teJSE] started
{"@timestamp":"2022-11-21T13:53:18.091Z", "log.level": "INFO", "message":"version[8.5.1], pid[73], build[docker/c1310c45fc534583afe2c1c03046491efba2bba2/2022-11-09T21:02:20.169855900Z], OS[Linux/6.0.8-300.fc37.x86_64/amd64]", "ecs.version": "1.2.0","log.logger":"org.elasticsearch.node.Node"}
{"@timestamp":"2022-11-21T13:53:18.099Z", "log.level": "INFO", "message":"JVM arguments [-Des.networkaddress.cache.ttl=60, -Djava.security.manager=allow, -XX:+HeapDumpOnOutOfMemoryError, -XX:+ExitOnOutOfMemoryError]", "ecs.version": "1.2.0","log.logger":"org.elasticsearch.node.Node"}
{"@timestamp":"2023-06-17T05:05:20.338Z", "log.level": "INFO", "message":"master node changed {previous [], current [{elasticsearch}{ebKRMA9TQhaCgCSsutcgjQ}]}, term: 1, version: 1, reason: Publication{term=1, version=1}", "ecs.version": "1.2.0","log.logger":"org.elasticsearch.cluster.service.ClusterApplierService"}
"""
"""https://github.com/spujadas/elk-docker/issues/259, https://github.com/elastic/elasticsearch/issues/91773"""


def lines(text: str) -> list[str]:
    return text.strip("\n").split("\n")


@pytest.mark.parametrize("address", REPORTS)
def test_a_pasted_log_is_explained_by_its_deepest_cause(address: str) -> None:
    pasted, means, shown = REPORTS[address]
    trouble, _, line = next(explain(lines(pasted), LOG_RULES))
    assert means in trouble.means
    assert shown in line


def test_a_healthy_start_tells_of_no_trouble() -> None:
    assert list(explain(lines(HEALTHY_START), LOG_RULES)) == []


def test_what_was_wrong_before_the_last_start_is_over() -> None:
    assert list(explain(lines(MEMORY_MAPS + HEALTHY_START), LOG_RULES)) == []


def test_a_check_that_only_warns_ends_no_server() -> None:
    # https://github.com/elastic/elasticsearch/issues/93074: on localhost alone the checks are not enforced.
    warned = (
        "[2022-06-08T17:27:54,672][WARN ][o.e.b.BootstrapChecks] [node-1] Transport SSL must be enabled if security is "
        "enabled. Please set [xpack.security.transport.ssl.enabled] to [true]"
    )
    assert [said.means for said, *_ in explain([warned], LOG_RULES) if said in LOG_RULES.ends] == []


def test_a_search_for_a_master_is_over_once_there_is_one() -> None:
    searching = lines(REPORTS["https://github.com/elastic/elasticsearch/issues/38867"][0])
    found = (
        "[2019-02-13T03:34:00,000][INFO ][o.e.c.s.ClusterApplierService] [n] master node changed {previous [], "
        "current [{n}]}"
    )
    assert list(explain([*searching, found], LOG_RULES)) == []
    assert list(explain([found, *searching], LOG_RULES))


def test_the_command_explains_a_log() -> None:
    assert COMPONENT.messages is LOG_RULES
    assert log_report(lines(MEMORY_MAPS), COMPONENT.messages).summary == "1 known message"
    assert COMPONENT.messages
    started = log_report([COMPONENT.messages.start, *lines(MEMORY_MAPS)], COMPONENT.messages)
    assert started.summary == "1 known message since the last start"


def test_an_entry_in_json_that_was_cut_or_garbled_is_read_all_the_same() -> None:
    text = "java.io.IOException: No space left on device"
    for entry in (
        rf'{{"level": "ERROR", "message": "{text} \d"}}',
        f'{{"level": "WARN", "message": "flood stage disk watermark [95%] exceeded on [n] {text}',
    ):
        assert list(explain([entry], LOG_RULES))


def test_a_journal_is_read_since_the_last_start_alone() -> None:
    journal = ["Starting Elasticsearch...", "old", "Started Elasticsearch.", "Starting Elasticsearch...", "new"]
    assert since_started(journal) == ["Starting Elasticsearch...", "new"]
    assert since_started(["no word of systemd"]) == ["no word of systemd"]


def test_a_journal_may_name_the_servers_own_log() -> None:
    # https://github.com/opensearch-project/OpenSearch/issues/2874
    said = (
        "ERROR: OpenSearch did not exit normally - check the logs at /usr/share/opensearch/logs/opensearch-cluster.log"
    )
    assert log_path_in_journal(["Starting", said], LOG_RULES) == "/usr/share/opensearch/logs/opensearch-cluster.log"
    assert log_path_in_journal(["Starting"], LOG_RULES) is None


def test_the_checks_say_why_a_node_is_down_and_what_to_do() -> None:
    log = ServerLog(name="prod/es/node3", lines=tuple(relevant_log_lines(lines(MEMORY_MAPS), LOG_RULES)))
    state = replace(cluster({"node1": UP, "node2": UP, "node3": GONE}), logs=(log,))
    results = checks_of(state)
    assert results["ES_SERVER_LOG"].severity is Severity.CRITICAL
    for code in ("ES_SERVER_LOG", "ES_NODES"):
        assert (results[code].hint or "").startswith("node3: On the host, also for containers: `sysctl -w vm.max_map")


def test_a_log_that_cannot_be_read_changes_nothing() -> None:
    state = cluster({"node1": UP, "node2": UP, "node3": GONE})
    unread = replace(state, logs=(ServerLog(name="prod/es/node3", error="no service in the inventory"),))
    expected = run_checks(COMPONENT.checks, state, component="es")
    assert run_checks(COMPONENT.checks, unread, component="es") == expected
    assert "ES_SERVER_LOG" not in {r.code for r in expected}


def test_logs_are_read_of_nodes_that_do_not_answer_and_only_while_there_is_time() -> None:
    where = deployment(instance(9200, "node1"), instance(9200, "node2"))
    healthy, hurt = cluster({"node1": UP, "node2": UP}), cluster({"node1": UP, "node2": GONE})
    assert with_logs(where, healthy, time.monotonic() + 5) is healthy
    assert with_logs(where, hurt, time.monotonic()) is hurt


def test_without_a_service_in_the_inventory_a_log_is_not_told() -> None:
    found = with_logs(deployment(instance(9200, "node2")), cluster({"node1": UP, "node2": GONE}), time.monotonic() + 5)
    (log,) = found.logs or ()
    assert log.lines is None
    assert "no service" in (log.error or "")
    assert not found.unread
