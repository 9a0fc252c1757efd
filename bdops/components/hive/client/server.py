"""A HiveServer2 client that runs statements and fetches their rows and logs."""

from __future__ import annotations

import re
import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Any, Self

from bdops.components.hive.client import protocol_probe
from bdops.components.hive.client.transport import LARGEST_BYTES, AnswerTooLarge, first_that_answers, wire_to
from bdops.core.model import Instance
from bdops.core.units import format_duration
from bdops.errors import BdopsError, NotAuthorised, OperationFailed, Unreachable
from bdops.transport.http_errors import TimedOut

ROWS_AT_ONCE = 1000
FINISHED, CANCELED, CLOSED, ERROR, TIMED_OUT = 2, 3, 4, 5, 8
"""The final values of TOperationState (TCLIService.thrift)."""
ROWS, LOG = 0, 1
FAILED_CALL = 3
"""The lowest TStatusCode that means failure."""
DBMS_VERSION = 18
_NOT_FOR_US = re.compile(r"User: \S+ is not allowed to impersonate [\w.@/$-]+")
_DENIED = re.compile(r"Permission denied: (?:user|Principal) \[.*")
"""Matches a denial by Ranger or SQL standard authorization. The server itself is healthy."""


class StatementFailed(OperationFailed):
    """HiveServer2 refused a statement, or it failed. The message is Hive's own."""

    default_code = "HIVE_STATEMENT_FAILED"


@dataclass(frozen=True, slots=True, kw_only=True)
class Answer:
    """The result of a statement. `log` has its log lines if they were requested."""

    columns: tuple[str, ...]
    rows: tuple[tuple[Any, ...], ...]
    log: tuple[str, ...]
    seconds: float


class Server:
    """One HiveServer2 session, for use as a context manager. `timeout_s` applies to each call, not to a statement.

    `conf` has Hive settings for the session. Raises Unreachable, NotAuthorised, ConfigError, or StatementFailed if the
    server refuses the session.
    """

    def __init__(self, instance: Instance, *, timeout_s: float, conf: Mapping[str, str] | None = None) -> None:
        self.instance = instance
        self._wire = wire_to(instance, timeout_s)
        from impala._thrift_gen.TCLIService import TCLIService, ttypes
        from thrift.protocol.TBinaryProtocol import TBinaryProtocol

        self._types, self._client = ttypes, TCLIService.Client(TBinaryProtocol(self._wire))
        # With authorization, a session is refused for any setting that `confwhitelist` lacks. So bdops adds none.
        try:
            self._session = self._call(
                "OpenSession",
                client_protocol=ttypes.TProtocolVersion.HIVE_CLI_SERVICE_PROTOCOL_V6,
                username=instance.settings.user,
                configuration={f"set:hiveconf:{key}": value for key, value in (conf or {}).items()},
            ).sessionHandle
        except BaseException:
            self._wire.close()
            raise

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        """End the session and its statements. If the connection is broken, the server does that itself."""
        with suppress(BdopsError):
            self._call("CloseSession", sessionHandle=self._session)
        self._wire.close()

    def version(self) -> str:
        """Return the version, such as 4.0.1."""
        return str(self._call("GetInfo", sessionHandle=self._session, infoType=DBMS_VERSION).infoValue.stringValue)

    def list_default_database(self) -> None:
        """Make the server call its metastore. This is not a statement, so it is neither listed nor queued."""
        handle = self._call("GetSchemas", sessionHandle=self._session, schemaName="default").operationHandle
        self._call("CloseOperation", operationHandle=handle)

    def execute(
        self,
        sql: str,
        *,
        conf: Mapping[str, str] | None = None,
        log: bool = False,
        deadline_s: float | None = None,
        most_rows: int | None = None,
        waiting: Callable[[], None] = lambda: None,
    ) -> Answer:
        """Run one statement to completion. `conf` applies only to it, and `waiting` is called at least every 5 s.

        It is cancelled after `deadline_s` or on any exception. Raises StatementFailed or Unreachable.
        """
        started = time.monotonic()
        handle = self._call(
            "ExecuteStatement", sessionHandle=self._session, statement=sql, confOverlay=dict(conf or {}), runAsync=True
        ).operationHandle
        try:
            while (status := self._call("GetOperationStatus", operationHandle=handle)).operationState != FINISHED:
                if status.operationState in (CANCELED, CLOSED, ERROR, TIMED_OUT):
                    raise StatementFailed(
                        _without_stack(status.errorMessage or "the statement was cancelled"), where=self._wire.where
                    )
                self._require_time(started, deadline_s)
                waiting()
                time.sleep(0.02)
            has_rows = handle.hasResultSet if status.hasResultSet is None else status.hasResultSet
            schema = self._call("GetResultSetMetadata", operationHandle=handle).schema if has_rows else None
            rows = self._fetch(handle, ROWS, most_rows, deadline_s) if has_rows else ()
            return Answer(
                seconds=time.monotonic() - started,
                columns=tuple(column.columnName for column in schema.columns) if schema else (),
                rows=rows,
                log=tuple(row[0] for row in self._fetch(handle, LOG, None, deadline_s)) if log else (),
            )
        finally:
            with suppress(BdopsError):
                self._call("CloseOperation", operationHandle=handle)

    def _require_time(self, started: float, deadline_s: float | None) -> None:
        if deadline_s is not None and time.monotonic() - started > deadline_s:
            late = f"the statement did not end within {format_duration(deadline_s)}, and is cancelled"
            raise StatementFailed(late, where=self._wire.where, code="HIVE_STATEMENT_LATE")

    def _fetch(self, handle: Any, kind: int, most: int | None, deadline_s: float | None) -> tuple[tuple[Any, ...], ...]:
        """Fetch a result. A statement without a job does its work now, so it gets `deadline_s` again."""
        rows: list[tuple[Any, ...]] = []
        started, bytes_before = time.monotonic(), self._wire.received_bytes
        while most is None or len(rows) < most:
            self._require_time(started, deadline_s)
            if self._wire.received_bytes - bytes_before > LARGEST_BYTES:
                raise AnswerTooLarge(self._wire.where)
            got = self._call("FetchResults", operationHandle=handle, maxRows=ROWS_AT_ONCE, fetchType=kind).results
            more = list(zip(*map(_values, got.columns or ()), strict=True))
            if not more:
                break
            rows += more
        return tuple(rows[:most])

    def _call(self, name: str, **fields: Any) -> Any:
        from thrift.Thrift import TException

        try:
            with self._wire.calling(name):
                answer = getattr(self._client, name)(getattr(self._types, f"T{name}Req")(**fields))
        except TimedOut as e:
            if name == "ExecuteStatement":
                e.hint = "HiveServer2 may itself wait for a metastore or for HDFS. Run `bdops hive check`"
            raise
        except TException as e:
            raise Unreachable(f"{name} failed: {e}", where=self._wire.where, hint=protocol_probe.HINT) from None
        if answer.status.statusCode >= FAILED_CALL:
            if name == "OpenSession" and (refusal := _NOT_FOR_US.search(answer.status.errorMessage or "")):
                hint = "with doAs, `hadoop.proxyuser.*` in core-site.xml must let Hive's user act for that of bdops"
                raise NotAuthorised(
                    f"it refuses a session for our user: {refusal[0]}", where=self._wire.where, hint=hint
                )
            if name in ("OpenSession", "GetSchemas") and (refusal := _DENIED.search(answer.status.errorMessage or "")):
                hint = "let the inventory's `user` list databases and use `default`, as in Ranger"
                raise NotAuthorised(f"it refuses our user: {refusal[0]}", where=self._wire.where, hint=hint)
            raise StatementFailed(answer.status.errorMessage or f"{name} failed", where=self._wire.where)
        return answer


