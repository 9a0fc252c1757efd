"""Collection of new and slow snapshot repositories."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from bdops.components.es.collect.repositories import RepositoryReader
from bdops.components.es.state import Repository
from bdops.errors import StateUnknown, Unreachable

PROVED = "bdops-mark-"


def read(answer: Callable[[str, Any], Any]) -> Repository:
    """The one repository of a cluster that answers like this to questions about its snapshots."""

    def ask(path: str, params: Any, parser: Callable[[Any], Any]) -> Any:
        return parser({"s3": {"type": "s3", "settings": {}}} if path == "_snapshot" else answer(path, params))

    (repository,) = RepositoryReader(ask, tuple, lambda: 5.0).read()
    return repository


def test_a_new_repository_has_no_damaged_snapshot() -> None:
    """OpenSearch, and older Elasticsearch, say of a pattern that no snapshot is like that it is missing."""

    def answer(path: str, params: Any) -> Any:
        if "ignore_unavailable" not in params:
            raise StateUnknown(f"GET /{path} failed: [s3:{path.rpartition('/')[2]}] is missing (HTTP 404)")
        return {"snapshots": []}

    repository = read(answer)
    assert (repository.error, repository.damaged, repository.complete) == (None, None, True)


def test_snapshots_read_before_the_deadline_are_kept() -> None:
    page = [{"snapshot": "n2", "state": "SUCCESS", "start_time_in_millis": 1, "indices": ["orders"]}]
    is_late = False

    def answer(path: str, params: Any) -> Any:
        nonlocal is_late
        if is_late or "after" in params:
            is_late = True
            raise Unreachable("no answer within 5 s")
        return {"snapshots": []} if PROVED in path else {"snapshots": page, "next": "x"}

    repository = read(answer)
    assert (repository.error, [s.name for s in repository.snapshots]) == (None, ["n2"])
