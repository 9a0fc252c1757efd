"""Rebuilding an ensemble: the gate, the data directories, and the comparison afterwards."""

from __future__ import annotations

import io
import subprocess
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.components.zk.facts import ensemble
from bdops.components.zk.snapshots import data_directories, rebuild
from bdops.components.zk.snapshots.data_directories import (
    DataDirectories,
    DirectoryContents,
    parse_contents,
    parse_directories,
)
from bdops.components.zk.snapshots.format import SnapshotReader
from bdops.components.zk.snapshots.rebuild import (
    HAS_DATA,
    RUNS,
    UNKNOWN,
    RebuildArgs,
    ServerInspection,
    compare,
    violated_rule,
)
from bdops.transport.processes import ServiceProcess
from bdops.transport.services.managers import ServiceStatus
from tests.support.zk.builders import state_of
from tests.support.zk.snapshots import node, written

STOPPED = ServiceProcess(ServiceStatus("stopped", "STOPPED"), None)
RUNNING = ServiceProcess(ServiceStatus("running", "RUNNING"), object())  # type: ignore[arg-type]
HIDDEN = ServiceProcess(ServiceStatus("unknown", "hidepid"), None)
PLACED, BEGUN = (DirectoryContents(placed=True, aside=True),), (DirectoryContents(aside=True),)


@pytest.mark.parametrize(
    ("inspection", "rule"),
    [
        (ServerInspection(process=STOPPED, serving=False, folders=(DirectoryContents(files=9),)), None),
        (ServerInspection(process=RUNNING, serving=True, names=["zookeeper"]), None),
        (ServerInspection(process=RUNNING, serving=True, names=["config", "zookeeper"]), HAS_DATA),
        (ServerInspection(process=RUNNING, serving=True, names=["config", "zookeeper"], folders=BEGUN), HAS_DATA),
        (ServerInspection(process=RUNNING, serving=True, names=["config", "zookeeper"], folders=PLACED), None),
        (ServerInspection(process=RUNNING, serving=False), RUNS),
        (ServerInspection(process=RUNNING, serving=False, folders=BEGUN), None),
        (ServerInspection(process=RUNNING, serving=True), UNKNOWN),
        (ServerInspection(process=STOPPED, serving=True), UNKNOWN),
        (ServerInspection(process=HIDDEN, serving=False), UNKNOWN),
        (ServerInspection(process=STOPPED, error="no route"), UNKNOWN),
        (ServerInspection(), UNKNOWN),
    ],
)
def test_only_a_stopped_empty_or_rebuilt_server_may_be_overwritten(
    inspection: ServerInspection, rule: str | None
) -> None:
    assert violated_rule(inspection) == rule


@pytest.mark.parametrize(
    ("text", "data", "log"),
    [
        ("clientPort=1\ndataDir=/a/version-2\ndataDirSize=6\ndataLogDir=/b/version-2\n", "/a", "/b"),
        ("# dataDir=/x\n dataDir = /a/ \n", "/a", "/a"),
        ("dataLogDir: /b\ndataDir: /a\n", "/a", "/b"),
    ],
)
def test_the_directories_come_from_zoo_cfg_or_conf(text: str, data: str, log: str) -> None:
    assert parse_directories(text) == DataDirectories(data=data, log=log)


@pytest.mark.parametrize("text", ["", "dataDir=relative\n", "dataLogDir=/b\n", "conf is not executed"])
def test_a_config_without_directories_gives_none(text: str) -> None:
    assert parse_directories(text) is None


def sh(script: str, *words: object) -> str:
    done = subprocess.run(["sh", "-c", script, "sh", *map(str, words)], capture_output=True, text=True, check=False)
    return done.stdout + done.stderr


