"""The HTTP client for one node, with deadlines and typed errors, and without sniffing or retries.

Elastic's client has no deadline for a whole exchange and no size limit, and its node pool hides which node responded.
Changes use its typed calls, which `typed` sends through this client.
"""

from __future__ import annotations

import base64
import copy
import json
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any
from urllib.parse import urlencode

import urllib3

from bdops.components.es.client.errors import (
    BY_KEY,
    JsonResponse,
    authorization_error,
    block_error,
    error_reason,
    non_json_error,
    not_elasticsearch,
    transport_error,
)
from bdops.components.es.settings import Settings
from bdops.core.model import Instance
from bdops.core.units import format_size
from bdops.errors import OperationFailed, StateUnknown
from bdops.transport.http import CHUNK_BYTES, basic
from bdops.transport.http_errors import body_excerpt
from bdops.transport.tls import tls_context
from bdops.transport.urllib3_adapter import exchange, pool_of

if TYPE_CHECKING:
    from bdops.components.es.client.typed import TypedClient

Params = Mapping[str, str | int]
MAX_RESPONSE_BYTES = 256 << 20
"""The largest response is the routing table, at about 250 bytes for each shard copy."""


class TooManyRequestsError(StateUnknown):
    """A node rejected a read with HTTP 429: a queue is full, or a circuit breaker has tripped."""


class Node:
    """A thread-safe client for one node. It resolves secrets once, and raises ConfigError if one is unavailable."""

    def __init__(self, instance: Instance) -> None:
        settings: Settings = instance.settings
        self.instance = instance.name
        self.name = node_name(instance)
        tls = settings.web_tls
        self._scheme = "https" if tls else "http"
        self.where = f"{self._scheme}://{instance.host.address}:{settings.port}"
        named = f"the user {settings.user}" if settings.user and settings.password else None
        self._identity = BY_KEY if settings.api_key is not None else named
        self._headers = {"accept": "application/json", **_authorization(settings)}
        context = tls_context(tls, where=instance.name) if tls else None
        self._pool = pool_of(instance.host.address, settings.port, context)
        self._min_timeout_s = 0.0

    def with_min_timeout(self, timeout_s: float) -> Node:
        """Return a client on the same connections that gives every request at least this much time."""
        node = copy.copy(self)
        node._min_timeout_s = timeout_s
        return node

    def get(self, path: str, params: Params | None = None, *, timeout_s: float) -> Any:
        """Return the JSON object at `path`. Raises Unreachable, NotAuthorised, or StateUnknown for other errors."""
        response = self.request("GET", path, params, timeout_s=timeout_s)
        if response.status >= 400:
            raise StateUnknown(f"GET /{path} failed: {error_reason(response)}", where=self.where)
        if not isinstance(response.body, dict):
            raise not_elasticsearch(self.where, f"a JSON {type(response.body).__name__}")
        return response.body

    def put(self, path: str, body: Any = None, params: Params | None = None, *, timeout_s: float) -> Any:
        """Send a PUT and return the response's body. Raises OperationFailed with Elasticsearch's reason."""
        return self.change("PUT", path, body, params, timeout_s=timeout_s)

    def post(self, path: str, body: Any = None, params: Params | None = None, *, timeout_s: float) -> Any:
        """Send a POST and return the response's body. A string `body` is sent as newline-delimited JSON."""
        return self.change("POST", path, body, params, timeout_s=timeout_s)

    def delete(self, path: str, params: Params | None = None, *, timeout_s: float) -> Any:
        """Send a DELETE. A 404 counts as success."""
        return self.change("DELETE", path, None, params, timeout_s=timeout_s)

    def calls(self, *, timeout_s: float) -> TypedClient:
        """Return Elastic's typed API for this node, as in `calls(timeout_s=10).indices.open(index="orders")`.

        Its calls return and raise like `change`.
        """
        from bdops.components.es.client.typed import TypedClient

        return TypedClient(self, timeout_s)

    def close(self) -> None:

        self._pool.close()

    def request(
        self, method: str, path: str, params: Params | None = None, body: Any = None, *, timeout_s: float
    ) -> JsonResponse:
        """Run one HTTP exchange within `timeout_s`. Most error statuses are returned, not raised.

        Raises Unreachable, NotAuthorised, OperationFailed for a block, StateUnknown for an oversized response, and
        TooManyRequestsError for a GET that is rejected with 429.
        """
        timeout_s = max(timeout_s, self._min_timeout_s)
        headers = self._headers.copy()
        data = None
        if body is not None:
            lines = isinstance(body, str)
            headers["content-type"] = "application/x-ndjson" if lines else "application/json"
            data = body.encode() if lines else json.dumps(body).encode()
        target = f"/{path}?{urlencode(params)}" if params else f"/{path}"
        try:
            response = exchange(self._pool, method, target, body=data, headers=headers, timeout_s=timeout_s, whole=True)
            raw = _read_body(response, self.where)
        except urllib3.exceptions.HTTPError as e:
            raise transport_error(e, self.where, timeout_s) from None
        decoded = self._decode(method, response.status, raw)
        if (method, decoded.status) == ("GET", 429):
            raise TooManyRequestsError(f"GET /{path} failed: {error_reason(decoded)}", where=self.where)
        return decoded

    def _decode(self, method: str, status: int, raw: bytearray) -> JsonResponse:
        try:
            # Some changes are acknowledged with an empty body.
            decoded = None if not raw and method != "GET" and status < 300 else json.loads(raw)
        except (ValueError, RecursionError):
            start = bytes(raw[:CHUNK_BYTES])
            if status in (401, 403):
                nothing = JsonResponse(status=status, body=None)
                raise authorization_error(nothing, self._identity, self.where, body_excerpt(start)) from None
            raise non_json_error(status, start, self.where) from None
        response = JsonResponse(status=status, body=decoded)
        if status in (401, 403):
            raise block_error(response, self.where) or authorization_error(response, self._identity, self.where)
        return response

    def change(self, method: str, path: str, body: Any, params: Params | None, *, timeout_s: float) -> Any:
        """Return the response's body.

        Raises OperationFailed with Elasticsearch's reason, except for a 404 of DELETE.
        """
        response = self.request(method, path, params, body, timeout_s=timeout_s)
        if response.status >= 400 and (method, response.status) != ("DELETE", 404):
            raise OperationFailed(f"{method} /{path} failed: {error_reason(response)}", where=self.where)
        return response.body


def _read_body(response: urllib3.HTTPResponse, where: str) -> bytearray:
    body = bytearray()
    while len(body) + (response.length_remaining or 0) <= MAX_RESPONSE_BYTES:
        if not (chunk := response.read(CHUNK_BYTES)):
            return body
        body += chunk
    response.close()
    raise StateUnknown(f"the response is larger than the limit of {format_size(MAX_RESPONSE_BYTES)}", where=where)


def node_name(instance: Instance) -> str:
    """Return the `node.name` from the inventory, or else the host's name."""
    return instance.settings.node_name or instance.host.name


def _authorization(settings: Settings) -> dict[str, str]:
    if settings.api_key is None and settings.password is None:
        return {}
    if settings.api_key is not None:
        from bdops.transport.secrets import reveal

        key = reveal(settings.api_key)
        # Older versions only return the key's two parts.
        encoded = base64.b64encode(key.encode()).decode() if ":" in key else key
        return {"authorization": f"ApiKey {encoded}"}
    assert settings.password is not None
    return {"authorization": basic(settings.user or "", settings.password)("")}
