"""What hits all systems at once: names, a rack, the network, hosts. As operators described it in public."""

from __future__ import annotations

import os
from dataclasses import replace
from pathlib import Path

import pytest

from bdops.checks.common_cause import Place, common_cause
from bdops.checks.model import CheckResult, Finding, Severity
from bdops.collect.probes import port_endpoints
from bdops.collect.state_file import load_state
from bdops.components.host.collect.script import parse_answer
from bdops.core.model import Deployment
from bdops.diagnosis.causes import CauseGraph, find_problems
from bdops.inventory.discovered import SeedAddress, seed_instance
from bdops.logs.matcher import explain
from bdops.registry import causation, component
from bdops.transport import http_errors
from bdops.transport.http import Http
from tests.support.answers import check_of, checks_of
from tests.unit.collect.test_doors import visits
from tests.unit.components.host.test_checks import data_dir, host, state
from tests.unit.components.host.test_script import run

C, W = Severity.CRITICAL, Severity.WARNING

# Names

OF_SERVERS = {
    "kafka": "KAFKA_SERVER_UNREACHABLE",
    "zk": "ZK_SERVER_DOWN",
    "es": "ES_NODES",
    "hdfs": "HDFS_NAMENODE_DOWN",
}


@pytest.mark.parametrize("dns", [True, False])
@pytest.mark.parametrize("name", OF_SERVERS)
def test_pods_that_are_gone_with_their_names_are_an_outage(
    monkeypatch: pytest.MonkeyPatch, name: str, dns: bool
) -> None:
    """No pod was ready, so that none had a name, and none found the others. All was UNKNOWN, and nothing CRITICAL.

    Where the DNS of Kubernetes does not answer here, that is said of nobody.

    https://github.com/kudobuilder/operators/issues/303
    """
    asked_for = []

    def resolve(control: str) -> frozenset[str]:
        asked_for.append(control)
        return frozenset({"10.96.0.1"} if dns else ())

    monkeypatch.setattr(http_errors, "addresses_by_dns", resolve)
    one = seed_instance(SeedAddress.of(name, "pod-0.hs.prod.svc.nowhere.invalid"), {})
    deployment = Deployment(cluster="prod", component=name, instances=(one,), settings=one.settings)
    found = check_of(component(name).read_state(deployment, timeout_s=5), OF_SERVERS[name])
    assert found.severity is (C if dns else Severity.UNKNOWN)
    assert ("no ready pod" in found.objects[0].detail) == dns
    assert set(asked_for) == {"kubernetes.default.svc.nowhere.invalid"}
    if name == "zk":
        assert ("publishNotReadyAddresses" in (found.hint or "")) == dns


