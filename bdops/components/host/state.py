"""The state of a cluster's hosts: what one command by SSH told of each."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import ClassVar, Literal

from bdops.transport.services.managers import ServiceState

FORBID = {"extra": "forbid"}


@dataclass(frozen=True, slots=True, kw_only=True)
class ExpectedHost:
    """A host as the inventory has it. `data_dirs` and `services` (instance names) are what is looked at there.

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
    """A data directory and the filesystem that it is on.

    exists: false when there is none, or the SSH user cannot see it. mount: the filesystem's mount point.
    Sizes in bytes; `available` is what is left to ordinary users, so used + available may be less than size.
    A number that the host did not tell is None. read_only: nobody can write there, as after an error of the disk.
    stuck: who asks for it waits for ever, as after the loss of a file server.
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
    """What a Java process may have for its heap (`-Xmx`), and the limit of its container or service."""

    __pydantic_config__: ClassVar[dict[str, str]] = FORBID

    name: str
    most_bytes: int
    limit_bytes: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ObservedHost:
    """One host. `error` says why it could not be asked, `error_code` is the stable code of that.

    clock_offset_s: the host's clock less this machine's, give or take `clock_error_s` (half the round trip).
    heaps: of all its Java processes that have a limit of their own. memory_bytes: what the host has.
    load: how many programs run or wait for a disk, for each CPU, in the last five minutes.
    cpu_waits, io_waits, memory_waits: in how many percent of these they waited for it, where the kernel tells that.
    java_bytes: the memory that all its Java processes have, without what is in swap: `swapped_bytes`.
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

    `serving` is what the components' own APIs say of each instance; whoever has read the components fills it
    in (`dataclasses.replace`) before the checks run. `unread` maps `hosts/NAME` to the reason.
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
