"""Suggested commands pass hostile names through a shell unchanged, and Hadoop does not expand them."""

from __future__ import annotations

import re
import subprocess
from datetime import UTC, datetime
from pathlib import Path

import pytest

from bdops.components.hdfs.snapshots import distcp
from bdops.components.hdfs.snapshots.calls import Snapshot
from bdops.components.hdfs.snapshots.hadoop_command import quota_hint

NAME = "a$(touch X); <b> `touch X`*"
PATTERN = NAME.replace("*", r"\*")
SOURCE = distcp.Side(
    uri=f"hdfs://here/{NAME}", snapshots=(Snapshot(name=NAME, id=1, taken_at=datetime.now(UTC)),), acls=True
)
TARGET = f"hdfs://dr/{NAME}"


def arguments(line: str, folder: Path) -> list[str]:
    """Run the line with stubs in place of the programs, and return what they receive."""
    stubs = "".join(f'{program}() {{ printf "%s\\0" "$@"; }}; ' for program in ("bdops", "hadoop", "hdfs", "yarn"))
    done = subprocess.run(["bash", "-c", stubs + line], cwd=folder, capture_output=True, text=True, check=True)
    assert not list(folder.iterdir())
    return done.stdout.split("\0")[:-1]


def first_command(text: str | None) -> str:
    return str(re.findall("`([^`]*)`", text or "")[0])


def test_the_steps_of_a_first_copy(tmp_path: Path) -> None:
    steps = distcp.plan(SOURCE, None, TARGET, older=None, newer=None, options=()).steps
    need, save, hold, copy, create = (arguments(step, tmp_path) for step in steps)
    assert need[2:4] == ["need", NAME]
    assert save[2:] == ["create", "--name", f"before-{NAME}", "--destination", f"/{NAME}"]
    assert hold[2:4] == ["hold", f"before-{NAME}"]
    assert copy == ["distcp", "-update", "-pugpxba", f"hdfs://here/{PATTERN}/.snapshot/{PATTERN}", TARGET]
    assert create[2:5] == ["create", "--name", NAME]


@pytest.mark.parametrize("empty", [True, False])
def test_a_target_with_content_is_saved_before_a_first_copy(empty: bool) -> None:
    target = distcp.Side(uri=TARGET, empty=empty)
    steps = distcp.plan(SOURCE, target, TARGET, older=None, newer=None, options=("-delete",)).steps
    assert any(step.startswith("bdops hdfs snapshot hold") for step in steps) != empty


def test_the_quota_hint(tmp_path: Path) -> None:
    hint = quota_hint(["DSQuotaExceededException"], f"/{NAME}")
    assert arguments(first_command(hint), tmp_path)[-1] == f"/{PATTERN}"
