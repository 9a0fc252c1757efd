from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    pass


ProgressCallback = Callable[[str], None]
"""Tells the person at the terminal what is going on; one line."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Release:
    """One version of a system that a lab can run: `bdops lab up kafka=2.8-zk` names it.

    A system whose versions want different configurations has a subclass that says in what they differ.

    artifacts: Maven coordinates `group:artifact:version[:type]`, pinned; resolved with their runtime dependencies.
    requires: recipes that must be up before (HDFS: zk).
    securable: whether its servers take TLS and logins where `lab.secure` says so.
    java: the oldest Java that runs it; 8 means that no later one does.
    """

    name: str = ""
    artifacts: Sequence[str] = ()
    requires: Sequence[str] = ()
    securable: bool = False
    java: int = 17


@dataclass(frozen=True, slots=True, kw_only=True)
class Program:
    """One server process, which becomes a supervisord program of its host.

    `name` is the program's name, unique on the host (`kafka`, `namenode`); `instance` the inventory name
    less the cluster (`kafka/node2`, `hdfs/node1/namenode`). `java` programs get the common JVM options.
    `stop_children`: a stop reaches its whole process group; not for a server whose children are to outlive it.
    """

    name: str
    host: str
    instance: str
    argv: Sequence[str]
    env: Mapping[str, str] = field(default_factory=dict)
    stop_signal: str = "TERM"
    stop_wait_s: int = 30
    autorestart: bool = False
    stop_children: bool = True
