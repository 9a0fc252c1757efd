"""ZooKeeper servers as operators described them in public, with what is right to say of each.

Each is read by bdops itself, from servers and hosts that answer as those of the report did.
"""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import ExitStack
from dataclasses import replace
from socket import socket
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import CheckResult, Severity
from bdops.checks.pages import with_texts
from bdops.components.zk.checks.files import CHECKS as OF_FILES
from bdops.components.zk.collect import host_files, parse
from bdops.components.zk.collect.collector import read_state
from bdops.components.zk.component import COMPONENT
from bdops.components.zk.settings import Settings
from bdops.components.zk.state import ServerFiles, ZkState
from bdops.core.gate import Permission
from bdops.core.model import Host, Instance
from tests.field.test_zk_ensembles import (
    NO_QUORUM,
    Words,
    can_stop,
    checks,
    deployment,
    files_of,
    host,
    lines,
    read,
    server,
    with_sasl_alone,
)
from tests.support.servers import http, serving
from tests.support.zk.servers import words
from tests.unit.components.zk.test_client import admin_json, unused_port

THREE = lines(1, 2, 3)
MODES = {1: "follower", 2: "follower", 3: "leader"}


def by_admin(mode: str, number: int, **more: Any) -> dict[str, str]:
    """What the AdminServer of ZooKeeper 3.5 says, which has neither `leader` nor `voting_view`."""
    counts = {"synced_followers": 2, "pending_syncs": 0} if mode == "leader" else {}
    metrics = {"version": "3.5.6-x", "server_state": mode, "znode_count": 500, "num_alive_connections": 9, **counts}
    metrics |= {"avg_latency": 0, "packets_received": 5000, "outstanding_requests": 0, "watch_count": 3}
    metrics |= {"approximate_data_size": 90000, "open_file_descriptor_count": 70, "max_file_descriptor_count": 65536}
    return {
        "server_stats": admin_json("server_stats", {"server_stats": {"last_processed_zxid": 0x300000007}}),
        "monitor": admin_json("monitor", {**metrics, **more}),
        "configuration": admin_json("configuration", {"server_id": number, "max_client_cnxns": 60}),
        **{c: admin_json(c, error=f"Unknown command: {c}") for c in ("leader", "voting_view")},
    }


def instances(ports: Mapping[int, int], admin: Mapping[int, int] | None = None) -> tuple[Instance, ...]:
    """Voters by id, with their client ports, and the ports of their AdminServers."""
    return tuple(
        Instance(
            cluster="meta",
            component="zk",
            host=Host(name=f"node{n}", address="127.0.0.1"),
            roles=frozenset({"participant"}),
            settings=Settings(client_port=port, admin_port=admin[n] if admin else None, myid=n),
        )
        for n, port in ports.items()
    )


def read_with_admin(answers: Mapping[int, tuple[Words, Mapping[str, str]]]) -> ZkState:
    """The state of servers that have an AdminServer too."""
    with ExitStack() as stack:
        ports = {n: stack.enter_context(serving(words(dict(said)))) for n, (said, _) in answers.items()}
        admin = {n: stack.enter_context(serving(http(dict(told)))) for n, (_, told) in answers.items()}
        return read_state(deployment(instances(ports, admin)), timeout_s=4)


def of_files(says: str) -> dict[str, CheckResult]:
    """What the checks say of the files of one server, whose host told this."""
    return judged(files_of(says))


def judged(*files: ServerFiles) -> dict[str, CheckResult]:
    state = replace(read(server("standalone", 0, "")), files=files)
    return {r.code: r for r in run_checks(with_texts(OF_FILES), state, component="zk")}


# Connections


def with_clients(mode: str, number: int, count: int) -> Words:
    """A server of 3.4, whose words are all open, with so many connections of one client and one of another."""
    says = server(mode, number, THREE)
    return {
        **says,
        "srvr": says["srvr"].replace("Connections: 9", f"Connections: {count + 1}"),
        "conf": f"maxClientCnxns=60\n{says['conf']}",
        "cons": " /10.0.0.7:47949[1](queued=0,recved=25,sent=25,sid=0x1,lop=PING)\n"
        + "".join(f" /10.0.0.9:{5000 + n}[1](queued=0,recved=1,sent=1)\n" for n in range(count)),
    }


