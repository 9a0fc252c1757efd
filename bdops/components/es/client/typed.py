"""Elastic's typed client API for changes. It is imported on first use, because that is slow.

The stock client requests version 8 media types, which older servers reject. It also rejects OpenSearch and
Elasticsearch before 7.14 after the change was made, and it retries. So its calls go through `Node`, which sends one
request to one node and raises bdops errors.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from elasticsearch import Elasticsearch

if TYPE_CHECKING:
    from bdops.components.es.client.http import Node


class TypedClient(Elasticsearch):
    """A client whose calls return the response's JSON. Raises OperationFailed, Unreachable, NotAuthorised."""

    def __init__(self, node: Node, timeout_s: float) -> None:
        super().__init__("http://localhost:9200")  # The address is required, but never contacted.
        self._node, self._timeout_s = node, timeout_s

    def perform_request(
        self,
        method: str,
        path: str,
        *,
        params: Mapping[str, Any] | None = None,
        headers: Mapping[str, str] | None = None,
        body: Any = None,
        endpoint_id: str | None = None,
        path_parts: Mapping[str, Any] | None = None,
    ) -> Any:
        texts = {name: _text(value) for name, value in (params or {}).items()}
        return self._node.change(method, path.removeprefix("/"), body, texts, timeout_s=self._timeout_s)


def _text(value: Any) -> str:
    """Format a query parameter."""
    if isinstance(value, bool):
        return str(value).lower()
    return ",".join(map(str, value)) if isinstance(value, (list, tuple)) else str(value)
