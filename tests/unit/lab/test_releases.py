"""Which versions a lab runs: those of its first `up`, unless `lab install` changes a host's."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from bdops.errors import ConfigError, UsageError
from bdops.lab import operations, store
from bdops.lab.install import install
from bdops.lab.lab import Lab


@pytest.fixture(autouse=True)
def state_dir(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("BDOPS_STATE_DIR", str(tmp_path))


def test_a_lab_from_before_there_were_versions_keeps_the_one_that_it_has(monkeypatch: pytest.MonkeyPatch) -> None:
    """Its servers' data would be read by others."""

    def starts(*_: object, **__: object) -> None:
        raise AssertionError("it would be started")

    monkeypatch.setattr(operations.preflight, "check", starts)
    store.write(store.LabRecord(name="x", network=1, components=("zk",), up=False))
    with pytest.raises(UsageError, match=r"the lab has zk 3\.9, and keeps it"):
        operations.up("x", ["zk=3.5"], say=lambda line: None)


def test_a_lab_whose_version_is_no_longer_known_can_be_removed() -> None:
    store.write(store.LabRecord(name="x", network=1, components=("zk",), up=False, releases={"zk": "3.1"}))
    operations.down("x", destroy=True, say=lambda line: None)
    assert store.names() == []


def test_an_installed_release_is_the_hosts_own_and_older_versions_of_bdops_do_not_open_the_lab() -> None:
    store.write(store.LabRecord(name="x", network=1, components=("zk",), up=False, releases={"zk": "3.8"}))
    store.record_installation("x", "zk", "node1", "3.9")
    store.record_installation("x", "zk", "node2", "3.5")
    lab = Lab.open("x")
    assert [lab.release("zk", host).name for host in ("node1", "node2", "node3", None)] == ["3.9", "3.5", "3.8", "3.8"]
    assert json.loads((lab.folder / "lab.json").read_text())["format"] == 2


@pytest.mark.parametrize(
    ("host", "argument"),
    [("node9", "zk=3.9"), ("node4", "zk=3.9"), ("node1", "zk"), ("node1", "zk=9"), ("node1", "kafka=4.3")],
)
def test_a_wrong_installation_changes_nothing(host: str, argument: str) -> None:
    record = store.LabRecord(name="x", network=1, components=("zk",), up=False)
    store.write(record)
    with pytest.raises((UsageError, ConfigError)):
        install("x", host, argument, say=lambda line: None)
    assert store.read("x") == record


def test_a_process_on_a_labs_host_finds_that_lab(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("x", "y"):
        store.write(store.LabRecord(name=name, network=1, components=(), up=False))
    monkeypatch.setenv("BDOPS_LAB", str(store.lab_folder("y")))
    assert store.default_name() == "y"
