"""A kept reading of an inventory is the same as a new one, and is never used when that would differ."""

from __future__ import annotations

import os
import pickle
import sys
from collections.abc import Callable
from pathlib import Path
from types import ModuleType

import pytest

from bdops.cli.inventory_cache import FOLDER, KEPT, cached_inventory
from bdops.errors import ConfigError
from bdops.inventory.load import load_inventory
from bdops.registry import OnDemand, settings

EXAMPLES = sorted((Path(__file__).parents[3] / "inventory").glob("*.yaml"))
TEXT = "clusters: {prod: {hosts: {node1: {}}, components: {zk: {hosts: node1, client_port: 2181}}}}\n"
# The last one makes 2182 of the port.
DAMAGES = (lambda old: b"", lambda old: old[:-9], lambda old: old.replace(b"M\x85\x08", b"M\x86\x08"))


@pytest.fixture(autouse=True)
def kept(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setenv("BDOPS_STATE_DIR", str(tmp_path / "state"))
    return tmp_path / "state" / FOLDER


@pytest.fixture
def file(tmp_path: Path) -> Path:
    (tmp_path / "inventory").mkdir()
    (tmp_path / "inventory/a.yaml").write_text(TEXT)
    return tmp_path / "inventory/a.yaml"


def port(path: Path) -> int:
    return int(cached_inventory(path).clusters[0].deployments[0].instances[0].settings.client_port)


def inodes(kept: Path) -> list[int]:
    """A file that is written anew has another one."""
    return [one.stat().st_ino for one in kept.iterdir()]


@pytest.mark.parametrize("example", EXAMPLES, ids=lambda path: path.name)
def test_what_is_kept_equals_what_is_read(example: Path, kept: Path) -> None:
    cached_inventory(example)
    first = inodes(kept)
    again, read = cached_inventory(example), load_inventory(example, OnDemand(settings))
    assert again == read
    assert inodes(kept) == first
    assert first or "config:" in example.read_text()
    name = read.clusters[0].deployments[0].instances[0].name
    keys = read.origins.keys(name)
    assert [again.origins.explain(name, key) for key in keys] == [read.origins.explain(name, key) for key in keys]


def test_a_change_counts_that_keeps_size_and_time(file: Path) -> None:
    before = file.stat()
    assert port(file) == 2181
    file.write_text(TEXT.replace("2181", "2182"))
    os.utime(file, ns=(before.st_atime_ns, before.st_mtime_ns))
    assert port(file) == 2182


def test_files_that_come_and_go_in_a_folder_count(file: Path) -> None:
    assert len(cached_inventory(file.parent).clusters) == 1
    file.with_name("b.yaml").write_text(TEXT.replace("prod", "test").replace("node1", "node2"))
    assert len(cached_inventory(file.parent).clusters) == 2
    file.unlink()
    assert [cluster.name for cluster in cached_inventory(file.parent).clusters] == ["test"]


def test_an_inventory_that_was_good_is_refused_once_it_is_bad(file: Path) -> None:
    port(file)
    file.write_text(TEXT.replace("client_port", "clientport"))
    with pytest.raises(ConfigError, match="unknown field"):
        port(file)


def test_a_change_of_the_ssh_config_counts(file: Path, tmp_path: Path) -> None:
    config = tmp_path / "ssh_config"
    file.write_text(TEXT.replace("{hosts: {", f"{{ssh: {{config: {config}}}, hosts: {{"))
    for number in (2201, 2202):
        config.write_text(f"Host node1\n  Port {number}\n")
        assert cached_inventory(file).clusters[0].hosts[0].ssh.port == number


def test_what_other_code_has_read_is_read_anew(file: Path, kept: Path) -> None:
    port(file)
    (one,) = kept.iterdir()
    with one.open("rb") as whole:
        (digest, code, total), rest = pickle.load(whole), whole.read()
    loader = next(path for path in code if path.endswith("inventory/load.py"))
    one.write_bytes(pickle.dumps((digest, {**code, loader: (0, 0)}, total)) + rest)
    first = inodes(kept)
    assert port(file) == 2181
    assert inodes(kept) != first


@pytest.mark.parametrize("damage", DAMAGES)
def test_a_damaged_file_changes_nothing(file: Path, kept: Path, damage: Callable[[bytes], bytes]) -> None:
    port(file)
    (one,) = kept.iterdir()
    assert damage(one.read_bytes()) != one.read_bytes()
    one.write_bytes(damage(one.read_bytes()))
    assert port(file) == 2181


def test_a_pipe_is_read_once() -> None:
    out, into = os.pipe()
    os.write(into, TEXT.encode())
    os.close(into)
    try:
        assert port(Path(f"/dev/fd/{out}")) == 2181
    finally:
        os.close(out)


def test_it_works_without_a_state_folder(file: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("BDOPS_STATE_DIR", str(file))
    assert port(file) == 2181


def test_few_are_kept(tmp_path: Path, kept: Path) -> None:
    for n in range(KEPT + 2):
        (tmp_path / f"{n}.yaml").write_text(TEXT)
        port(tmp_path / f"{n}.yaml")
    assert len(inodes(kept)) == KEPT


def test_nothing_is_kept_while_bdops_is_upgraded(file: Path, kept: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The old code has read it, and would put the new files' times on it."""
    module = ModuleType("bdops.replaced")
    module.__file__ = str(file.with_name("replaced.py"))
    Path(module.__file__).touch()
    monkeypatch.setitem(sys.modules, module.__name__, module)
    assert port(file) == 2181
    assert inodes(kept) == []


def test_no_folder_is_made_in_the_home_of_another_user(file: Path, kept: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """As by `sudo -E bdops check`: the state folder would be root's, and its owner could begin no job."""
    other = os.getuid() + 1
    monkeypatch.setattr(os, "getuid", lambda: other)
    assert port(file) == 2181
    assert not kept.parent.exists()


def test_it_works_without_a_home(file: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("BDOPS_STATE_DIR", "~nobody-has-this-name/state")
    assert port(file) == 2181


def test_an_inventory_with_a_password_in_a_jobs_arguments_is_not_kept(file: Path, kept: Path) -> None:
    flink = "flink: {roles: {jobmanager: {hosts: node1}}, jobs: {etl: {args: [OPTION, hunter2]}}}"
    for option, copies in (("--topic", 1), ("--password", 0)):
        file.write_text(TEXT.replace("zk:", f"{flink.replace('OPTION', option)}, zk:"))
        cached_inventory(file)
        assert len(inodes(kept)) == copies
