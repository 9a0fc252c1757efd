"""A name in a suggested command reaches the program as one argument, and runs nothing."""

from __future__ import annotations

import subprocess
from dataclasses import replace
from pathlib import Path
from typing import Any

from bdops.components.zk.operations.job_marker import Znodes
from tests.support.answers import check_of
from tests.support.zk.builders import snapshot_record, state_of, state_with_snapshots

NAME = "a$(touch X); <b>"
STUBS = 'bdops() { printf "%s\\n" "$@"; }; zkCli.sh() { bdops "$@"; }; '


def arguments(command: str, directory: Path) -> list[str]:
    done = subprocess.run(["bash", "-c", STUBS + command], cwd=directory, capture_output=True, text=True, check=True)
    assert not list(directory.iterdir())
    return done.stdout.splitlines()


def test_a_znode_path(tmp_path: Path) -> None:
    no_client: Any = None
    assert arguments(Znodes(no_client, f"/{NAME}").removal(1), tmp_path) == ["delete", f"/{NAME}/bdops-lease-1"]


def test_a_snapshot_name(tmp_path: Path) -> None:
    hint = check_of(
        state_with_snapshots("0x100000000", 5, snapshot_record(NAME, "0x300000500", 2619)), "ZK_DATA_LOST"
    ).advice[0]
    assert arguments(hint.command_line, tmp_path) == ["zk", "snapshot", "restore", NAME, "--empty-ensemble"]


def test_a_server_name(tmp_path: Path) -> None:
    state = state_of("leader", "follower", "follower")
    outsider = replace((state.expected or ())[0], name=f"prod/zk/{NAME}", host=NAME, address="10.0.0.9", myid=9)
    state = replace(state, expected=(*(state.expected or ()), outsider))
    hint = check_of(state, "ZK_CONFIG").advice[0]
    assert arguments(hint.command_line, tmp_path) == ["zk", "members", "add", NAME]
