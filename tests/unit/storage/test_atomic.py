"""Atomic writes under errors, under a kill, and when something else has the target's name."""

from __future__ import annotations

import os
import signal
import stat
from collections.abc import Callable
from contextlib import AbstractContextManager
from pathlib import Path
from typing import BinaryIO

import pytest

from bdops.storage.atomic import atomic_create, atomic_replace, partial_file_target

Write = Callable[[Path], AbstractContextManager[BinaryIO]]


def names(folder: Path) -> list[str]:
    return sorted(p.name for p in folder.iterdir())


@pytest.mark.parametrize("write", [atomic_replace, atomic_create])
def test_a_file_appears_complete_and_private(write: Write, tmp_path: Path) -> None:
    place = tmp_path / "one"
    with write(place) as file:
        file.write(b"half, ")
        assert not place.exists()
        file.write(b"whole")
    assert place.read_bytes() == b"half, whole"
    assert stat.S_IMODE(place.stat().st_mode) == 0o600
    assert names(tmp_path) == ["one"]


@pytest.mark.parametrize("mode", [0o640, 0o755])
def test_the_mode_ignores_the_umask(mode: int, tmp_path: Path) -> None:
    with atomic_replace(tmp_path / "one", mode) as file:
        file.write(b"new")
    assert stat.S_IMODE((tmp_path / "one").stat().st_mode) == mode


@pytest.mark.parametrize("error", [OSError(28, "No space left on device"), KeyboardInterrupt()])
def test_an_error_leaves_what_was_there(error: BaseException, tmp_path: Path) -> None:
    (tmp_path / "one").write_bytes(b"old")

    def write() -> None:
        with atomic_replace(tmp_path / "one") as file:
            file.write(b"half")
            raise error

    with pytest.raises(type(error)):
        write()
    assert names(tmp_path) == ["one"]
    assert (tmp_path / "one").read_bytes() == b"old"


def test_a_killed_writer_leaves_the_old_file_and_a_recognizable_partial(tmp_path: Path) -> None:
    place = tmp_path / "one.json"
    place.write_bytes(b"old")
    if (pid := os.fork()) == 0:
        with atomic_replace(place) as file:
            file.write(b"half")
            file.flush()
            os.kill(os.getpid(), signal.SIGKILL)
    assert os.waitpid(pid, 0)[1] == signal.SIGKILL
    assert place.read_bytes() == b"old"
    (left,) = set(names(tmp_path)) - {"one.json"}
    assert partial_file_target(left) == "one.json"
    with atomic_replace(place) as file:
        file.write(b"new")
    assert place.read_bytes() == b"new"


def test_a_link_is_replaced_and_what_it_leads_to_stays(tmp_path: Path) -> None:
    (tmp_path / "other").write_bytes(b"other")
    (tmp_path / "one").symlink_to(tmp_path / "other")
    with atomic_replace(tmp_path / "one") as file:
        file.write(b"new")
    assert (tmp_path / "other").read_bytes() == b"other"
    assert not (tmp_path / "one").is_symlink()


@pytest.mark.parametrize("make", [os.mkfifo, os.mkdir], ids=["pipe", "folder"])
def test_a_special_file_is_not_replaced(make: Callable[[Path], None], tmp_path: Path) -> None:
    make(tmp_path / "one")
    before = (tmp_path / "one").stat().st_mode
    with pytest.raises(OSError, match=r"not a regular file|directory"), atomic_replace(tmp_path / "one") as file:
        file.write(b"new")
    assert (tmp_path / "one").stat().st_mode == before
    assert names(tmp_path) == ["one"]


@pytest.mark.parametrize("write", [atomic_replace, atomic_create])
def test_a_link_to_standard_output_is_not_replaced(write: Write, tmp_path: Path) -> None:
    (tmp_path / "stdout").symlink_to("/proc/self/fd/0")
    (tmp_path / "fd").symlink_to("/proc/self/fd")
    for path in (tmp_path / "stdout", tmp_path / "fd" / "0"):
        with pytest.raises(OSError, match="not a regular file"), write(path) as file:
            file.write(b"new")
    assert (tmp_path / "stdout").is_symlink()
    assert names(tmp_path) == ["fd", "stdout"]


def test_create_never_replaces_a_file_that_appeared_meanwhile(tmp_path: Path) -> None:
    place = tmp_path / "one"

    def write() -> None:
        with atomic_create(place) as file:
            file.write(b"ours")
            place.write_bytes(b"theirs")

    with pytest.raises(FileExistsError):
        write()
    assert place.read_bytes() == b"theirs"
    assert names(tmp_path) == ["one"]


@pytest.mark.parametrize("name", ["x" * 255, "ü" * 127])
def test_the_longest_file_name_works(name: str, tmp_path: Path) -> None:
    with atomic_replace(tmp_path / name) as file:
        file.write(b"new")
        assert partial_file_target(*(set(names(tmp_path))))
    assert names(tmp_path) == [name]


@pytest.mark.parametrize(
    ("name", "of"),
    [
        (".one.metadata.gz.0123456789ab.partial", "one.metadata.gz"),
        (".one.partial", None),
        ("one.0123456789ab.partial", None),
        (".0123456789ab.partial", None),
        ("one.metadata", None),
    ],
)
def test_a_partial_file_is_recognized_by_its_name(name: str, of: str | None) -> None:
    assert partial_file_target(name) == of
