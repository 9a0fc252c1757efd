"""Fetches the full text of running queries. A state has only the start of each."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from bdops.collect.parallel import read_all
from bdops.components.hive.advisor.advise import Analysis
from bdops.components.hive.advisor.sql import Statement
from bdops.components.hive.advisor.tables.note import Note
from bdops.components.hive.client.sessions import LOOK_S
from bdops.components.hive.collect.web import PAGES, read_web
from bdops.components.hive.settings import SERVER, with_role
from bdops.core.model import Deployment, Instance
from bdops.core.units import format_duration

SLOW_COMPILE_S = 10


def running_statements(
    deployment: Deployment, database: str, timeout_s: float
) -> tuple[list[Statement], dict[str, str]]:
    """Return each distinct statement, named by a query ID, and the error of each server that did not respond."""
    names: dict[str, str] = {}
    unread = {}
    for instance in with_role(deployment, SERVER):
        reported = _texts(instance, timeout_s)
        names |= reported.get("queries", {})
        if "web_error" in reported:
            unread[instance.name] = reported["web_error"]
    return [Statement(name=name, text=text, database=database) for text, name in names.items()], unread


def slow_compiles(deployment: Deployment) -> dict[str, str]:
    """Map the `plain` text of each statement that has been compiling for long to the reason for skipping it."""
    readers = {instance.name: partial(_slow_compiles, instance) for instance in with_role(deployment, SERVER)}
    reported = read_all(readers, timeout_s=3 * LOOK_S)
    return {text: why for each in reported.values.values() for text, why in each.items()}


def _slow_compiles(instance: Instance) -> dict[str, str]:
    queries = read_web(instance, LOOK_S, ("queries",)).get("queries", ())
    compiling = {q.id: q.elapsed_s or 0 for q in queries if q.runs and q.stage == "compiling"}
    if not (slow := {id: took_s for id, took_s in compiling.items() if took_s >= SLOW_COMPILE_S}):
        return {}
    return {
        plain(text): (
            f"{instance.name} received it {format_duration(slow[id])} ago as {id}, and still compiles it. Its "
            "EXPLAIN could block another server too. Run `jstack PID` on that server to see what it does"
        )
        for text, id in _texts(instance, LOOK_S).get("queries", {}).items()
        if id in slow
    }


def plain(text: str) -> str:
    """Normalize a statement's whitespace."""
    return " ".join(text.split()).rstrip("; ")


def _texts(instance: Instance, timeout_s: float) -> dict[str, Any]:
    return read_web(instance, timeout_s, ("queries",), {"queries": (PAGES["queries"][0], texts_in)})


def with_guess(advice: Analysis) -> Analysis:
    """Add a note if bdops had to guess the database of a table."""
    database, text = advice.statement.database, advice.statement.text.lower().replace("`", "")
    if any(name.startswith(f"{database}.") and name not in text for name in advice.scanned_bytes):
        note = Note("database_guessed", database=database)
        return replace(advice, notes=(note, *advice.notes))
    return advice


def texts_in(page: Sequence[Mapping[str, Any]]) -> dict[str, str]:
    """Map the text of each running query in `/api/v1/queries/active` to its ID."""
    shown = (entry.get("queryDisplay") or {} for entry in page if entry["state"] in ("PENDING", "RUNNING"))
    return {
        entry["queryString"].strip(): entry.get("queryId", "a query") for entry in shown if entry.get("queryString")
    }
