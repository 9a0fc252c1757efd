"""Reads and changes a lab's Elasticsearch settings without bdops' own commands."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from bdops.components.es.lab import servers as es
from bdops.components.es.lab.api import any_node
from bdops.lab.lab import Lab

CALL_S = 30.0


def cluster_settings(lab: Lab) -> dict[str, Any]:
    """Return the levels that have values."""
    response = any_node(lab).get("_cluster/settings", {"flat_settings": "true"}, timeout_s=CALL_S)
    return {level: response[level] for level in ("persistent", "transient") if response[level]}


def put_settings(lab: Lab, **levels: dict[str, Any]) -> None:
    any_node(lab).put("_cluster/settings", levels, timeout_s=CALL_S)


@contextmanager
def appended(lab: Lab, host: str, text: str) -> Iterator[None]:
    """Add lines to a node's file during the context."""
    file = es.config_file(lab, host)
    before = file.read_text()
    file.write_text(before + text)
    try:
        yield
    finally:
        file.write_text(before)