@pytest.mark.parametrize(("count", "severity"), [(60, Severity.CRITICAL), (50, Severity.WARNING), (30, None)])
def test_a_client_that_gets_no_more_connections_is_named(count: int, severity: Severity | None) -> None:
    """A console for Kafka kept all sixty connections, and every server was healthy.

    https://github.com/yahoo/CMAK/issues/923
    """
    found = checks(read(*(with_clients(mode, n, count) for n, mode in MODES.items())))
    assert {code: r.severity for code, r in found.items()} == ({"ZK_CLIENT_CONNECTIONS": severity} if severity else {})
    assert all(f"10.0.0.9 has {count} of 60" in f.detail for r in found.values() for f in r.objects)


def test_the_admin_server_tells_whose_connections_they_are() -> None:
    """The secure port has a limit of its own; many clients with a few connections each do no harm."""
    few = [{"remote_socket_address": f"10.0.0.{n % 30}:{n}"} for n in range(90)]
    told = parse.connections_fields({"connections": few, "secure_connections": few[:1]})
    assert told["busiest_client_connections"] == 3
    admin = by_admin("standalone", 0, num_alive_connections=90, connection_rejected=0)
    state = read_with_admin({1: ({}, admin | {"connections": admin_json("connections", {"connections": few})})})
    assert "ZK_CLIENT_CONNECTIONS" not in checks(state)


# Membership


def dynamic(number: int, *, name: str = "zoo.cfg.dynamic", changed: bool = False) -> str:
    """The host of a server whose members are in a file of their own, with `0.0.0.0` for itself."""
    members = lines(1, 2, 3).replace(f"=node{number}:", "=0.0.0.0:")
    told = "".join(f"+{line}\n" for line in members.splitlines())
    says = host(f"reconfigEnabled=true\ndynamicConfigFile=/conf/{name}", number)
    return says.replace("@myid", f"@members {999999 if changed else 900000} /conf/{name}\n{told}@myid")


def test_members_are_read_from_the_dynamic_file_too() -> None:
    """All three run and find no quorum, as each tells the others to call it at 0.0.0.0.

    https://github.com/bitnami/bitnami-docker-zookeeper/issues/34
    """
    state = read(NO_QUORUM, NO_QUORUM, NO_QUORUM, hosts={n: dynamic(n) for n in (1, 2, 3)})
    found = checks(state)
    assert "0 of 3 voters in step" in found["ZK_QUORUM"].summary
    assert "have not found a quorum" in (found["ZK_QUORUM"].hint or "")
    assert [(f.object, "0.0.0.0" in f.detail) for f in found["ZK_CONFIG"].objects] == [("node1", True), ("node2", True)]


def test_a_dynamic_file_that_zookeeper_wrote_is_what_runs() -> None:
    """It writes one at each reconfiguration, with the version in its name; one of an operator may not be what runs."""
    (own,) = host_files.parse_processes(dynamic(1, name="zoo.cfg.dynamic.1000000b4", changed=True))
    assert (own.membership()["config_version"], own.unsure) == ("1000000b4", None)
    (edited,) = host_files.parse_processes(dynamic(1, changed=True))
    assert (edited.membership(), edited.unsure) == ({}, "/conf/zoo.cfg.dynamic")


@pytest.mark.parametrize(("version", "objects"), [("3.5.6", ["node1", "node2"]), ("3.5.8", []), ("3.4.14", [])])
def test_a_server_that_is_called_back_at_no_address_is_named(version: str, objects: list[str]) -> None:
    """One of three containers never joined; a second one would not have come back from its next restart.

    https://github.com/31z4/zookeeper-docker/issues/83
    """

    def serves(mode: str, number: int, **more: int) -> Words:
        says = server(mode, number, THREE.replace(f"=node{number}:", "=0.0.0.0:"), **more)
        return {word: text.replace("3.8.4", version) for word, text in says.items()}

    own = THREE.replace("=node1:", "=0.0.0.0:")
    state = read(NO_QUORUM, serves("follower", 2), serves("leader", 3, synced_followers=1), hosts={1: host(own, 1)})
    found = checks(state)
    assert [f.object for f in (found["ZK_CONFIG"].objects if "ZK_CONFIG" in found else ())] == objects
    assert can_stop(state, 2).verdict is (Permission.REFUSE if objects else Permission.WAIT)


def test_a_server_that_the_configuration_does_not_have_is_to_be_added() -> None:
    """Its pod was started again and again, and ended each time as it was not in its own list.

    https://github.com/pravega/zookeeper-operator/issues/315
    """
    state = read(server("leader", 1, lines(1), synced_followers=0), NO_QUORUM)
    found = checks(state)
    assert [f.object for f in found["ZK_CONFIG"].objects] == ["node2"]
    assert "bdops zk members add" in (found["ZK_CONFIG"].hint or "")
    assert "node2: in the inventory, and without a vote" in (found["ZK_QUORUM"].hint or "")


