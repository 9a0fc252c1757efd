"""Settings of ZooKeeper servers as operators had them, and what is right to say of each."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.pages import with_texts
from bdops.components.zk.checks.config_files import CHECKS
from bdops.components.zk.collect.zoo_cfg import replacement_key
from tests.field.test_zk_ensembles import alone, checks, files_of, host, read, server


def said_of(*zoo_cfg: str, options: str = "") -> list[str]:
    """What the check says of servers with these files; the options are those of the first one's Java."""
    told = [files_of(host(text, n)) for n, text in enumerate(zoo_cfg, 1)]
    if options:
        told[0] = files_of(host(zoo_cfg[0], 1).replace("@myid", f"@option {options}\n@myid"))
    files = tuple(replace(f, name=f"meta/zk/node{n}") for n, f in enumerate(told, 1))
    (result,) = run_checks(with_texts(CHECKS), replace(alone(), files=files), component="zk")
    return [f"{f.object}: {f.detail}" for f in result.objects]


def test_limits_of_hours_hold_up_clients_and_elections() -> None:
    """Operations timed out several times a day, for all tables at once, and no server was short of anything.

    https://github.com/ClickHouse/ClickHouse/issues/40585
    """
    sync, init = said_of("tickTime=2000\ninitLimit=30000\nsyncLimit=50\nsnapCount=3000000\nmaxSessionTimeout=60000000")
    assert "`syncLimit` is 1 m 40 s" in sync
    assert "`initLimit` is 16 h 40 m" in init
    assert said_of("tickTime=2000\ninitLimit=60\nsyncLimit=10") == []


@pytest.mark.parametrize(
    ("key", "meant"),
    [
        ("jute.maxbuffer", "-Djute.maxbuffer"),
        ("readonlymode.enabled", "-Dreadonlymode.enabled"),
        ("zookeeper.forceSync", "forceSync"),
        ("maxclientcnxns", "maxClientCnxns"),
        ("autopurge.purgeInteval", "autopurge.purgeInterval"),
        ("ssl.keystore.location", "ssl.keyStore.location"),
        *((key, None) for key in ("tickTime", "ssl.quorum.keyStore.type", "authProvider.1", "server.1", "syncEnabled")),
    ],
)
def test_a_setting_that_nothing_reads_is_named(key: str, meant: str | None) -> None:
    """QuorumPeerConfig takes each key that it does not know for a property `zookeeper.KEY`, without a word."""
    assert replacement_key(key) == meant
    assert said_of(f"{key}=1") == ([f"node1: nothing reads `{key}` (`{meant}` is meant)"] if meant else [])


def test_writes_that_are_not_on_a_disk_are_told() -> None:
    (as_line,) = said_of("forceSync=no")
    assert "loses them with its power" in as_line
    assert said_of("", options="zookeeper.forceSync no") == [as_line]


def test_a_limit_of_writes_that_is_not_the_same_on_all_is_told() -> None:
    """One server had more: the others ended at the first write between the two, and did not start again."""
    (smaller,) = said_of("", "", options="jute.maxbuffer 8388608")
    assert "node2: its `jute.maxbuffer` is 1024.0 KiB, that of another 8.0 MiB" in smaller


@pytest.mark.parametrize(("version", "told"), [("3.6.3", True), ("3.8.4", False)])
def test_metrics_that_make_requests_wait_are_named(version: str, told: bool) -> None:
    """Reads and writes took much longer once Prometheus was to have its metrics.

    https://github.com/apache/zookeeper/pull/1698
    """
    provider = "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider"
    files = replace(files_of(host(f"metricsProvider.className={provider}", 1)), name="meta/zk/node1")
    says = server("standalone", 0, "", packets_received=500_000)
    slow = {
        w: t.replace("3.8.4", version).replace("min/avg/max: 0/0.4/12", "min/avg/max: 0/350/900")
        for w, t in says.items()
    }
    slow["mntr"] = slow["mntr"].replace("zk_avg_latency\t0.4", "zk_avg_latency\t350")
    found = checks(replace(read(slow), files=(files,)))["ZK_LATENCY"]
    assert ("counted for Prometheus" in (found.hint or "")) == told


def test_a_buffer_of_a_gibibyte_is_too_large_for_older_releases() -> None:
    """https://github.com/apache/zookeeper/pull/2191"""
    (found,) = said_of("", options="jute.maxbuffer 1073741824")
    assert "can read nothing with that" in found