def any_server(
    instances: Sequence[Instance],
    *,
    timeout_s: float,
    conf: Mapping[str, str] | None = None,
    require: Callable[[Instance], None] = lambda _: None,
) -> Server:
    """Open a session on the first HiveServer2 that answers and for which `require` does not raise Unreachable.

    Raises as `Server`.
    """

    def connect(instance: Instance, seconds: float) -> Server:
        require(instance)
        return Server(instance, timeout_s=seconds, conf=conf)

    server = first_that_answers(instances, connect, "HiveServer2", timeout_s)
    server._wire.set_timeout(timeout_s)
    return server


def _without_stack(error: str) -> str:
    """Remove the server's own stack trace, which Hive 2 sends. A task's stack trace is kept, since it has the cause."""
    if not error.startswith(start := "org.apache.hive.service.cli.HiveSQLException: "):
        return error
    own = re.search(r"\n\tat org\.apache\.hive\.service\.cli\.", error)
    message = error[len(start) : own.start() if own else None]
    causes = re.findall(r"(?m)^Caused by: (?:[\w.$]+: )*(.*)", error)
    return f"{message}: {causes[-1]}" if causes and causes[-1] not in message else message


def _values(column: Any) -> list[Any]:
    """Return the values of a TColumn. `nulls` is a bitmap whose trailing bytes may be omitted."""
    kinds = ("stringVal", "i64Val", "i32Val", "doubleVal", "boolVal", "i16Val", "byteVal", "binaryVal")
    kind = next(kind for kind in kinds if getattr(column, kind) is not None)
    typed = getattr(column, kind)
    nulls = int.from_bytes(typed.nulls, "little")
    values = typed.values
    if kind == "stringVal":
        values = [v.decode(errors="replace") if isinstance(v, bytes) else v for v in values]
    return [None if nulls >> n & 1 else value for n, value in enumerate(values)]


def runs_tez_itself(settings: Iterable[Sequence[Any]]) -> bool:
    """Return whether `tez.local.mode` is on. Only `SET -v` lists the settings of tez-site.xml (SetProcessor)."""
    return any("".join(row[0].split()).lower() == "tez.local.mode=true" for row in settings if row[0])
