"""An HTTP client for one Trino server: status endpoints, small queries, shutdown and kill.

Queries use the "Trino client REST API".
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
"""The source of bdops' own queries. Resource groups can select by it, and checks ignore such queries."""
CANCEL_TIMEOUT_S = 0.5
"""The timeout of each request that cancels a slow query."""
BUSY = (429, 502, 503, 504)
"""The HTTP statuses after which the protocol requires a retry."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Result:
    """A query's result. `error` is Trino's error object, and `seconds` excludes the time in the queue.

    `unfinished` is the query's state when bdops cancelled it, or "" if that state is unknown.
    """

    rows: tuple[Mapping[str, Any], ...] = ()
    seconds: float = 0.0
    error: Mapping[str, Any] | None = None
    unfinished: str | None = None


class Trino:
    """A connection with the inventory's credentials. All requests but a cancellation end within `timeout_s` from
    now.

    Methods raise the errors of `Http`, and NotHttp for a response that is not Trino's.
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
        # A user name together with a token or ticket is impersonation, which needs its own permission.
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
        """Return the response, whatever its status."""
        headers = {**self._headers, **({"Content-Type": "application/json"} if json_body else {})}
        return self._http.ask(target, method=method, body=None if body is None else body.encode(), headers=headers)

    def get(self, target: str) -> Any:
        return self.json_of(self.ask(target))

    def json_of(self, answer: Response) -> Any:
        """Parse a response that must have the status 200."""
        try:
            return json.loads(self._expect(answer).body)
        except (ValueError, RecursionError):
            raise NotHttp("the response is not JSON, so this may not be Trino's port", where=self._http.where) from None

    def bean(self, name: str) -> dict[str, Any]:
        """Return the attributes of an MBean."""
        return {a["name"]: a.get("value") for a in self.get(f"/v1/jmx/mbean/{name}")["attributes"]}

    def submit(self, sql: str) -> Any:
        """Submit a query, and return its first page. It starts only when the next page is requested."""
        return self.json_of(self.ask("/v1/statement", "POST", sql))

    def following(self, page: Any) -> Any:
        """Fetch a query's next page from this server, even if a proxy has put another host into the link."""
        while (answer := self.ask(urlsplit(page["nextUri"]).path)).status in BUSY:
            time.sleep(0.1)
        return self.json_of(answer)

    def run(self, sql: str) -> Result:
        """Run a query with a small result, and cancel it if it does not finish in time."""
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
        """Cancel a query, and return its previous state. Its result pages say QUEUED even while it waits for a
        catalog."""
        state = ""
        with self._connect(timeout_s=CANCEL_TIMEOUT_S) as http:
            with suppress(BdopsError, KeyError):
                state = self.json_of(http.ask(f"/v1/query/{page['id']}?pruned=true", headers=self._headers))["state"]
            with suppress(BdopsError, KeyError):
                http.ask(urlsplit(page["nextUri"]).path, method="DELETE", headers=self._headers)
        return state

    def set_state(self, state: str) -> None:
        """Set a worker's state. SHUTTING_DOWN cannot be undone, and repeating it is harmless."""
        try:
            self._expect(self.ask("/v1/info/state", "PUT", json.dumps(state), json_body=True))
        except NotAuthorised as e:
            e.hint = e.hint or (
                "The user needs `write` under `system_information` in every worker's access control rules. "
                "Without such rules, Trino denies this to everyone"
            )
            raise

    def kill(self, query: str, message: str) -> bool:
        """Kill a query with a message for its client. Returns False if it had already ended."""
        answer = self.ask(f"/v1/query/{quote(query, safe='')}/killed", "PUT", message)
        if answer.status in (409, 410):
            return False
        if answer.status not in (200, 202):
            try:
                self._expect(answer)
            except NotAuthorised as e:
                e.hint = e.hint or "The user needs `kill` under `queries` in the coordinator's access control rules"
                raise
        return True

    def _expect(self, answer: Response) -> Response:
        try:
            return answer.expect()
        except LoginRefused as e:
            if b"Password not allowed" in answer.body:
                e.hint = (
                    "This server accepts no passwords. In the inventory, move `password` under the role `coordinator`."
                )
            elif answer.status == 401 or b"over HTTP is not enabled" in answer.body:
                e.hint = (
                    "bdops sends a password or token only over TLS. Set `tls`, and set `port` to the HTTPS port."
                    if self._has_unsent_secret
                    else "Check `user`, `password`, `token`, `kerberos` and `tls` in the inventory."
                )
            raise


def _login(instance: Instance) -> Login | None:
    """Trino rejects a password over plain HTTP, which most workers use. They get only the user name."""
    s = instance.settings
    if not s.tls or not (s.token or s.password):
        return None
    return _revealed(s.token or s.password, None if s.token else s.user or SOURCE, int(time.monotonic() // 60))


@lru_cache(maxsize=4)
def _revealed(secret: SecretRef, user: str | None, minute: int) -> Login:
    """Cache a secret for a minute, because one poll opens many connections and fetching it may run a program."""
    from bdops.transport.secrets import reveal

    if user:
        return basic(user, secret)
    bearer = f"Bearer {reveal(secret)}"
    return lambda address: bearer


def _negotiate(instance: Instance, timeout_s: float) -> tuple[str, None]:
    """Leave the `Host` header unchanged, because Trino builds its links from it."""
    from bdops.transport.kerberos.login import KerberosLogin, host_name

    s = instance.settings
    name = host_name(instance.host.address, s.server_name, instance.host.name)
    _, token = KerberosLogin(s.kerberos, timeout_s=timeout_s).context(s.kerberos_service, name, spnego=True)
    return f"Negotiate {base64.b64encode(token).decode()}", None
