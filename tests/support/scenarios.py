"""Loads the scenario files of tests/scenarios. tests/README.md describes their format."""

import json
from functools import cache
from pathlib import Path

import yaml
from pydantic import TypeAdapter

from bdops.registry import component

SCENARIOS = Path(__file__).parents[1] / "scenarios"
REMOVE = "$remove"


def read_scenario(path):
    return yaml.load(path.read_bytes(), yaml.CSafeLoader)


def apply_changes(value, changes):
    """Merge `changes` into a JSON value. A mapping changes keys, or list items by index; anything else replaces."""
    if not isinstance(changes, dict) or not changes or not isinstance(value, dict | list):
        return changes
    items = dict(enumerate(value)) if isinstance(value, list) else dict(value)
    for key, change in changes.items():
        if change == REMOVE:
            del items[key]
        else:
            items[key] = apply_changes(items.get(key), change)
    return list(items.values()) if isinstance(value, list) else items


@cache
def state_adapter(system):
    return TypeAdapter(component(system).state)


@cache
def healthy_state(system, name):
    return json.loads((SCENARIOS / system / f"{name}.json").read_text())


def build_state(system, scenario):
    data = healthy_state(system, scenario["state"])
    if "changes" in scenario:
        data = apply_changes(data, scenario["changes"])
    return state_adapter(system).validate_json(json.dumps(data))


def scenario_state(name):
    """Return the state of a scenario, named as in `kafka/KAFKA_AT_MIN_ISR/one_broker_down`."""
    return build_state(name.partition("/")[0], read_scenario(SCENARIOS / f"{name}.yaml"))
