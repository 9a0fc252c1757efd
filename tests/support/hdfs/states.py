"""Build HDFS states by changing a healthy one."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

from bdops.collect.state_file import load_state
from bdops.components.hdfs.state import HdfsState

DATA = Path(__file__).parent / "data"


CASES = json.loads((DATA / "cases.json").read_text())


def changed(data: Any, changes: dict[str, Any]) -> Any:
    """Set values at dotted paths. The value "remove" deletes a list entry."""
    for path, value in changes.items():
        *parents, last = path.split(".")
        place = data
        for part in parents:
            place = place[int(part)] if isinstance(place, list) else place[part]
        if value == "remove":
            del place[int(last)]
        elif isinstance(place, list):
            place[int(last)] = value
        else:
            place[last] = value
    return data


def state_of(changes: dict[str, Any], folder: Path) -> HdfsState:
    file = folder / "state.json"
    file.write_text(json.dumps(changed(json.loads((DATA / "healthy.json").read_text()), changes)))
    state = load_state(file, {"hdfs": HdfsState})
    assert isinstance(state, HdfsState)
    return state
