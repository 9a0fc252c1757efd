"""Parsing what a ZooKeeper server's host reports, and identifying its process."""

from __future__ import annotations

import subprocess
import sys
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.components.zk.collect import host_files
from bdops.components.zk.collect.host_files import read_directories
from bdops.components.zk.settings import Settings
from bdops.components.zk.state import ServerFiles
from bdops.core.model import Deployment, Host, Instance
from bdops.transport.ssh.pool import Completed, SshPool
from tests.support.answers import check_of
from tests.support.zk.builders import state_of

SCRIPT_OUTPUT = """@now 1000000.5 5000.00 100
@process 42 400000
@config 900000 /opt/kafka/config/zookeeper.properties
 # comment
 dataDir=/tmp/zookeeper
 clientPort=2181
 server.1=node1:2888:3888
 server.2=node2:2888:3888
@myid 2
@folder /tmp/zookeeper
@df /dev/vda1 1000 600 400 60% /
@du 128\t/tmp/zookeeper
@end
"""


def test_members_id_and_directories_come_from_the_running_config() -> None:
    (running,) = host_files.parse_processes(SCRIPT_OUTPUT)
    output = running.membership()
    assert ([m.id for m in output["members"]], output["myid"], output["config_version"]) == ([1, 2], 2, "0")
    assert running.folders[0].mount == "/"
    assert running.folders[0].held_bytes == 128 * 1024


def test_a_file_changed_after_the_start_is_not_the_running_config() -> None:
    (running,) = host_files.parse_processes(SCRIPT_OUTPUT.replace("@config 900000", "@config 999999"))
    assert running.changed
    assert running.membership() == {}


@pytest.mark.parametrize(
    ("at", "changed"),
    [("999000.2", False), ("999000.7", True), ("999000", True), ("998999", False)],
)
def test_a_config_may_be_written_in_the_second_of_the_start(at: str, changed: bool) -> None:
    """The process started at 999000.5. BusyBox reports whole seconds, which leave the order open."""
    output = f"@now 1000000.5 5000.00 100\n@process 42 400000\n@config {at} /conf/zoo.cfg\n clientPort=2181\n@end\n"
    (running,) = host_files.parse_processes(output)
    assert running.changed is changed


def host(zoo_cfg: str, myid: int) -> str:
    """Return the script's output for a running server."""
    text = "".join(f" {line}\n" for line in f"dataDir=/data\nclientPort=2181\n{zoo_cfg}".splitlines())
    return f"@now 1000000.5 5000.00 100\n@process 42 400000\n@config 900000 /conf/zoo.cfg\n{text}@myid {myid}\n@end\n"


ALL, LOOPBACK = "00000000000000000000000000000000:0F30", "0000000000000000FFFF00000101007F:0F30"


def test_a_loopback_election_port_is_fine_behind_a_sidecar() -> None:
    """Each pod has a TLS sidecar, and reaches the others through its ports."""
    members = "server.1=127.0.0.1:28880:38880\nserver.2=zk-1.zk:2888:3888\nserver.3=127.0.0.1:28882:38882"
    (result,) = host_files.parse_processes(host(members, 2).replace("@end", f"@listens 00000000:0885 {LOOPBACK}\n@end"))
    assert result.election_port == "to all"


def lines(*numbers: int, observer: int | None = None) -> str:

    return "".join(
        f"server.{n}=node{n}:2888:3888:{'observer' if n == observer else 'participant'};0.0.0.0:2181\n" for n in numbers
    )


THREE = lines(1, 2, 3)


def test_elections_without_tcp_have_no_port() -> None:
    """With `electionAlg=0` in ZooKeeper 3.4, a `server.N` line may have only one port."""
    for text in (THREE.replace(":3888", ""), f"electionAlg=0\n{THREE}"):
        (result,) = host_files.parse_processes(host(text, 1).replace("@end", "@listens 00000000:0885\n@end"))
        assert result.election_port is None