def test_a_second_leader_with_ports_of_its_own_is_named() -> None:
    """Five servers and two leaders: one of them has other ports in its file than the rest, and other data.

    https://www.besthub.dev/articles/how-to-diagnose-and-fix-a-dual-leader-zookeeper-cluster-7933ef3cebf5
    """
    five = lines(1, 2, 3, 4, 5)
    state = read(
        *(server("follower", n, five) for n in (1, 2, 3)),
        server("leader", 4, five.replace("node4:2888:3888", "node4:2889:3889"), zxid="0x500000003", znodes=300),
        server("leader", 5, five, synced_followers=3, zxid="0x500000007"),
    )
    found = checks(state)
    assert found["ZK_LEADER"].severity is Severity.CRITICAL
    assert [f.object for f in found["ZK_CONFIG"].objects] == ["node4"]
    assert [f.object for f in found["ZK_DATA_DIFFERS"].objects] == ["node4"]
    assert can_stop(state, 5).verdict is Permission.REFUSE


def test_a_leader_that_commits_nothing_does_not_pass_for_one() -> None:
    """Three servers in step, one leads, and no client gets a session: all checks were OK.

    https://github.com/strimzi/strimzi-kafka-operator/issues/8675
    """
    found = checks(read(*(server(mode, n, THREE, zxid="0x100000000") for n, mode in MODES.items())))
    assert (found["ZK_LEADER"].severity, found["ZK_LEADER"].summary) == (
        Severity.CRITICAL,
        "node3 leads and commits nothing",
    )
    assert "restart node3" in (found["ZK_LEADER"].hint or "")


# Versions


def test_what_an_older_admin_server_does_not_have_is_no_fault() -> None:
    """Before 3.6 it has fewer commands, and one breaks where the only client port speaks TLS.

    https://github.com/apache/zookeeper/pull/1161
    """
    admin = {n: by_admin(mode, n) for n, mode in MODES.items()}
    del admin[2]["configuration"]
    state = read_with_admin({n: (server(mode, n, THREE), admin[n]) for n, mode in MODES.items()})
    assert checks(state).keys() <= {"ZK_RELEASE"}
    assert can_stop(state, 1).verdict is Permission.OK


@pytest.mark.parametrize(
    ("version", "mended"),
    [
        ("3.9.1", "3.9.4"),
        ("3.9.2", "3.9.4"),
        ("3.9.3", "3.9.4"),
        ("3.5.9", "3.5.10"),
        ("3.5.10", None),
        ("3.9.4", None),
    ],
)
def test_a_release_that_may_lose_writes_is_named(version: str, mended: str | None) -> None:
    """https://github.com/apache/zookeeper/pull/2266 https://github.com/apache/druid/pull/13715"""
    answers = (server(mode, n, THREE) for n, mode in MODES.items())
    found = checks(read(*({word: t.replace("3.8.4-x", f"{version}-x") for word, t in a.items()} for a in answers)))
    assert found.keys() == ({"ZK_RELEASE"} if mended else set())
    assert not mended or f"upgrade it to {mended}" in found["ZK_RELEASE"].objects[0].detail


def remedy_of(code: str) -> str:
    return next(c.text().remedy for c in COMPONENT.checks if c.code == code)


def test_a_server_without_a_snapshot_after_an_upgrade_loses_nothing() -> None:
    """It ended at each start, and the advice that went round was to remove its data.

    https://github.com/getsentry/self-hosted/issues/2530
    """
    remedy = remedy_of("ZK_SERVER_DOWN")
    assert "No snapshot found" in remedy
    assert "snapshot.trust.empty" in remedy


# Disks


def volume(size_kb: int, used_kb: int, settings: str = "") -> str:
    """The host of a server with one folder, which has its disk for itself."""
    disk = f"@df /dev/vdb1 {size_kb} {used_kb} {size_kb - used_kb} {100 * used_kb // size_kb}% /data"
    return host(settings, 1).replace("@end", f"@folder /data\n{disk}\n@du {used_kb}\t/data\n@end")


