"""Free space from `df`, for brokers that do not report it."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

import pytest

from bdops.components.kafka.collect import host_volumes
from bdops.components.kafka.state import LogDir
from bdops.core.model import Host, Instance
from bdops.transport.filesystems import Filesystem
from bdops.transport.ssh.pool import SshPool


def test_a_host_that_is_reached_through_another_one_of_the_inventory(monkeypatch: pytest.MonkeyPatch) -> None:
    """The way may be a controller, or a broker that does not answer: it is not among those that are asked."""
    hosts = {name: Host(name=name, address=f"10.0.0.{n}") for n, name in enumerate(("a", "gate"), start=1)}
    known: list[str] = []

    class Pool(SshPool):
        def __init__(self, hosts: Iterable[Host] = ()) -> None:
            super().__init__(hosts)
            known.extend(self._hosts)

    def read(pool: SshPool, host: Host, folders: list[str], **_: Any) -> dict[str, Filesystem]:
        return {folder: Filesystem(100, 40) for folder in folders}

    monkeypatch.setattr(host_volumes, "SshPool", Pool)
    monkeypatch.setattr(host_volumes, "read_filesystems", read)
    broker = Instance(cluster="c", component="kafka", host=hosts["a"], roles=frozenset({"broker"}), settings=None)
    reported = LogDir(broker=1, path="/told", total_bytes=9, usable_bytes=9)
    result = host_volumes.with_sizes(
        [LogDir(broker=1, path="/d"), reported], {1: broker}, hosts=hosts.values(), timeout_s=5
    )
    assert [(d.total_bytes, d.usable_bytes) for d in result] == [(100, 40), (9, 9)]
    assert known == ["a", "gate"]
