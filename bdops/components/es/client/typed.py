"""The typed calls of Elastic's own client, for changes. Loaded with the first one: that takes a while.

The client by itself is not for all clusters. It asks for media types of version 8, which older versions refuse. It
refuses OpenSearch and Elasticsearch before 7.14 by their answer, when the change was made. And it tries again.
So its calls go through `Node`: one request to one node of any version, and bdops's own errors.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from elasticsearch import Elasticsearch

if TYPE_CHECKING:
    from bdops.components.es.client.http import Node


class Calls(Elasticsearch):
    """Each call returns the answer's JSON. Raises OperationFailed, Unreachable, NotAuthorised."""

    def __init__(self, node: Node, timeout_s: float) -> None:
        super().__init__("http://localhost:9200")  # it wants an address, and never asks there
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
    """A parameter as it is in a query."""
    if isinstance(value, bool):
        return str(value).lower()
    return ",".join(map(str, value)) if isinstance(value, (list, tuple)) else str(value)