def test_files_that_fill_a_small_disk_are_too_many() -> None:
    """A volume of 1 GiB is full before there is 1 GiB of files: what was never removed was never told.

    https://github.com/stackabletech/zookeeper-operator/issues/1029
    """
    assert of_files(volume(1_000_000, 500_000))["ZK_AUTOPURGE"].severity is Severity.WARNING
    assert of_files(volume(1_000_000, 100_000))["ZK_AUTOPURGE"].severity is Severity.OK
    for interval in ("24", "1d", "30m"):
        purged = of_files(volume(1_000_000, 500_000, f"autopurge.purgeInterval={interval}"))
        assert purged["ZK_AUTOPURGE"].severity is Severity.OK


def test_nothing_is_purged_where_the_newest_snapshots_may_be_broken() -> None:
    """The purge keeps the newest three, whole or not; after a full disk that can be all that there is.

    https://github.com/apache/zookeeper/pull/1079
    """
    full = of_files(volume(1_000_000, 990_000))["ZK_DATA_DISK"]
    assert full.severity is Severity.CRITICAL
    assert "Delete none yet" in (full.hint or "")
    assert "zkCleanup" not in (full.hint or "")


# Ten others


def on_port_8080(connection: socket) -> None:
    """Another program's answer to what an AdminServer is asked."""
    connection.recv(4096)
    connection.sendall(b"HTTP/1.1 404 Not Found\r\nContent-Length: 9\r\n\r\nnot here\n")


def test_another_program_at_8080_is_no_broken_admin_server() -> None:
    """A web console had the port: nothing was known of three healthy servers, and none of them might be restarted.

    https://github.com/SigNoz/signoz.io/pull/1955
    """
    pool: Any = SimpleNamespace(run=lambda h, *_, **__: SimpleNamespace(stdout=host(THREE, int(h.name[-1]))))
    with ExitStack() as stack:
        web = stack.enter_context(serving(on_port_8080))
        asked = {n: with_sasl_alone({"srvr": server(mode, n, THREE)["srvr"]}) for n, mode in MODES.items()}
        ports = {n: stack.enter_context(serving(handler)) for n, handler in asked.items()}
        state = read_state(deployment(instances(ports, dict.fromkeys(ports, web))), timeout_s=4, pool=pool)
    assert checks(state) == {}
    assert can_stop(state, 1).verdict is Permission.OK


def test_a_full_disk_is_told_where_no_process_is_left_to_name_it() -> None:
    """The disk was full and the server ended: what it had run with was not known any more, nor was the disk.

    https://github.com/bitnami/charts/issues/1097
    """
    full = "@full /dev/vdb1 8000000 7999000 1000 100% /bitnami/zookeeper"
    told = f"@now 1000000.5 5000.00 100\n{full}\n@end\n"
    down = replace(read(NO_QUORUM), files=(files_of(told),))
    (finding,) = checks(down)["ZK_DATA_DISK"].objects
    assert (finding.severity, "/bitnami/zookeeper is 100 % full" in finding.detail) == (Severity.CRITICAL, True)
    # One that serves runs where bdops does not see it, and the full disk need not be its own.
    assert of_files(told)["ZK_DATA_DISK"].severity is Severity.UNKNOWN
    assert of_files("@now 1000000.5 5000.00 100\n@end\n")["ZK_DATA_DISK"].severity is Severity.UNKNOWN


def test_a_server_that_was_killed_while_it_wrote_copies_from_the_others() -> None:
    """Its epoch was older than its last write, and it never started again: no start helps, and nothing is lost.

    https://github.com/langfuse/langfuse-k8s/issues/311
    """
    up = {1: server("follower", 1, THREE), 2: server("leader", 2, THREE, synced_followers=1)}
    with ExitStack() as stack:
        ports = {n: stack.enter_context(serving(words(dict(says)))) for n, says in up.items()}
        state = read_state(deployment(instances(ports | {3: unused_port()})), timeout_s=4)
    found = checks(state)
    assert found["ZK_SERVER_DOWN"].severity is Severity.CRITICAL
    assert [can_stop(state, n).verdict for n in (1, 2, 3)] == [Permission.REFUSE, Permission.REFUSE, Permission.OK]
    assert "is older than the last zxid" in remedy_of("ZK_SERVER_DOWN")


@pytest.mark.parametrize(
    ("largest", "limit", "severity"),
    [(1_048_318, None, Severity.WARNING), (1_048_318, 4 << 20, None), (9_000_000, None, None), (300_000, None, None)],
)
def test_a_znode_that_has_nearly_outgrown_what_a_server_takes(
    largest: int, limit: int | None, severity: Severity | None
) -> None:
    """The next write to it was too large: its client was cut off again and again, and lost its leadership.

    https://github.com/apache/fluss/issues/4335
    """
    admin = by_admin("standalone", 0, max_proposal_size=largest)
    admin["system_properties"] = admin_json("system_properties", {"jute.maxbuffer": str(limit)} if limit else None)
    if largest > 1 << 20:  # Only a raised limit lets it through, and this server does not tell it.
        del admin["system_properties"]
    found = checks(read_with_admin({1: (server("standalone", 0, ""), admin)})).get("ZK_LARGE_WRITES")
    assert (found and found.severity) == severity