def dynamic(number: int, *, name: str = "zoo.cfg.dynamic", changed: bool = False) -> str:
    """Return the host of a server whose dynamic configuration has `0.0.0.0` as its own address."""
    members = lines(1, 2, 3).replace(f"=node{number}:", "=0.0.0.0:")
    output = "".join(f"+{line}\n" for line in members.splitlines())
    report = host(f"reconfigEnabled=true\ndynamicConfigFile=/conf/{name}", number)
    return report.replace("@myid", f"@members {999999 if changed else 900000} /conf/{name}\n{output}@myid")


def test_a_dynamic_file_written_by_zookeeper_is_the_running_config() -> None:
    """ZooKeeper puts the version in the file's name. A file without one may have been edited by hand."""
    (own,) = host_files.parse_processes(dynamic(1, name="zoo.cfg.dynamic.1000000b4", changed=True))
    assert (own.membership()["config_version"], own.changed_members_file) == ("1000000b4", None)
    (edited,) = host_files.parse_processes(dynamic(1, changed=True))
    assert (edited.membership(), edited.changed_members_file) == ({}, "/conf/zoo.cfg.dynamic")


class LocalPool(SshPool):
    """Runs every command on this machine."""

    def run(self, host: Host, argv: Sequence[str], *, timeout_s: float, **_: Any) -> Completed:
        done = subprocess.run(argv, capture_output=True, text=True, check=False, timeout=timeout_s)
        return Completed(
            exit_status=done.returncode,
            stdout=done.stdout,
            stderr=done.stderr,
            truncated=False,
            sent_at=0.0,
            answered_at=None,
        )


def test_the_script_reports_the_free_space_of_the_data_directory(tmp_path: Path) -> None:
    """A Python process with a server's arguments stands in for ZooKeeper."""
    config = tmp_path / "zoo.cfg"
    config.write_text(f"dataDir={tmp_path}\nclientPort=21817\n")
    settings = Settings(client_port=21817)
    instance = Instance(
        cluster="prod",
        component="zk",
        host=Host(name="node1", address="127.0.0.1"),
        roles=frozenset({"participant"}),
        settings=settings,
    )
    ensemble = Deployment(cluster="prod", component="zk", instances=(instance,), settings=settings)
    main = "org.apache.zookeeper.server.quorum.QuorumPeerMain"
    sleeping = [sys.executable, "-c", "print(flush=True); input()", main, str(config)]
    with subprocess.Popen(sleeping, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        assert process.stdout
        process.stdout.readline()
        (files,) = read_directories(LocalPool(), ensemble, timeout_s=60)
        process.communicate(b"\n")
    assert (files.name, files.folders[0].path) == ("prod/zk/node1", str(tmp_path))
    assert (files.folders[0].available_bytes or 0) > 0


LISTENS = "@listens 00000000:0F30\n@log /var/log/zookeeper/zookeeper.log\n"


def files(zoo_cfg: str, *, myid: int = 1, is_down: bool = True, data_dirs: tuple[str, ...] = ()) -> ServerFiles:
    """Inspect node1's host, which runs one ZooKeeper process with this configuration."""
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


def is_own_process(result: ServerFiles) -> bool:
    state = replace(state_of("refused", "leader", "follower"), files=(result,))
    return check_of(state, "ZK_SERVER_DOWN").cause == "zk.server.client_port_closed"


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
    result = files(zoo_cfg, **more)
    assert not is_own_process(result)
    assert (result.uptime_s, result.folders) == (None, ())


@pytest.mark.parametrize("zoo_cfg", ["server.1=node1:2888:3888", "clientPort=2181\nclientPortAddress=127.0.0.1"])
def test_its_own_process_without_a_reachable_client_port_needs_no_start(zoo_cfg: str) -> None:
    assert is_own_process(files(zoo_cfg))


def test_a_live_server_behind_a_port_mapping_keeps_its_files() -> None:
    assert [folder.path for folder in files("clientPort=2182", is_down=False).folders] == ["/data"]