@pytest.fixture
def server(tmp_path: Path) -> Path:
    """Create a dataDir and a dataLogDir with some files."""
    for name, file in (("data", "snapshot.1"), ("log", "log.1")):
        (tmp_path / name / "version-2").mkdir(parents=True)
        (tmp_path / name / "version-2" / file).write_text(file)
    (tmp_path / "data" / "myid").write_text("1")
    (tmp_path / "data" / "version-2" / "snapshot.1").chmod(0o604)
    return tmp_path


def placed(server: Path, file: str = "new") -> str:
    """Install a file with the scripts that `install_snapshot` runs."""
    data, log = server / "data", server / "log"
    assert sh(data_directories._PREPARE, "S", data, log) == "ok\n"
    new = data / "bdops-new-S"
    if new.exists():
        (new / "snapshot.5").write_text(file)
        (new / ".snapshot.5.bdops-beef").write_text("of a push that was killed")
    sum_of = subprocess.run(["sha256sum"], input=b"new", capture_output=True, check=True).stdout.split()[0].decode()
    assert sh(data_directories._PLACE, "S", log, "", "", "") == "ok\n"
    return sh(data_directories._PLACE, "S", data, "snapshot.5", new, sum_of)


def files(folder: Path) -> dict[str, str]:
    return {str(p.relative_to(folder)): p.read_text() for p in sorted(folder.rglob("*")) if p.is_file()}


def test_the_snapshot_replaces_the_data_and_can_be_rolled_back(server: Path) -> None:
    before = files(server)
    for _ in range(2):
        assert placed(server) == "ok\n"
        assert sorted(p.name for p in (server / "data" / "version-2").iterdir()) == [".bdops-S", "snapshot.5"]
        assert sorted(p.name for p in (server / "log" / "version-2").iterdir()) == [".bdops-S"]
    new = server / "data" / "version-2" / "snapshot.5"
    assert new.stat().st_mode & 0o777 == 0o604, "as the files that were there"
    assert (server / "data" / "bdops-aside-S" / "version-2" / "snapshot.1").read_text() == "snapshot.1"
    assert (server / "log" / "bdops-aside-S" / "version-2" / "log.1").read_text() == "log.1"
    (new.parent / "currentEpoch").write_text("0")
    contents = parse_contents(sh(data_directories._INSPECT, "S", server / "data", server / "log", server / "nowhere"))
    assert [(f.there, f.myid, f.placed, f.files, f.non_snapshots, f.logs) for f in contents] == [
        (True, True, True, 2, 1, 0), (True, False, True, 0, 0, 0), (False, False, False, 0, 0, 0),
    ]  # fmt: skip
    assert sh(data_directories._PUT_BACK, "S", server / "data", server / "log") == "ok\n"
    assert files(server) == before
    assert not list(server.glob("*/bdops-*"))


def test_a_file_with_the_wrong_checksum_is_not_installed(server: Path) -> None:
    assert "checksum" in placed(server, "damaged on its way")
    assert (server / "data" / "version-2" / "snapshot.1").exists()


def test_data_written_between_two_attempts_is_kept_too(server: Path) -> None:
    data = server / "data"
    assert sh(data_directories._PREPARE, "S", data, server / "log") == "ok\n"
    (data / "version-2").rename(data / "bdops-aside-S" / "version-2")
    (data / "version-2").mkdir()
    (data / "version-2" / "log.9").write_text("written by a server that somebody started")
    assert placed(server) == "ok\n"
    assert (data / "bdops-aside-S" / "version-2.1" / "log.9").exists()
    assert (data / "bdops-aside-S" / "version-2" / "snapshot.1").exists()


def test_cleanup_leaves_only_the_old_data(server: Path) -> None:
    placed(server)
    assert sh(data_directories._CLEAN_UP, "S", server / "data", server / "log") == "ok\n"
    assert [p.name for p in (server / "data" / "version-2").iterdir()] == ["snapshot.5"]
    assert (server / "data" / "bdops-aside-S" / "version-2" / "snapshot.1").exists()


OLD = [
    replace(node(""), pzxid=3), node("/zookeeper"), node("/a", data=b"1", mzxid=5), node("/b", data=b"2", mzxid=6),
    node("/b/c", data=b"3", mzxid=7),
]  # fmt: skip


