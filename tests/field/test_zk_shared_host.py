"""A dead server is not mistaken for a server of another ensemble on the same host."""

from __future__ import annotations

from dataclasses import replace
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.components.zk.collect import host_files
from bdops.components.zk.settings import Settings
from bdops.components.zk.state import ServerFiles
from bdops.core.model import Host, Instance
from tests.support.answers import check_of
from tests.support.zk.builders import state_of

LISTENS = "@listens 00000000:0F30\n@log /var/log/zookeeper/zookeeper.log\n"


def files(zoo_cfg: str, *, myid: int = 1, is_down: bool = True, data_dirs: tuple[str, ...] = ()) -> ServerFiles:
    """What bdops makes of the only ZooKeeper process on the host of node1."""
    text = "".join(f" {line}\n" for line in zoo_cfg.splitlines())
    answer = f"@now 1000000.5 5000.00 100\n@process 42 400000\n@config 900000 /conf/zoo.cfg\n{text}@myid {myid}\n"
    pool: Any = SimpleNamespace(run=lambda *_, **__: SimpleNamespace(stdout=f"{answer}@folder /data\n{LISTENS}@end\n"))
    instance = Instance(
        cluster="prod",
        component="zk",
        host=Host(name="node1", address="127.0.1.1"),
        roles=frozenset({"participant"}),
        settings=Settings(myid=1, data_dirs=data_dirs),
    )
    return host_files.read_server_files(pool, instance, timeout_s=1, is_down=lambda name: is_down)


def needs_no_start(found: ServerFiles) -> bool:
    state = replace(state_of("refused", "leader", "follower"), files=(found,))
    return "needs no start" in (check_of(state, "ZK_SERVER_DOWN").hint or "")


@pytest.mark.parametrize(
    ("zoo_cfg", "more"),
    [
        ("server.1=node1:2889:3889:participant;2182", {}),
        ("server.1=node1:2888:3888:participant;127.0.9.1:2181", {}),
        ("server.1=node1:2889:3889", {}),
        ("clientPort=2181\nclientPortAddress=127.0.9.1", {}),
        ("clientPort=2182", {}),
        ("server.2=node1:2888:3888;2181", {"myid": 2}),
        ("server.1=node1:2888:3888;2181", {"data_dirs": ("/srv/ours",)}),
    ],
)
def test_a_process_that_does_not_match_is_another_server(zoo_cfg: str, more: dict[str, Any]) -> None:
    found = files(zoo_cfg, **more)
    assert not needs_no_start(found)
    assert (found.uptime_s, found.folders) == (None, ())


@pytest.mark.parametrize("zoo_cfg", ["server.1=node1:2888:3888", "clientPort=2181\nclientPortAddress=127.0.0.1"])
def test_its_own_process_without_a_reachable_client_port_needs_no_start(zoo_cfg: str) -> None:
    assert needs_no_start(files(zoo_cfg))


def test_a_live_server_behind_a_port_mapping_keeps_its_files() -> None:
    assert [folder.path for folder in files("clientPort=2182", is_down=False).folders] == ["/data"]
