"""The settings of running servers and of their files. The field names are keys of saved states."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import ClassVar, Literal

Kind = Literal["default", "file", "static", "dynamic"]
"""Where a running value comes from.

`file` is the file that bdops reads, so the key's removal from it needs a restart. `static` is any other source at the
start, such as a second file or a computed value. `dynamic` was set through the API, and outranks the file.
"""

FileProblem = Literal["not_found", "unreadable", "invalid"]


@dataclass(frozen=True, slots=True, kw_only=True)
class Setting:
    """The value that a server uses for one key. `value` is None if the key is not set, or is `secret`.

    `source` is the system's own word, such as `transient` or `hdfs-site.xml`. `started_with` is the value from the file
    that a dynamic one hides, if the server reports it.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = {"extra": "forbid"}

    value: str | None = None
    kind: Kind = "static"
    source: str = ""
    started_with: str | None = None
    secret: bool = False


UNSET = Setting(kind="default", source="default")


@dataclass(frozen=True, slots=True, kw_only=True)
class ServerSettings:
    """One instance's running settings, or the `error` that prevented reading them.

    A key that has its default on all servers and is in no file is omitted.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = {"extra": "forbid"}

    name: str
    role: str = ""
    settings: Mapping[str, Setting] = field(default_factory=dict)
    error: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class SettingsFile:
    """One instance's configuration file, or the `problem` with it and the `error` that describes it.

    A value in `entries` is None if it cannot be compared: a secret, or a reference such as `${NAME}`. `changed` says
    whether the file was changed after the process started. `overridden` are the keys that the command line sets.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = {"extra": "forbid"}

    name: str
    path: str | None = None
    entries: Mapping[str, str | None] = field(default_factory=dict)
    changed: bool | None = None
    overridden: tuple[str, ...] = ()
    problem: FileProblem | None = None
    error: str | None = None
