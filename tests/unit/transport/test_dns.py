"""DNS lookups, and their deadline when the resolver hangs."""

from __future__ import annotations

import socket
from threading import Event
from time import monotonic

import pytest

from bdops.transport import dns
from bdops.transport.kerberos import login


def test_a_host_may_be_named_by_its_canonical_name(monkeypatch: pytest.MonkeyPatch) -> None:
    answer = [(0, 0, 0, "zk1.corp.example", ("10.0.0.1", 0))]
    monkeypatch.setattr(socket, "getaddrinfo", lambda *_, **__: answer)
    assert list(login.host_names("zk1", None)) == ["zk1", "zk1.corp.example"]
    assert list(login.host_names("zk1", "told")) == ["told"]


def test_a_hung_resolver_does_not_block(monkeypatch: pytest.MonkeyPatch) -> None:
    """The system resolver waits 5 s per server and attempt, or longer behind a daemon."""
    gone = Event()
    for name in ("gethostbyaddr", "getaddrinfo"):
        monkeypatch.setattr(socket, name, lambda *_, **__: gone.wait(20))
    monkeypatch.setattr(dns, "LOOKUP_S", 0.05)
    began = monotonic()
    assert list(login.host_names("10.0.0.1", None, "node1")) == ["node1"]
    assert list(login.host_names("zk1", None)) == ["zk1"]
    assert monotonic() - began < 10
    gone.set()
