"""The observed state of the metastore's database. None means that a value was not reported."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import ClassVar, Literal

Failure = Literal["refused", "silent", "error", "ours"]
"""Why a probe failed: connection refused, timeout, an error response, or a fault in bdops' own login or settings
(`ours`), which says nothing about the server.
"""
STRICT = {"extra": "forbid"}
SAMPLE = 200_000
"""The number of past writes that are compared with the ID counters."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Blocker:
    """A session whose lock blocks `waiting` others. `waited_s` is the longest wait, or 0 if it is unknown."""

    __pydantic_config__: ClassVar = STRICT

    pid: int
    user: str | None = None
    program: str | None = None
    address: str | None = None
    waiting: int = 1
    waited_s: float = 0.0


@dataclass(frozen=True, slots=True, kw_only=True)
class TableWaits:
    """The MySQL sessions that wait for a table lock, and how many of them run ALTER TABLE.

    Without the PROCESS privilege, MySQL shows only the sessions of bdops' own user.
    """

    __pydantic_config__: ClassVar = STRICT

    sessions: int = 0
    altering: int = 0
    longest_s: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class DatabaseState:
    """The metastore's database. `where` is None if the inventory names none. `rows` has estimated counts by table.

    `blockers` is valid only with `locks_read`. MySQL reports `table_waits` instead.
    `locked_out` lists the PostgreSQL roles with JDBC connections, if none of them could log in again.
    `denied` lists privileges that Hive needs and no such role has, such as `INSERT ON "TXNS"`.
    `schemas` maps each PostgreSQL schema with metastore tables to whether bdops reads it as `user`.
    """

    __pydantic_config__: ClassVar = STRICT

    where: str | None = None
    user: str | None = None
    failure: Failure | None = None
    error: str | None = None
    blockers: tuple[Blocker, ...] = ()
    locks_read: bool = True
    table_waits: TableWaits | None = None
    denied: tuple[str, ...] = ()
    locked_out: tuple[str, ...] = ()
    rows: Mapping[str, int] = field(default_factory=dict)
    schemas: Mapping[str, bool] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class DatabaseSession:
    """A database session that has been running `sql`, or has been idle in a transaction, for `elapsed_s`."""

    __pydantic_config__: ClassVar = STRICT

    pid: int
    user: str | None = None
    address: str | None = None
    is_idle: bool = False
    elapsed_s: float = 0.0
    sql: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class DatabaseLoad:
    """The connections of the whole database server. `clients` (`user from address`) are those with the most.

    `refused` counts connections that MySQL has rejected since startup. `long_running` counts statements in the
    metastore's database that have run for ten seconds. Those of other users are visible only with PROCESS or
    `pg_read_all_stats`. `in_use` means that anyone but bdops is connected to that database, which a standby or proxy
    cannot rule out. `own_sessions` counts sessions with the inventory's login, which the metastores often share.
    """

    __pydantic_config__: ClassVar = STRICT

    connections: int | None = None
    most_connections: int | None = None
    refused: int | None = None
    clients: Mapping[str, int] = field(default_factory=dict)
    long_running: int = 0
    longest: tuple[DatabaseSession, ...] = ()
    in_use: bool | None = None
    read_only: bool | None = None
    own_sessions: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class IdCounter:
    """The counter that allocates IDs for a `table`. `taken` is an ID of at least `next_id` that is already in use."""

    __pydantic_config__: ClassVar = STRICT

    name: str
    table: str
    rows: int = 1
    next_id: int | None = None
    taken: int | None = None
