from __future__ import annotations

from pathlib import Path

import pytest

from bdops.lab import store


def test_the_only_lab_there_is_needs_no_name(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("BDOPS_STATE_DIR", str(tmp_path))
    assert store.default_name() == "lab"
    store.write(store.LabRecord(name="x", network=1, components=("zk",), up=False))
    assert store.default_name() == "x"
    store.write(store.LabRecord(name="y", network=2, components=("zk",), up=False))
    assert store.default_name() == "lab"
