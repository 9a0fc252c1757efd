"""Sample states of every system, optionally with hostile object names."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import Any

from bdops.collect.state_file import parse_state, state_schema
from bdops.errors import ConfigError
from bdops.registry import component
from tests.support.canaries import ODD_NAME
from tests.support.scenarios import SCENARIOS, build_state, read_scenario, state_adapter

TESTS = Path(__file__).parents[1]


SCENARIOS_PER_CHECK = 3
NAME_KEYS = {
    "name", "id", "group", "topic", "index", "path", "table", "database", "db", "user", "queue", "label", "job",
    "repository", "snapshot", "catalog", "partition", "client_id", "transactional_id", "policy", "rack", "node",
}  # fmt: skip


@cache
def samples(name: str) -> dict[Path, Any]:
    """Return the saved states among the test data, and the first scenarios of each check."""
    files = (file for folder in ("unit", "support") for file in sorted((TESTS / folder).rglob("*.json")))
    marker = f'"component":"{name}"'
    saved = {file: json.loads(text) for file in files if marker in (text := file.read_text()).replace(" ", "")}
    checks = sorted((SCENARIOS / name).glob("*/"))
    scenarios = (file for check in checks for file in sorted(check.glob("*.yaml"))[:SCENARIOS_PER_CHECK])
    adapter = state_adapter(name)
    return saved | {file: json.loads(adapter.dump_json(build_state(name, read_scenario(file)))) for file in scenarios}


def names_in(data: Any, key: str = "") -> Iterator[str]:
    if isinstance(data, dict):
        for inner_key, inner in data.items():
            yield from names_in(inner, inner_key)
    elif isinstance(data, list):
        for inner in data:
            yield from names_in(inner, key.removesuffix("s"))
    elif isinstance(data, str) and key in NAME_KEYS and not data.isdecimal():
        yield data


@cache
def fixed_words(name: str) -> frozenset[str]:
    """Return the keys and the enumerated values of a system's state. An object may be named like one of them."""
    return frozenset(re.findall(r'"(\w+)"', json.dumps(state_schema(component(name).state))))


def with_odd_names(sample: Any) -> Any:
    """Rename every object, wherever its name appears."""
    text = json.dumps(sample)
    for name in set(names_in(sample)) - {*fixed_words(sample["component"]), sample.get("cluster")}:
        text = text.replace(json.dumps(name), json.dumps(name + ODD_NAME))
    return json.loads(text)


def states(name: str, *, odd: bool) -> Iterator[tuple[Any, Any]]:
    """Yield the data and the state of each sample. Some files are no states, or allow only fixed names."""
    for file, sample in samples(name).items():
        if "taken_at" in sample:
            data = with_odd_names(sample) if odd else sample
            with suppress(ConfigError):
                yield data, parse_state(data, file, {name: component(name).state})