def test_a_pod_without_a_name_needs_no_other_address(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(http_errors, "addresses_by_dns", lambda _: {"10.96.0.1"})
    (found,) = visits(port_endpoints({"port": 1}, "pod-0.hs.prod.svc.nowhere.invalid"))
    assert (found.change, "kubectl get pods" in (found.hint or "")) == (None, True)


def test_pods_without_a_name_are_told_by_their_web_pages_too(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(http_errors, "addresses_by_dns", lambda _: {"10.96.0.1"})
    with pytest.raises(http_errors.NoConnection, match="no ready pod"):
        Http("pod-0.hs.prod.svc.nowhere.invalid", 9870, timeout_s=5).ask("/jmx")


def test_dns_that_does_not_answer_says_nothing_of_pods(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(http_errors, "addresses_by_dns", lambda _: {"10.96.0.1"})
    for said in ("Temporary failure in name resolution", "Try again"):
        assert not http_errors.pod_is_gone("zk-0.zk.prod.svc", said)
    assert not http_errors.pod_is_gone("zk1.example.com", "Name or service not known")


# A rack, and the network


def result(code: str, severity: Severity, *names: str) -> CheckResult:
    objects = tuple(Finding(name, severity, "", (name,)) for name in names)
    return CheckResult(code=code, severity=severity, subject="prod/x", summary="", objects=objects)


def test_a_rack_that_is_away_is_named_beside_other_warnings() -> None:
    """A switch failed. Its rack was the cause of all that was critical, and of half of the findings.

    https://wikitech.wikimedia.org/wiki/Incidents/2019-09-20_d2_switch_failure
    """
    places = {
        f"prod/{c}/node{n}": Place(f"prod/node{n}", f"prod/rack:d{(n + 2) // 3}")
        for c in ("kafka", "es")
        for n in range(1, 13)
    }
    lost, others = (4, 5, 6), (1, 2, 3, 8, 11)
    away = [
        result("HOST_REACHABLE", C, *(f"prod/node{n}" for n in lost)),
        result("KAFKA_SERVER_UNREACHABLE", C, *(f"prod/kafka/node{n}" for n in lost)),
    ]
    warnings = [
        result("HOST_DISK_USE", W, *(f"prod/node{n}" for n in others)),
        result("ES_DISK", W, *(f"prod/es/node{n}" for n in others)),
    ]
    cause = common_cause([*away, *warnings], places)
    assert cause is not None
    assert (cause.name, cause.explains, cause.of) == ("prod/rack:d2", 6, 16)
    assert common_cause(warnings, places) is None


def test_a_fault_of_all_hosts_is_not_that_of_the_only_rack() -> None:
    """No host took the login, as the key was a wrong one: "common cause: rack r1"."""
    places = {f"prod/{c}/node{n}": Place(f"prod/node{n}", "prod/rack:r1") for c in ("kafka", "zk") for n in (1, 2, 3)}
    refused = result("HOST_REACHABLE", Severity.UNKNOWN, *(f"prod/node{n}" for n in (1, 2, 3)))
    assert common_cause([refused], places) is None
    others = {f"prod/kafka/node{n}": Place(f"prod/node{n}", "prod/rack:r2") for n in (4, 5)}
    cause = common_cause([refused], places | others)
    assert cause is not None
    assert cause.name == "prod/rack:r1"


def test_where_no_host_answers_this_machine_may_be_alone() -> None:
    """Monitoring that has lost its own network sees all hosts down.

    http://nagios.sourceforge.net/docs/nagioscore/4/en/networkreachability.html
    """
    gone = [replace(host(n), error="no connection within 3 s", error_code="SSH_TIMEOUT") for n in (1, 2, 3)]
    assert "this machine's own network" in (check_of(state(*gone), "HOST_REACHABLE").hint or "")
    assert "this machine's own network" not in (check_of(state(*gone, host(4)), "HOST_REACHABLE").hint or "")


# Hosts


def test_a_disk_that_takes_no_writes_is_told() -> None:
    """A disk had an error, the kernel mounted it read-only, and it was 40 % full: all was well.

    https://wikitech.wikimedia.org/wiki/Incident_documentation/20140608-Kafka
    """
    failed = replace(data_dir(), read_only=True)
    found = check_of(state(host(1, dirs=(failed,)), host(2), host(3)), "HOST_DISK_USE")
    assert (found.severity, [f.blames for f in found.objects]) == (C, [("prod/node1",)])
    assert "read-only" in found.objects[0].detail


def test_a_host_tells_which_of_its_filesystems_take_no_writes() -> None:
    """The last mount at a place is the one that is there."""
    df = "Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sdb1 100 40 60 40% /data/disk two\n"
    mounts = "/proc/mounts:sysfs /sys sysfs ro\n/proc/mounts:/dev/sdb1 /data/disk\\040two xfs ro\n"
    output = f"@clock\n1.5\n@dir 0\n@bytes\n{df}@inodes\n{df}@facts\n{mounts}"
    (found,) = parse_answer(output, ["/data/disk two/kafka"], ()).data_dirs
    assert (found.mount, found.read_only) == ("/data/disk two", True)
    assert not run(["/"]).data_dirs[0].read_only or not os.access("/", os.W_OK)


def test_a_mount_that_never_answers_is_told() -> None:
    """Its file server hung, and with it all who asked for the folder. Nothing else of the host was known.

    https://github.com/openzfs/zfs/issues/16480
    """
    df = "Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sdb1 100 40 60 40% /data/1\n"
    output = f"@clock\n1.5\n@dir 0\n1.5\n@bytes\n{df}@inodes\n{df}@dir 1\n1.6\n@bytes\n@late\n5.5\n"
    answer = parse_answer(output, ["/data/1", "/nfs/2", "/data/3"], ())
    assert [(d.path, d.stuck) for d in answer.data_dirs] == [("/data/1", False), ("/nfs/2", True)]
    found = check_of(state(host(1, dirs=answer.data_dirs), host(2), host(3)), "HOST_DISK_USE")
    assert (found.severity, "does not come back" in found.objects[0].detail) == (C, True)


def test_java_in_swap_is_told() -> None:
    """All of its swap was used, while half of the memory was free; each garbage collection read it from the disk.

    https://github.com/elastic/elasticsearch/issues/19081
    """
    gib = 1 << 30
    swaps, idle = (replace(host(n), java_bytes=8 * gib, swapped_bytes=b) for n, b in ((1, 2 * gib), (2, gib // 4)))
    found = check_of(state(swaps, idle, host(3)), "HOST_SWAP")
    assert (found.severity, [f.object for f in found.objects]) == (W, ["node1"])
    assert "HOST_SWAP" not in checks_of(state(host(3)))


@pytest.mark.parametrize(
    ("heaps", "details"),
    [
        # https://github.com/langfuse/langfuse-terraform-aws/pull/12
        (["1024m limit 402653184 of a.QuorumPeerMain"], ["QuorumPeerMain may take 1.0 GiB, and its container"]),
        (
            ["24g limit 9223372036854771712 of a.DataNode", "40G limit max of kafka.Kafka"],
            ["its heaps may take 64.0 GiB"],
        ),
        (["256m limit 402653184 of a.QuorumPeerMain", " limit  of a.Other", "31G limit  of x.Elasticsearch"], []),
    ],
)
def test_heaps_that_do_not_fit_are_told_before_the_kernel_ends_them(heaps: list[str], details: list[str]) -> None:
    """Pods with a heap of 1 GiB and a limit of 384 MiB were killed every few days, some in the midst of a write."""
    told = "".join(f"heap {line}\n" for line in heaps)
    answer = parse_answer(f"@clock\n1.5\n@facts\n/proc/meminfo:MemTotal:       67108864 kB\n@javas\n{told}", [], ())
    found = check_of(state(replace(host(1), memory_bytes=answer.memory_bytes, heaps=answer.heaps)), "HOST_HEAPS")
    assert len(found.objects) == len(details)
    assert all(detail in f.detail for f, detail in zip(found.objects, details, strict=True))


@pytest.mark.parametrize(
    ("told", "detail"),
    [
        ("/proc/pressure/cpu:some avg10=97.4 avg60=97.6 avg300=95.2 total=3", "waited for a CPU 95 %"),
        ("/proc/pressure/io:full avg10=1.0 avg60=60.0 avg300=71.0 total=3", "waited for a disk 71 %"),
        ("/proc/pressure/cpu:some avg10=97.4 avg60=70.6 avg300=65.2 total=3", None),
        ("", "10 programs for each CPU"),
    ],
)
def test_a_host_with_more_work_than_it_can_do_explains_slow_servers(told: str, detail: str | None) -> None:
    """A new program took all CPUs, and every client of the ZooKeeper beside it lost its session.

    https://github.com/ContainerSolutions/minimesos/issues/483
    """
    cpus = "".join(f"/proc/stat:cpu{n}\n" for n in range(4))
    answer = parse_answer(f"@clock\n1.5\n@facts\n{cpus}/proc/loadavg:90.11 40.00 \n{told}\n", [], ())
    busy = replace(host(1), load=answer.load, **answer.waits)
    found = check_of(state(busy, replace(host(2), load=0.4), host(3)), "HOST_PRESSURE")
    assert [detail in f.detail for f in found.objects if detail] == ([True] if detail else [])
    slow = result("ZK_LATENCY", W, "prod/zk/node1")
    problems = find_problems([found, slow])
    links = CauseGraph(problems, causation()).of(problems[-1])
    assert [link.cause.code for link in links] == (["HOST_PRESSURE"] if detail else [])


@pytest.mark.parametrize(
    ("said", "advice"),
    [
        # https://github.com/elastic/elasticsearch/issues/23842
        ("failed (failed), result oom-kill", "no memory left"),
        # https://github.com/sleighzy/ansible-zookeeper/issues/23
        ("failed (failed), result start-limit-hit", "reset-failed"),
        # https://github.com/GoogleCloudDataproc/initialization-actions/issues/285
        ("failed (failed), result resources", "PIDFile="),
    ],
)
def test_what_systemd_says_of_the_end_is_explained(said: str, advice: str) -> None:
    one = host(1)
    services = tuple(replace(s, state="failed", detail=said) for s in one.services or ())
    found = check_of(state(replace(one, services=services), host(2), node1=False), "HOST_SERVICE")
    assert advice in (found.hint or "")


@pytest.mark.parametrize("name", ["es-elected-master-is-lost", "hdfs-standbys-wait-in-safe-mode"])
def test_what_only_a_leader_knows_is_not_blamed_on_the_connection(name: str) -> None:
    """All servers answer and none leads. The checks that could not be asked said to look for a closed port.

    https://github.com/elastic/cloud-on-k8s/issues/6303
    """
    system = name.partition("-")[0]
    saved = load_state(Path(__file__).parent / "data" / f"{name}.json", {system: component(system).state})
    hints = [r.hint or "" for r in checks_of(saved).values() if saved.NO_LEADER in r.summary and not r.objects]
    assert hints
    assert all("until a server leads again" in hint for hint in hints), hints


@pytest.mark.parametrize("system", ["kafka", "hdfs", "es", "zk", "yarn", "hive", "flink", "trino", "doris"])
@pytest.mark.parametrize(
    ("line", "is_told"),
    [
        ("[0.070s][info][gc] GC(17) Pause Full (G1 Compaction Pause) 38M->37M(40M) 9120.842ms", True),
        ("2027-01-08T13:06:14.872+0000: [Full GC (Allocation Failure)  40960K->38146K(40960K), 9.0056877 secs]", True),
        ("[Full GC (Ergonomics) [PSYoungGen: 1526K->0K(11776K)] [ParOldGen: 18784K->19950K(27648K)]", True),
        ("[0.070s][info][gc] GC(2) Pause Full (Metadata GC Threshold) 38M->1M(10M) 0.842ms", False),
    ],
)
def test_the_log_of_the_garbage_collector_is_read(system: str, line: str, is_told: bool) -> None:
    known = component(system).messages
    assert known
    assert any("heap ran full" in one.means for one, _, _ in explain([line] * 3, known)) is is_told
