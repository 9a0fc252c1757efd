"""How `why` puts together what Hive's checks find."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from tests.support.cli import Ran, bdops


def why(home: Path, *queries: dict[str, Any], options: tuple[str, ...] = ()) -> Ran:
    server = {"name": "prod/hive/node1/hiveserver2", "role": "hiveserver2", "queries": queries}
    state = {"cluster": "prod", "component": "hive", "version": 1, "taken_at": "2026-03-01T12:00:00Z"}
    (file := home / "now.json").write_text(json.dumps(state | {"servers": [server]}))
    return bdops("why", "--state", str(file), *options, home=home)


def test_what_is_worth_a_look_is_not_pushed_off_the_screen(tmp_path: Path) -> None:
    said = why(tmp_path, {"id": "q1", "state": "RUNNING", "elapsed_s": 900}).stdout
    assert said.index("not looked at in Hive") < said.index("q1 has run for")


@pytest.mark.parametrize(("elapsed_s", "options", "is_listed"), [(900, (), False), (900, ("-v",), True), (1, (), True)])
def test_the_long_list_yields_to_a_lead(
    elapsed_s: int, options: tuple[str, ...], is_listed: bool, tmp_path: Path
) -> None:
    said = why(tmp_path, {"id": "q1", "state": "RUNNING", "elapsed_s": elapsed_s}, options=options).stdout
    assert ("Does /tmp fill?" in said, "-v lists them" in said) == (is_listed, not is_listed), said
