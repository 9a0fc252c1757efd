"""Parses inventory settings from the command line, such as `kafka.security.protocol=SSL`."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

import yaml

from bdops.errors import UsageError
from bdops.registry import COMPONENTS


def parse_cli_settings(words: Iterable[str]) -> dict[str, dict[str, Any]]:
    """Return nested settings by component. Values are YAML. Raises UsageError for anything but KEY=VALUE."""
    by_component: dict[str, dict[str, Any]] = {}
    for word in words:
        path, there, value = word.partition("=")
        component, *keys = path.split(".")
        if not there or component not in COMPONENTS or not all(keys) or not keys:
            raise UsageError(f"--setting {word}: expected COMPONENT.KEY=VALUE", hint="kafka.security.protocol=SSL")
        section = by_component.setdefault(component, {})
        for key in keys[:-1]:
            section = section.setdefault(key, {})
            if not isinstance(section, dict):
                raise UsageError(f"--setting {word}: {key} has a value already")
        try:
            section[keys[-1]] = yaml.safe_load(value)
        except (yaml.YAMLError, RecursionError, ValueError):
            section[keys[-1]] = value
    return by_component