def test_the_size_of_writes_is_told_by_srvr_alone_too() -> None:
    text = server("leader", 1, THREE)["srvr"] + "Proposal sizes last/min/max: 36/32/1048318\n"
    assert parse.srvr_fields(text)["largest_write_bytes"] == 1_048_318
    assert "largest_write_bytes" not in parse.srvr_fields(text.replace("36/32/1048318", "-1/-1/-1"))


def test_ids_may_begin_with_0() -> None:
    """Three healthy servers are restarted every week, one after the other.

    https://github.com/dCache/dcache/issues/7860
    """
    members = lines(0, 1, 2)
    ports = {n: words(dict(server(mode, n, members))) for n, mode in enumerate(MODES.values())}
    with ExitStack() as stack:
        state = read_state(
            deployment(instances({n: stack.enter_context(serving(h)) for n, h in ports.items()})), timeout_s=4
        )
    assert checks(state) == {}
    assert [can_stop(state, n).verdict for n in (0, 2)] == [Permission.OK, Permission.OK]


def test_the_last_server_that_serves_read_only_needs_no_start() -> None:
    """Two of three voters were gone, and the last one let clients read: it looked like one that is up.

    https://github.com/apache/pulsar/issues/16489
    """
    found = checks(read(server("read-only", 1, THREE) | {"isro": "ro"}, NO_QUORUM, NO_QUORUM))
    assert found["ZK_QUORUM"].severity is Severity.CRITICAL
    assert "have not found a quorum" in (found["ZK_QUORUM"].hint or "")


def test_a_tree_of_eleven_million_znodes_is_too_large() -> None:
    """Clients lost their connections, more of them each week; eleven voters are no help against that.

    https://github.com/ClickHouse/ClickHouse/issues/26832
    """
    members = lines(*range(1, 12))
    large = {"znodes": 11_000_000, "approximate_data_size": 3_200_000_000}
    followers = (server("follower", n, members, **large) for n in range(1, 11))
    found = checks(read(*followers, server("leader", 11, members, synced_followers=10, **large)))
    assert {code: r.severity for code, r in found.items()} == {"ZK_DATA_SIZE": Severity.CRITICAL}


def test_a_hundred_million_watches_are_not_listed() -> None:
    """Each of ten thousand tasks watched all others; a list of them would have filled the heap at once.

    https://github.com/apache/druid/issues/6647
    """
    found = checks(read(*(server(mode, n, THREE, watch_count=33_000_000) for n, mode in MODES.items())))
    assert found["ZK_WATCHES"].severity is Severity.CRITICAL
    assert "wchc" not in (found["ZK_WATCHES"].hint or "")


def test_a_server_whose_certificate_the_others_refuse_runs_and_does_not_join() -> None:
    """Its log says `Cannot open channel`, and why; a restart changes nothing.

    https://github.com/odpi/egeria-charts/issues/263
    """
    state = read(NO_QUORUM, server("follower", 2, THREE), server("leader", 3, THREE, synced_followers=1))
    for code in ("ZK_QUORUM", "ZK_SERVER_DOWN"):
        assert "Cannot open channel" in (checks(state)[code].hint or "")
    assert can_stop(state, 2).verdict is Permission.WAIT


@pytest.mark.parametrize(
    ("odd", "named"),
    [
        ((0, 4, 0), ["node2"]),
        ((9, 4, 0), ["node3"]),
        ((0, 0, 0), None),
        ((9, 4, 7), None),  # Another one led, and the counts of two of them are from then.
    ],
)
def test_servers_with_as_many_znodes_and_other_data_are_told(odd: tuple[int, ...], named: list[str] | None) -> None:
    """An ephemeral znode was gone on the leader, and there on the others: each had as many znodes as the rest.

    https://github.com/apache/zookeeper/pull/2111
    """
    state = read(*(server(m, n, THREE, digest_mismatches_count=odd[n - 1]) for n, m in MODES.items()))
    found = checks(state).get("ZK_DATA_DIFFERS")
    assert (found and [f.object for f in found.objects]) == named