def held(nodes: list[Any]) -> tuple[int, list[str]]:
    ours, theirs = (SnapshotReader(io.BytesIO(written(n))) for n in (OLD, nodes))
    comparison = compare(ours, theirs, zxid=10)
    return comparison.newer, comparison.unexplained


def test_later_writes_are_distinguished_from_errors() -> None:
    assert held(OLD) == (0, [])
    root, system, a, b, c = OLD
    assert held([root, system, replace(a, data=b"x", mzxid=11), b, c]) == (1, [])
    assert held([root, system, replace(a, data=b"x"), b, c]) == (0, ["/a: data"])
    # Rewritten with the same data, as HDFS's failover controller does with its breadcrumb. Only the version changes.
    assert held([root, system, replace(a, mzxid=11, version=7), b, c]) == (1, [])
    config = node("/zookeeper/config", mzxid=11)
    assert held([root, system, config, a, b, c, node("/e", owner=5, mzxid=11)]) == (0, [])
    assert held([replace(root, pzxid=12), system, a]) == (2, [])
    assert held([root, system, a]) == (0, ["/b: removed", "/b/c: removed"])
    assert held([*OLD, node("/d", mzxid=13)]) == (1, [])
    assert held([*OLD, node("/d", mzxid=9)]) == (0, ["/d: added"])
    wanted = RebuildArgs(
        id="one", destination="/b", stamp="S", zxid="0x1", sha256="", folders={}, taken_down=(), lasting=1,
        lasting_digest="0x0",
    )  # fmt: skip
    ours, theirs = (SnapshotReader(io.BytesIO(written(OLD))) for _ in range(2))
    assert "lasting 5 instead of 1" in str(compare(ours, theirs, zxid=10).wrong(wanted))


def test_a_compressed_snapshot_gets_the_gz_suffix(tmp_path: Path) -> None:
    for content, name in ((b"ZKSN", "snapshot.1f"), (b"\x1f\x8bxx", "snapshot.1f.gz")):
        (tmp_path / "file").write_bytes(content)
        assert data_directories.file_name(tmp_path / "file", 0x1F) == name


@pytest.mark.parametrize(
    ("conditions", "missing"),
    [
        (("leader", "follower", "follower"), None),
        (("leader", "follower", "refused"), "node3 to serve"),
        (("follower", "follower", "follower"), "one leader"),
    ],
)
def test_servers_that_are_not_serving_are_named(conditions: Any, missing: str | None) -> None:
    assert rebuild.missing_for_quorum(state_of(*conditions)) == missing


@pytest.mark.parametrize(
    ("conditions", "unlisted"),
    [
        (("leader", "follower", "stranger"), ["server.3"]),
        (("refused", "follower", "stranger"), ["server.3"]),
        (("leader", "refused", "observer"), []),
        (("refused", "refused", "stranger"), []),
    ],
)
def test_an_unlisted_member_is_found_if_any_server_reports_it(conditions: Any, unlisted: list[str]) -> None:
    assert ensemble.unlisted_members(state_of(*conditions)) == unlisted


def test_a_single_directory_without_logs_is_not_trusted(server: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Logs in another directory would be replayed over the snapshot."""
    monkeypatch.setattr(data_directories, "run_script", lambda pool, instance, script, words: sh(script, *words))
    both = str(server / "data"), str(server / "log")

    def directories(*named: str) -> DataDirectories | None:
        instance: Any = SimpleNamespace(settings=SimpleNamespace(data_dirs=named))
        return data_directories._from_inventory(None, instance)  # type: ignore[arg-type]

    assert directories(*both) == directories(*reversed(both)) == DataDirectories(data=both[0], log=both[1])
    assert directories(both[0]) is None
    (server / "data" / "version-2" / "log.2").write_text("")
    assert directories(both[0]) == DataDirectories(data=both[0], log=both[0])
    assert directories() is None
