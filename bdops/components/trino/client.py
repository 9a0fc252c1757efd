"""One Trino server over HTTP: its pages, small queries, and the two calls that change something.

The protocol of queries is that of Trino's "Trino client REST API".
"""

from __future__ import annotations

import base64
import json
import time
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from functools import lru_cache, partial
from typing import Any
from urllib.parse import quote, urlsplit

from bdops.core.model import Instance, SecretRef
from bdops.core.units import format_size
from bdops.errors import BdopsError, NotAuthorised
from bdops.transport.http import LARGEST_BYTES, Http, Login, Response, basic
from bdops.transport.http_errors import LoginRefused, NotHttp, TimedOut

SOURCE = "bdops"
"""The source of our own queries: resource groups can select by it, and checks leave them out."""
LAST_WORDS_S = 0.5
"""For each call about a query that took too long."""
BUSY = (429, 502, 503, 504)
"""The statuses after which the protocol wants a client to ask again."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Result:
    """What came of a query. `error` is Trino's own object; `seconds` are without the time in the queue.

    `unfinished`: its state when we gave up and cancelled it; "" where even that was not told.
    """

    rows: tuple[Mapping[str, Any], ...] = ()
    seconds: float = 0.0
    error: Mapping[str, Any] | None = None
    unfinished: str | None = None


class Trino:
    """A server, with the inventory's login. Nothing takes longer than `timeout_s` from now, but for a cancellation.

    All methods raise what `Http.ask` and `Response.expect` raise, and NotHttp for an answer that is not Trino's.
    """

    def __init__(self, instance: Instance, timeout_s: float, *, source: str = SOURCE) -> None:
        s = instance.settings
        self._until = time.monotonic() + timeout_s
        self._connect = partial(
            Http,
            instance.host.address,
            s.port,
            tls=s.tls,
            login=_login(instance),
            negotiate=partial(_negotiate, instance, timeout_s) if s.kerberos else None,
        )
        self._http = self._connect(timeout_s=timeout_s, until=self._until)
        # A name beside a token or a ticket asks to act as that user, which needs a right of its own.
        named_by_login = s.tls and (s.token or s.kerberos or (s.tls.cert and not s.password))
        self.user: str | None = s.user or (None if named_by_login else SOURCE)
        self._headers = {"X-Trino-Source": source}
        if self.user:
            self._headers["X-Trino-User"] = quote(self.user, safe="@/")
        self._has_unsent_secret = bool((s.password or s.token) and not s.tls)

    def __enter__(self) -> Trino:
        return self

    def __exit__(self, *_: object) -> None:
        self._http.close()

    @property
    def is_overloaded(self) -> bool:
        return self._http.is_overloaded

    def ask(self, target: str, method: str = "GET", body: str | None = None, *, json_body: bool = False) -> Response:
        """An answer of any status."""
        headers = {**self._headers, **({"Content-Type": "application/json"} if json_body else {})}
        return self._http.ask(target, method=method, body=None if body is None else body.encode(), headers=headers)

    def get(self, target: str) -> Any:
        """The JSON of a page."""
        return self.json_of(self.ask(target))

    def json_of(self, answer: Response) -> Any:
        """The JSON of an answer that must have the status 200."""
        try:
            return json.loads(self._expect(answer).body)
        except (ValueError, RecursionError):
            raise NotHttp("the answer is no JSON: is this Trino's port?", where=self._http.where) from None

    def bean(self, name: str) -> dict[str, Any]:
        """The attributes of one MBean."""
        return {a["name"]: a.get("value") for a in self.get(f"/v1/jmx/mbean/{name}")["attributes"]}

    def submit(self, sql: str) -> Any:
        """The first page of a query. It does not begin before `following` is called."""
        return self.json_of(self.ask("/v1/statement", "POST", sql))

    def following(self, page: Any) -> Any:
        """The next page of a query. It is asked of this server, whatever host a proxy has put into the link."""
        while (answer := self.ask(urlsplit(page["nextUri"]).path)).status in BUSY:
            time.sleep(0.1)
        return self.json_of(answer)

    def run(self, sql: str) -> Result:
        """Run a query with a small result to its end. One that is not over in time is cancelled."""
        began = time.monotonic()
        page = self.submit(sql)
        data: list[list[Any]] = []
        size = 0
        try:
            while page.get("nextUri"):
                page = self.following(page)
                data += page.get("data") or ()
                if (size := size + len(str(page.get("data")))) > LARGEST_BYTES:
                    self._give_up(page)
                    raise NotHttp(f"the result is larger than {format_size(LARGEST_BYTES)}", where=self._http.where)
        except TimedOut:
            return Result(seconds=time.monotonic() - began, unfinished=self._give_up(page))
        names = [column["name"] for column in page.get("columns") or ()]
        stats = page.get("stats") or {}
        own_ms = stats.get("elapsedTimeMillis", (time.monotonic() - began) * 1000) - stats.get("queuedTimeMillis", 0)
        rows = tuple(dict(zip(names, row, strict=False)) for row in data)
        return Result(rows=rows, seconds=max(0.0, own_ms / 1000), error=page.get("error"))

    def _give_up(self, page: Any) -> str:
        """Cancel a query; its state before. Its own pages say QUEUED also while a catalog holds it up."""
        state = ""
        with self._connect(timeout_s=LAST_WORDS_S) as http:
            with suppress(BdopsError, KeyError):
                state = self.json_of(http.ask(f"/v1/query/{page['id']}?pruned=true", headers=self._headers))["state"]
            with suppress(BdopsError, KeyError):
                http.ask(urlsplit(page["nextUri"]).path, method="DELETE", headers=self._headers)
        return state

    def set_state(self, state: str) -> None:
        """Tell a worker to become SHUTTING_DOWN, which cannot be taken back. Telling it again does no harm."""
        try:
            self._expect(self.ask("/v1/info/state", "PUT", json.dumps(state), json_body=True))
        except NotAuthorised as e:
            e.hint = e.hint or (
                "the user needs `write` below `system_information` in the access control rules of every worker. "
                "Without such rules Trino lets nobody do this"
            )
            raise

    def kill(self, query: str, message: str) -> bool:
        """Kill a query; its client is told the message. False: it had ended already."""
        answer = self.ask(f"/v1/query/{quote(query, safe='')}/killed", "PUT", message)
        if answer.status in (409, 410):
            return False
        if answer.status not in (200, 202):
            try:
                self._expect(answer)
            except NotAuthorised as e:
                e.hint = e.hint or "the user needs `kill` below `queries` in the coordinator's access control rules"
                raise
        return True

    def _expect(self, answer: Response) -> Response:
        try:
            return answer.expect()
        except LoginRefused as e:
            if b"Password not allowed" in answer.body:
                e.hint = "this server takes no passwords: in the inventory, move `password` below the role coordinator"
            elif answer.status == 401 or b"over HTTP is not enabled" in answer.body:
                e.hint = (
                    "bdops sends a password or token only over TLS: set `tls`, and `port` to the HTTPS port"
                    if self._has_unsent_secret
                    else "see `user`, `password`, `token`, `kerberos` and `tls` in the inventory"
                )
            raise


def _login(instance: Instance) -> Login | None:
    """Trino refuses a password over plain HTTP, and workers mostly speak that: they get the user's name alone."""
    s = instance.settings
    if not s.tls or not (s.token or s.password):
        return None
    return _revealed(s.token or s.password, None if s.token else s.user or SOURCE, int(time.monotonic() // 60))


@lru_cache(maxsize=4)
def _revealed(secret: SecretRef, user: str | None, minute: int) -> Login:
    """Kept for a minute: one reading makes many connections, and a secret may take a program to fetch."""
    from bdops.transport.secrets import reveal

    if user:
        return basic(user, secret)
    bearer = f"Bearer {reveal(secret)}"
    return lambda address: bearer


def _negotiate(instance: Instance, timeout_s: float) -> tuple[str, None]:
    """`Host` stays as it is: Trino makes its links of that."""
    from bdops.transport.kerberos.login import KerberosLogin, host_name

    s = instance.settings
    name = host_name(instance.host.address, s.server_name, instance.host.name)
    _, token = KerberosLogin(s.kerberos, timeout_s=timeout_s).context(s.kerberos_service, name, spnego=True)
    return f"Negotiate {base64.b64encode(token).decode()}", None
