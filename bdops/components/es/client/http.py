"""One Elasticsearch node over HTTP: deadlines, typed errors in plain words, no sniffing and no retries.

It uses `net.transport` and not Elastic's client, which has no deadline for a whole exchange, no size limit, and a node
pool that would hide which node answers. Changes use the client's typed calls, which `calls.py` sends through this.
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
    """One node's HTTP interface; safe to use from many threads. Secrets are resolved once, when it is made.

    Raises ConfigError when a secret or a file of TLS cannot be had.
    """

    def __init__(self, instance: Instance) -> None:
        settings: Settings = instance.settings
        self.instance = instance.name
        self.name = node_name(instance)
        tls = settings.web_tls
        self._scheme = "https" if tls else "http"
        self.where = f"{self._scheme}://{instance.host.address}:{settings.port}"
        named = f"the user {settings.user}" if settings.user and settings.password else None
        self._who = BY_KEY if settings.api_key is not None else named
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
        """The JSON object at `path`. Raises Unreachable, NotAuthorised, or StateUnknown for another error status."""
        answer = self.request("GET", path, params, timeout_s=timeout_s)
        if answer.status >= 400:
            raise StateUnknown(f"GET /{path} failed: {error_reason(answer)}", where=self.where)
        if not isinstance(answer.body, dict):
            raise not_elasticsearch(self.where, f"a JSON {type(answer.body).__name__}")
        return answer.body

    def put(self, path: str, body: Any = None, params: Params | None = None, *, timeout_s: float) -> Any:
        """PUT and return the answer's body. Raises OperationFailed with Elasticsearch's reason."""
        return self.change("PUT", path, body, params, timeout_s=timeout_s)

    def post(self, path: str, body: Any = None, params: Params | None = None, *, timeout_s: float) -> Any:
        """POST and return the answer's body; `body` may be newline-delimited JSON as text."""
        return self.change("POST", path, body, params, timeout_s=timeout_s)

    def delete(self, path: str, params: Params | None = None, *, timeout_s: float) -> Any:
        """DELETE; what is not there is deleted already."""
        return self.change("DELETE", path, None, params, timeout_s=timeout_s)

    def calls(self, *, timeout_s: float) -> TypedClient:
        """The typed calls of Elastic's client, to this node: `calls(timeout_s=10).indices.open(index="orders")`.

        They return and raise what `change` does.
        """
        from bdops.components.es.client.typed import TypedClient

        return TypedClient(self, timeout_s)

    def close(self) -> None:
        """Let go of the connections."""
        self._pool.close()

    def request(
        self, method: str, path: str, params: Params | None = None, body: Any = None, *, timeout_s: float
    ) -> JsonResponse:
        """One HTTP exchange, which ends within `timeout_s`. Most error statuses are returned as answers.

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
        answer = self._decode(method, response.status, raw)
        if (method, answer.status) == ("GET", 429):
            raise TooManyRequestsError(f"GET /{path} failed: {error_reason(answer)}", where=self.where)
        return answer

    def _decode(self, method: str, status: int, raw: bytearray) -> JsonResponse:
        try:
            # Some changes are acknowledged with an empty body.
            decoded = None if not raw and method != "GET" and status < 300 else json.loads(raw)
        except (ValueError, RecursionError):
            start = bytes(raw[:CHUNK_BYTES])
            if status in (401, 403):
                nothing = JsonResponse(status=status, body=None)
                raise authorization_error(nothing, self._who, self.where, body_excerpt(start)) from None
            raise non_json_error(status, start, self.where) from None
        answer = JsonResponse(status=status, body=decoded)
        if status in (401, 403):
            raise block_error(answer, self.where) or authorization_error(answer, self._who, self.where)
        return answer

    def change(self, method: str, path: str, body: Any, params: Params | None, *, timeout_s: float) -> Any:
        """The answer's body. Raises OperationFailed with Elasticsearch's reason; what is gone is deleted already."""
        answer = self.request(method, path, params, body, timeout_s=timeout_s)
        if answer.status >= 400 and (method, answer.status) != ("DELETE", 404):
            raise OperationFailed(f"{method} /{path} failed: {error_reason(answer)}", where=self.where)
        return answer.body


def _read_body(response: urllib3.HTTPResponse, where: str) -> bytearray:
    body = bytearray()
    while len(body) + (response.length_remaining or 0) <= MAX_RESPONSE_BYTES:
        if not (chunk := response.read(CHUNK_BYTES)):
            return body
        body += chunk
    response.close()
    raise StateUnknown(f"the response is larger than the limit of {format_size(MAX_RESPONSE_BYTES)}", where=where)


def node_name(instance: Instance) -> str:
    """The node's `node.name`: as set in the inventory, else the host's name."""
    return instance.settings.node_name or instance.host.name


def _authorization(settings: Settings) -> dict[str, str]:
    if settings.api_key is None and settings.password is None:
        return {}
    if settings.api_key is not None:
        from bdops.transport.secrets import reveal

        key = reveal(settings.api_key)
        # Older versions tell its two parts alone.
        encoded = base64.b64encode(key.encode()).decode() if ":" in key else key
        return {"authorization": f"ApiKey {encoded}"}
    assert settings.password is not None
    return {"authorization": basic(settings.user or "", settings.password)("")}
