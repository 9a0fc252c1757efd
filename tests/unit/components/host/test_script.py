"""The host collection script, run by this machine's sh and parsed."""

from __future__ import annotations

import os
import shutil
import signal
import subprocess
import time
from collections.abc import Sequence
from pathlib import Path

import pytest

from bdops.components.host.collect.script import HostAnswer, host_script, parse_answer
from bdops.core.model import Service
from bdops.transport.services.managers import status_queries
from bdops.transport.ssh.pool import MAX_OUTPUT_BYTES


def run(data_dirs: Sequence[str], services: dict[str, Service] | None = None) -> HostAnswer:
    questions = status_queries(services or {})
    script = host_script(data_dirs, questions)
    done = subprocess.run(["sh"], input=script, capture_output=True, text=True, timeout=30, check=False)
    assert done.stderr == ""
    return parse_answer(done.stdout, data_dirs, questions)


def command(*argv: str) -> Service:
    return Service(manager="commands", status=argv)


def test_the_clock_is_this_machines() -> None:
    answer = run([])
    assert answer.clock_s is not None
    assert abs(answer.clock_s - time.time()) < 5


def test_memory_load_and_java_processes_are_reported(tmp_path: Path) -> None:
    (java := tmp_path / "java").symlink_to("/bin/sh")
    argv = [str(java), "-c", "read line", "-Xmx77m", "org.example.OddServer"]
    with subprocess.Popen(argv, stdin=subprocess.PIPE):
        answer = run([])
    assert [heap.most_bytes for heap in answer.heaps if heap.name == "OddServer"] == [77 << 20]
    assert answer.memory_bytes == os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE")
    assert (answer.java_bytes or 0) > 0
    assert answer.load is not None


def test_a_directory_is_reported_with_its_filesystem(tmp_path: Path) -> None:
    (d,) = run([str(tmp_path)]).data_dirs
    stat = subprocess.run(["stat", "-f", "-c", "%b %S", str(tmp_path)], capture_output=True, text=True, check=True)
    blocks, block_bytes = map(int, stat.stdout.split())
    assert d.exists
    assert d.mount is not None
    assert tmp_path.is_relative_to(d.mount)
    assert d.size_bytes is not None
    assert abs(d.size_bytes - blocks * block_bytes) <= 1024
    assert d.used_bytes is not None
    assert 0 < d.used_bytes < d.size_bytes


def test_a_missing_directory_is_reported() -> None:
    (d,) = run(["/no/such/dir"]).data_dirs
    assert (d.path, d.exists, d.size_bytes) == ("/no/such/dir", False, None)


@pytest.mark.parametrize("name", ["with space", "quote'd", "$(touch oops)", "-rf", "new\nline", "ünï", "@exit 1"])
def test_names_are_never_parsed_by_the_shell(tmp_path: Path, name: str) -> None:
    path = tmp_path / name
    path.mkdir()
    (d,) = run([str(path)]).data_dirs
    assert d.exists
    assert d.size_bytes is not None
    assert [p.name for p in tmp_path.iterdir()] == [name]


def test_services_are_reported_by_exit_status_and_output() -> None:
    answer = run(
        [],
        {
            "up": command("true"),
            "down": command("sh", "-c", "echo not running >&2; exit 3"),
            "nowhere": command("/no/such/command"),
        },
    )
    reported = {s.instance: (s.state, s.detail) for s in answer.services}
    assert reported["up"] == ("running", "the status command exits 0")
    assert reported["down"] == ("stopped", "the status command exits 3: not running")
    assert reported["nowhere"][0] == "unknown"
    assert "not found" in reported["nowhere"][1]


def test_a_command_that_reads_its_input_gets_none() -> None:
    (service,) = run([], {"i": command("cat")}).services
    assert (service.state, service.detail) == ("running", "the status command exits 0")


def test_what_the_output_lacks_is_unknown() -> None:
    questions = status_queries({"i": command("true")})
    whole = "@clock\n1700000000.25\n@dir 0\n@bytes\nhead\n/dev/x 100 50 40 56% /data\n@service 0\n@exit 0\n"
    answer = parse_answer(whole, ["/data/a", "/data/b"], questions)
    assert answer.clock_s == 1700000000.25
    assert [d.path for d in answer.data_dirs] == ["/data/a"]
    assert answer.data_dirs[0].available_bytes == 40 * 1024
    cut = parse_answer(whole[: whole.index("@exit")], ["/data/a"], questions)
    assert [s.state for s in cut.services] == ["unknown"]
    nothing = parse_answer("", ["/data/a"], questions)
    assert (nothing.clock_s, nothing.data_dirs) == (None, ())


def test_a_clock_of_whole_seconds_is_accurate_to_half_a_second() -> None:
    answer = parse_answer("@clock\n1700000000.N\n", [], [])
    assert (answer.clock_s, answer.clock_resolution_s) == (1700000000.5, 0.5)


