"""The plain data types of a lab recipe."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    pass


ProgressCallback = Callable[[str], None]
"""Receives one line of progress for the terminal."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Release:
    """One version of a system that a lab can run, as in `bdops lab up kafka=2.8-zk`.

    A system whose versions need different configurations has a subclass for the differences.

    artifacts: pinned Maven coordinates, resolved with their runtime dependencies. requires: the recipes that must be up
    first. securable: whether its servers support `lab.secure`. java: the oldest Java that runs it, where 8 means
    exactly 8.
    """

    name: str = ""
    artifacts: Sequence[str] = ()
    requires: Sequence[str] = ()
    securable: bool = False
    java: int = 17


@dataclass(frozen=True, slots=True, kw_only=True)
class Program:
    """One server process, which becomes a supervisord program on its host.

    `name` is unique on the host, such as `kafka` or `namenode`. `instance` is the inventory name without the cluster,
    such as `hdfs/node1/namenode`. With `stop_children`, a stop signals the whole process group.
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
