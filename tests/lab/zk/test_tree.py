"""The batched walk against single reads of the same tree, on a real ensemble."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

import pytest
from kazoo.client import KazooClient
from kazoo.exceptions import NoAuthError
from kazoo.security import make_digest_acl

from bdops.components.zk.client.session import session
from bdops.components.zk.client.tree import LARGE_BYTES, walk
from bdops.components.zk.lab import servers as zk
from bdops.core.model import Instance
from bdops.lab.lab import Lab

pytestmark = pytest.mark.lab("zk")
ROOT = "/tree-test"
WIDE, LARGE = 1100, 40


@pytest.fixture(scope="module")
def server(lab: Lab) -> Iterator[Instance]:
    """The first server, with wide, nested, large, ephemeral and protected znodes below ROOT."""
    closed = [make_digest_acl("owner", "secret", all=True)]
    znodes: dict[str, dict[str, Any]] = {f"{ROOT}{name}": {} for name in ("", "/wide", "/wide-topics", "/large")}
    for n in range(WIDE):
        znodes[f"{ROOT}/wide/größe-{n}"] = {"value": b"x" * (n % 50), "ephemeral": n % 100 == 3}
    for n in range(50):
        znodes[f"{ROOT}/wide-topics/{n}"] = {"acl": closed} if n % 7 == 2 else {}
        znodes[f"{ROOT}/wide-topics/{n}/state"] = {}
    znodes |= {f"{ROOT}/large/{n}": {"value": bytes(LARGE_BYTES)} for n in range(LARGE)}
    instance = lab.deployment("zk").instances[0]
    with session([instance], timeout_s=30) as client:
        create, delete = client.transaction(), client.transaction()
        for path, options in znodes.items():
            create.create(path, **options)
        for path in reversed(znodes):
            delete.delete(path)
        assert create.commit() == list(znodes)
        yield instance
        delete.commit()


def single_reads(client: KazooClient, path: str, depth: int) -> Iterator[tuple[object, ...]]:
    try:
        stat = client.exists(path)
        names = client.get_children(path) if stat.numChildren and depth else []
    except NoAuthError:
        yield path, "hidden"
        return
    yield path, stat.numChildren, stat.dataLength, stat.ephemeralOwner, stat.mtime
    for name in sorted(names):
        yield from single_reads(client, f"{path}/{name}", depth - 1)


def walked(client: KazooClient, path: str, depth: int | None = None) -> list[tuple[object, ...]]:
    return [
        (z.path, "hidden") if z.hidden else (z.path, z.children, z.data_bytes, int(z.owner or "0", 16), z.modified_ms)
        for z in walk(client, path, depth=depth, timeout_s=30)
    ]


def test_the_walk_equals_single_reads(server: Instance) -> None:
    with session([server], timeout_s=30) as client:
        assert walked(client, ROOT) == list(single_reads(client, ROOT, 9))
        assert walked(client, f"{ROOT}/wide-topics", 1) == list(single_reads(client, f"{ROOT}/wide-topics", 1))


def test_batches_show_nothing_that_an_acl_hides(server: Instance) -> None:
    anonymous = replace(server, settings=replace(server.settings, user=None, password=None))
    with session([anonymous], timeout_s=30) as client:
        znodes = walked(client, f"{ROOT}/wide-topics")
        assert znodes == list(single_reads(client, f"{ROOT}/wide-topics", 9))
    assert [znode[1] for znode in znodes].count("hidden") == 7


def requests_of_walk(server: Instance, lab: Lab, path: str) -> int:
    """Return the server's own count of the requests that a walk sends."""
    with session([server], timeout_s=30) as client:
        walked(client, path)
        own = next(
            line
            for line in zk.ask(lab, server.host.name, "cons", 30).splitlines()
            if f"sid={client.client_id[0]:#x}," in line
        )
    return int(own.partition("recved=")[2].partition(",")[0])


def test_small_znodes_are_batched_and_large_data_is_not_transferred(server: Instance, lab: Lab) -> None:
    if not (zk.field(lab, server.host.name, "Zookeeper version") or "").startswith(("3.4.", "3.5.")):
        assert requests_of_walk(server, lab, f"{ROOT}/wide") < WIDE / 5
    assert requests_of_walk(server, lab, f"{ROOT}/large") > LARGE