@pytest.mark.parametrize(
    ("line", "numbers"),
    [
        ("/dev/sda1 1000 600 350 64% /data", (1000, 600, 350)),
        ("host:/a b 1000 600 350 64% /mnt/a b", (1000, 600, 350)),
        ("overlay 1000 600 -5 101% /", (1000, 600, 0)),
        ("proc - - - - /proc", (None, None, None)),
        ("df: cannot read", (None, None, None)),
    ],
)
def test_lines_of_df(line: str, numbers: tuple[int | None, ...]) -> None:
    output = f"@clock\n1\n@dir 0\n@bytes\nFilesystem 1024-blocks Used Available Capacity Mounted on\n{line}\n@inodes\n"
    (d,) = parse_answer(output, ["/x"], []).data_dirs
    seen = (d.size_bytes, d.used_bytes, d.available_bytes)
    assert seen == tuple(None if n is None else n * 1024 for n in numbers)


def test_a_filesystem_with_dynamic_inodes_has_no_inode_limit() -> None:
    output = "@clock\n1\n@dir 0\n@bytes\nh\nd 10 5 5 50% /x\n@inodes\nh\nd 0 0 0 - /x\n"
    (d,) = parse_answer(output, ["/x"], []).data_dirs
    assert (d.inodes, d.inodes_used, d.size_bytes) == (None, None, 10240)


def test_a_mount_that_never_answers_hides_nothing_else(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    df = tmp_path / "df"
    df.write_text(f'#!/bin/sh\ncase "$*" in *dead) exec sleep 20;; esac\nexec {shutil.which("df")} "$@"\n')
    df.chmod(0o755)
    (tmp_path / "dead").mkdir()
    monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)
    answer = run(["/", str(tmp_path / "dead")], {"x": command("true")})
    assert [(d.stuck, d.size_bytes is not None) for d in answer.data_dirs] == [(False, True), (True, False)]
    assert [s.state for s in answer.services] == ["running"]


def test_a_hung_service_manager_is_not_reported_as_a_dead_mount() -> None:
    """It must not use up the time needed for the disks."""
    questions = status_queries({"x": command("sleep", "20")})
    argv = ["sh", "-c", host_script(["/"], questions)]
    with subprocess.Popen(argv, stdout=subprocess.PIPE, text=True, start_new_session=True) as process:
        assert process.stdout
        output = "".join(iter(process.stdout.readline, "@service 0\n"))
        os.killpg(process.pid, signal.SIGKILL)
    answer = parse_answer(output, ["/"], questions)
    assert [(d.stuck, d.size_bytes is not None) for d in answer.data_dirs] == [(False, True)]
    assert [s.state for s in answer.services] == ["unknown"]


def test_a_non_gnu_df_gives_the_same_result(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (expected,) = run(["/"]).data_dirs
    df = tmp_path / "df"
    df.write_text(f'#!/bin/sh\ncase "$*" in *--output*) exit 1;; esac\nexec {shutil.which("df")} "$@"\n')
    df.chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)
    (d,) = run(["/"]).data_dirs
    assert d.size_bytes
    assert (d.mount, d.size_bytes, d.inodes) == (expected.mount, expected.size_bytes, expected.inodes)


@pytest.mark.parametrize(("modes", "read_only"), [(["ro"], True), (["ro", "rw"], False), (["rw", "ro"], True)])
def test_the_last_mount_on_a_point_decides_whether_it_is_read_only(modes: list[str], read_only: bool) -> None:
    mounts = "".join(f"/proc/mounts:/dev/x /a\\040b ext4 {mode}\n" for mode in modes)
    output = f"@clock\n1\n@dir 0\n@both\nInodes\n 90 30 10 5 5 50% /a b\n@facts\n{mounts}"
    (d,) = parse_answer(output, ["/a b"], []).data_dirs
    assert (d.read_only, d.inodes, d.inodes_used, d.size_bytes) == (read_only, 90, 30, 10240)


def test_thousands_of_mounts_push_nothing_out_of_the_output(tmp_path: Path) -> None:
    pods = "".join(f"tmpfs /var/lib/kubelet/pods/{n:0150} tmpfs rw,relatime 0 0\n" for n in range(8000))
    (tmp_path / "mounts").write_text(f"{pods}/dev/x / ext4 ro,relatime 0 0\nx /proc x ro 0 0\nx /proc x rw 0 0\n")
    paths, questions = ["/", "/proc"], status_queries({"x": command("true")})
    script = host_script(paths, questions).replace("/proc/mounts", str(tmp_path / "mounts"))
    output = subprocess.run(["sh"], input=script, capture_output=True, text=True, timeout=30, check=True).stdout
    answer = parse_answer(output[:MAX_OUTPUT_BYTES].replace(str(tmp_path / "mounts"), "/proc/mounts"), paths, questions)
    assert [s.state for s in answer.services] == ["running"]
    assert [d.read_only for d in answer.data_dirs] == [True, False]
