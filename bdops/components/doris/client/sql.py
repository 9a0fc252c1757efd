"""Statements to an FE over the MySQL protocol. Results are rows of text, keyed by column name.

Doris gives nearly all errors the same number (1064 before 1.0, 1105 since), so they are classified by their text.
"""

from __future__ import annotations

import re
import ssl
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from itertools import zip_longest
from typing import TYPE_CHECKING, Any

from bdops.components.doris.client.quoting import literal
from bdops.components.doris.settings import Settings
from bdops.core.model import Instance
from bdops.core.units import format_duration
from bdops.errors import BdopsError, NotAuthorised, Unreachable
from bdops.transport.http_errors import SHOWN_CHARS, TLS_NOT_AGREED, no_answer
from bdops.transport.port_probe import connected
from bdops.transport.secrets import reveal
from bdops.transport.tls import tls_context

if TYPE_CHECKING:
    import pymysql

Row = Mapping[str, str]
"""An empty or NULL column, and Doris's own null marker, become ""."""

_NULLS = (None, "\\N", "N/A", "NULL")
_CLIENT_ERRORS = range(2000, 3000)
"""The numbers of client-side errors (MySQL's errmsg.h)."""
_NO_TLS = 2026


class Rejected(Unreachable):
    """The FE returned an error."""


class TooManyConnections(Rejected):
    """The FE accepts no more connections, from anyone or from this user."""


class QueryTimeout(Unreachable):
    """The FE did not respond in time."""


class SqlSession:
    """A session with one FE. No statement is sent after `until`, a value of time.monotonic()."""

    def __init__(self, connection: pymysql.Connection[Any], instance: Instance, until: float) -> None:
        self._connection, self._instance, self._until = connection, instance, until
        self._timeout_s = until - time.monotonic()

    @property
    def is_late(self) -> bool:
        """Whether half of the session's time has passed."""
        return self._until - time.monotonic() < self._timeout_s / 2

    def rows(self, statement: str, *others: str) -> list[Row]:
        """Return the result of `statement`, or of the first alternative that this release accepts.

        Raises NotAuthorised for a missing privilege, Rejected with the first error, or Unreachable.
        """
        errors: list[Rejected] = []
        for candidate in (statement, *others):
            try:
                return self._rows(candidate)
            except Rejected as e:
                errors.append(e)
        raise errors[0]

    def _rows(self, statement: str) -> list[Row]:
        with _translate_errors(self._instance, statement, self._timeout_s):
            if time.monotonic() >= self._until:
                raise TimeoutError
            with self._connection.cursor() as cursor:
                cursor.execute(statement)
                names = [column[0] for column in cursor.description or ()]
                # Since 2.1, the row of a missing replica lacks its last cell (MetadataViewer.getTabletStatus).
                return [dict(zip_longest(names, map(_text, row), fillvalue="")) for row in cursor.fetchall()]


@contextmanager
def session(instance: Instance, *, until: float, forward_to_master: bool) -> Iterator[SqlSession]:
    """Open a session with an FE. Without `forward_to_master`, the FE reports only what it knows itself.

    Raises ConfigError for a secret or TLS file, NotAuthorised, TooManyConnections or Unreachable.
    """
    import pymysql

    from bdops.transport.mysql import BoundedConnection

    settings: Settings = instance.settings
    password = reveal(settings.password).encode() if settings.password else b""
    tls = tls_context(settings.tls, where=_address(instance)) if settings.tls else None
    timeout_s = max(0.05, until - time.monotonic())
    connection = BoundedConnection(
        until=until,
        host=instance.host.address,
        port=settings.query_port,
        user=settings.user,
        password=password,
        ssl=tls,
        ssl_disabled=tls is None,
        conv={},
        autocommit=None,
        defer_connect=True,
    )
    channel = connected(instance.host.address, settings.query_port, timeout_s=timeout_s)
    try:
        with _translate_errors(instance, "the login", timeout_s):
            connection.connect(channel)
        sql = SqlSession(connection, instance, until)
        # The default was false before 0.15, and can be changed globally.
        sql.rows(f"SET forward_to_master = {str(forward_to_master).lower()}")
        yield sql
    finally:
        with suppress(pymysql.Error):
            connection.close()


def _text(value: Any) -> str:
    text = value.decode(errors="replace") if isinstance(value, bytes) else value
    return "" if text in _NULLS else str(text)


def _address(instance: Instance) -> str:
    return f"{instance.host.address}:{instance.settings.query_port}"


@contextmanager
def _translate_errors(instance: Instance, request: str, timeout_s: float) -> Iterator[None]:
    try:
        yield
    except Exception as e:  # The library's parser can raise anything on another protocol.
        raise _translate(e, instance, request, timeout_s) from None


def _translate(error: Exception, instance: Instance, request: str, timeout_s: float) -> BdopsError:
    import pymysql

    from bdops.transport.mysql import AnswerTooLarge

    where, user = _address(instance), instance.settings.user
    cause = getattr(error, "original_exception", None) or error.__context__ or error
    if isinstance(cause, ssl.SSLError):
        return no_answer(cause, request, where=where, timeout_s=timeout_s)
    if isinstance(cause, AnswerTooLarge):
        return Unreachable(f"{request}: {cause}", where=where)
    if isinstance(cause, TimeoutError):
        return QueryTimeout(f"no answer to {request} within {format_duration(timeout_s)}", where=where)
    number = error.args[0] if isinstance(error, pymysql.Error) and len(error.args) == 2 else None
    if number == _NO_TLS:
        hint = "Remove `tls` from the inventory, or set `enable_ssl` in fe.conf."
        return Rejected("no TLS: the FE does not offer it", where=where, hint=hint, code=TLS_NOT_AGREED)
    if not number or number in _CLIENT_ERRORS:
        return Unreachable(f"the answer to {request} was cut off, or is not the MySQL protocol", where=where)
    message = " ".join(re.sub(r"errCode = \d+, detailMessage = ", "", str(error.args[1])).split())[:SHOWN_CHARS]
    if "Reach limit of connections" in message:
        return TooManyConnections(message, where=where)
    if request == "the login" and re.search("denied|password|locked", message, re.IGNORECASE):
        return NotAuthorised(message, where=where, hint="Check `user` and `password` in the inventory.")
    if re.search(r"Access denied|command denied to user", message):
        hint = f"As an administrator, run: GRANT ADMIN_PRIV ON *.*.* TO {literal(user)} (`ON *.*` before 1.2)"
        return NotAuthorised(f"the user {user} needs ADMIN_PRIV", where=where, hint=hint)
    return Rejected(f"{request}: {message}", where=where)
