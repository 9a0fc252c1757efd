"""The list of endpoints stays readable for any number of servers."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime
from io import StringIO

from bdops.plugin.endpoints import Certificate, ProbeResult
from bdops.render.endpoints import show_endpoints

KEY = "the host key is not known: ssh-ed25519 SHA256:{}"


def text(visits: list[ProbeResult], verbose: int = 0) -> str:
    out = StringIO()
    show_endpoints(visits, verbose=verbose, stream=out)
    return out.getvalue()


def hosts(count: int, detail: str = "") -> list[ProbeResult]:
    return [
        ProbeResult(
            subject="prod/host", server=f"node{n}", door="SSH", port=22, said=detail.format(n), hint=f"accept {n}"
        )
        for n in range(1, count + 1)
    ]


def test_300_servers_are_a_line() -> None:
    results = [replace(v, state="open", login="ops") for v in hosts(300)]
    assert text(results) == "prod/host\n  ok    SSH 22  node[1-300]  as ops\n300 endpoints: all reachable\n"


def test_unknown_host_keys_are_grouped_with_the_first_hint() -> None:
    lines = text(hosts(300, KEY)).splitlines()
    assert len(lines) == 4
    assert "node[1-300]" in lines[1]
    assert lines[2].strip() == "hint: accept 1 (for node1)"
    assert lines[3] == "300 of 300 endpoints are unreachable"


def test_a_failure_of_all_endpoints_of_a_server_is_shown_once_and_last() -> None:
    down = ProbeResult(
        subject="prod/zk", server="node3", door="clients", port=2181, listens=False, said="no connection"
    )
    up = [replace(down, server=f"node{n}", state="open", listens=True, said="ZooKeeper 3.9") for n in (1, 2)]
    lines = text([down, replace(down, door="AdminServer", port=8080), *up]).splitlines()
    assert lines[1].split() == ["ok", "clients", "2181", "node[1-2]", "ZooKeeper", "3.9"]
    assert lines[2].split()[:6] == ["FAIL", "clients", "2181,", "AdminServer", "8080", "node3"]
    assert lines[-1] == "2 of 4 endpoints are unreachable"


def test_more_of_each_server_with_v() -> None:
    shown = Certificate(names=("a.b", "10.0.0.1"), issuer="CN=ours", trusted=True)
    probe = ProbeResult(
        subject="p/es", server="n1", door="HTTP", address="a.b", state="open", resolves_to=("10.0.0.1",)
    )
    both = [replace(probe, certificate=shown), replace(probe, server="n2")]
    assert len(text(both).splitlines()) == 3
    lines = text(both, verbose=1).splitlines()
    assert len(lines) == 4
    assert "a.b (10.0.0.1); certificate of a.b, 10.0.0.1 by CN=ours" in lines[1]


def test_a_server_that_showed_no_certificate_in_time_hides_no_other() -> None:
    probe = ProbeResult(subject="p/es", server="n1", door="HTTP", state="open")
    ends = (datetime(2027, 3, 1, tzinfo=UTC), datetime(2027, 2, 1, tzinfo=UTC))
    shown = [
        replace(probe, server=f"n{n}", certificate=Certificate(until=end, trusted=True))
        for n, end in enumerate(ends, 2)
    ]
    assert "n[1-3]  certificate trusted, until 2027-02-01" in text([probe, *shown])


def test_control_codes_in_server_text_are_escaped() -> None:
    assert "\x1b" not in text(hosts(1, "refused \x1b[2J"))
