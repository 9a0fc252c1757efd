"""The state of a cluster's hosts, as one SSH command per host reports it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import ClassVar, Literal

from bdops.transport.services.managers import ServiceState

FORBID = {"extra": "forbid"}


@dataclass(frozen=True, slots=True, kw_only=True)
class ExpectedHost:
    """A host in the inventory, with the directories and services (instance names) to check there.

    `instance_dirs` has the data and log directories of each instance whose `data_dirs` are in the inventory.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    name: str
    address: str
    rack: str | None = None
    data_dirs: tuple[str, ...] = ()
    services: tuple[str, ...] = ()
    instance_dirs: Mapping[str, tuple[str, ...]] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class DataDir:
    """A data directory and its file system. A number that the host did not report is None.

    `exists` is also false if the SSH user cannot see the directory. `available_bytes` excludes the space reserved for
    root. `stuck` means that `df` hangs, as after the loss of a file server.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    path: str
    exists: bool
    mount: str | None = None
    size_bytes: int | None = None
    used_bytes: int | None = None
    available_bytes: int | None = None
    inodes: int | None = None
    inodes_used: int | None = None
    read_only: bool = False
    stuck: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class HostService:
    """An instance as its service manager sees it."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    instance: str
    state: ServiceState
    detail: str = ""
    pid: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Heap:
    """The maximum heap (`-Xmx`) of a Java process in `most_bytes`, and the memory limit of its container or service."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    name: str
    most_bytes: int
    limit_bytes: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ObservedHost:
    """One host. If it could not be read, `error` and `error_code` have the reason.

    `clock_offset_s` is the host's clock minus this machine's, within `clock_error_s` (half the round trip). `load` is
    the five-minute load average per CPU. The `_waits` fields are the five-minute percentages of /proc/pressure.
    `java_bytes` and `swapped_bytes` are the resident and the swapped memory of all Java processes.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    name: str
    error: str | None = None
    error_code: str | None = None
    hint: str | None = None
    clock_offset_s: float | None = None
    clock_error_s: float | None = None
    memory_bytes: int | None = None
    heaps: tuple[Heap, ...] = ()
    load: float | None = None
    cpu_waits: float | None = None
    io_waits: float | None = None
    memory_waits: float | None = None
    java_bytes: int | None = None
    swapped_bytes: int | None = None
    data_dirs: tuple[DataDir, ...] | None = None
    services: tuple[HostService, ...] | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class HostState:
    """All hosts of a cluster at one moment (UTC).

    Before the checks run, the caller fills `serving` with what each instance's own API reports. `unread` maps
    `hosts/NAME` to an error.
    """

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    component: Literal["host"] = "host"
    version: Literal[1] = 1
    cluster: str
    taken_at: datetime
    unread: Mapping[str, str] = field(default_factory=dict)
    expected: tuple[ExpectedHost, ...] | None = None
    hosts: tuple[ObservedHost, ...] | None = None
    serving: Mapping[str, bool | None] | None = None
