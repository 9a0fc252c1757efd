"""lab.json, the record of a lab.

It is written before anything starts, so a killed `lab up` can be repeated or undone.
"""

from __future__ import annotations

import json
import os
import re
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import asdict, dataclass, field, replace
from pathlib import Path

from bdops.errors import ConfigError, OperationFailed, UsageError
from bdops.lab.processes import MARKER, from_pid_file
from bdops.storage import directories
from bdops.storage.atomic import atomic_replace

FORMAT = 1
FORMAT_WITH_INSTALLED = 2
"""A version of bdops that knows only format 1 would start the lab's first releases on upgraded data."""
HOST_RACKS = {"node1": "r1", "node2": "r1", "node3": "r2", "node4": "r2"}
LOCK_WAIT_S = 600


@dataclass(frozen=True, slots=True, kw_only=True)
class Volume:
    """A small file system of a lab: an image file and where it is mounted."""

    component: str
    host: str
    image: str
    mount: str


@dataclass(frozen=True, slots=True, kw_only=True)
class LabRecord:
    """The contents of lab.json.

    `network` is the L in the host addresses 127.L.N.1. `up` means that the lab should be running. `secure` (TLS and
    logins), `kerberos` (a KDC) and `releases` (by component) stay fixed once they are set. `installed` has the releases
    of `lab install`, by component and host.
    """

    name: str
    network: int
    components: tuple[str, ...]
    up: bool
    volumes: tuple[Volume, ...] = ()
    faults: tuple[str, ...] = ()
    secure: bool = False
    releases: Mapping[str, str] = field(default_factory=dict)
    kerberos: bool = False
    installed: Mapping[str, Mapping[str, str]] = field(default_factory=dict)


def lab_folder(name: str) -> Path:
    if not re.fullmatch(r"[a-z0-9][a-z0-9_-]{0,30}", name):
        raise UsageError(
            f"{name!r} is not a lab's name", hint="use at most 31 lowercase letters, digits, - and _, such as: lab"
        )
    return directories.labs_dir() / name


def read(name: str) -> LabRecord | None:
    """Return a lab's record, or None if the lab does not exist. Raises ConfigError for an invalid file."""
    file = lab_folder(name) / "lab.json"
    try:
        data = json.loads(file.read_text())
    except FileNotFoundError:
        return None
    except (OSError, ValueError) as e:
        raise ConfigError(f"{file} cannot be read: {e}", hint=f"remove the lab's folder: {file.parent}") from e
    try:
        if data["format"] not in (FORMAT, FORMAT_WITH_INSTALLED):
            raise ConfigError(f"{file} was written by another version of bdops", where=str(file))
        return LabRecord(
            name=data["name"],
            network=data["network"],
            components=tuple(data["components"]),
            up=data["up"],
            volumes=tuple(Volume(**v) for v in data["volumes"]),
            faults=tuple(data["faults"]),
            secure=data.get("secure", False),
            releases=data.get("releases", {}),
            kerberos=data.get("kerberos", False),
            installed=data.get("installed", {}),
        )
    except (KeyError, TypeError) as e:
        raise ConfigError(f"{file} is not a lab's record: {e}", hint=f"remove the lab's folder: {file.parent}") from e


def write(record: LabRecord) -> None:
    """Replace the record atomically."""
    folder = directories.private_folder(lab_folder(record.name))
    version = FORMAT_WITH_INSTALLED if record.installed else FORMAT
    with atomic_replace(folder / "lab.json") as file:
        file.write(json.dumps({"format": version, **asdict(record)}, indent=2).encode() + b"\n")


def change(name: str, **changes: object) -> LabRecord:
    """Replace these fields in the record, and return it."""
    record = read(name)
    if record is None:
        raise ConfigError(f"there is no lab {name!r}", hint="bdops lab up", code="LAB_UNKNOWN")
    changed: LabRecord = replace(record, **changes)  # type: ignore[arg-type]
    write(changed)
    return changed


def record_installation(name: str, component: str, host: str, release: str) -> LabRecord:
    """Record the release that a host has of a component, and return the record. The caller holds `locked`."""
    record = read(name)
    installed = record.installed if record else {}
    return change(name, installed={**installed, component: {**installed.get(component, {}), host: release}})


def names() -> list[str]:
    """Return all labs in the state directory, running or not."""
    folder = directories.labs_dir()
    if not folder.is_dir():
        return []
    return sorted(entry.name for entry in folder.iterdir() if (entry / "lab.json").is_file())


def default_name() -> str:
    """Return the lab on whose host this process runs, or the only running lab, or the only existing lab, or `lab`."""
    own = Path(os.environ.get(MARKER, ""))
    if own.parent == directories.labs_dir():
        return own.name
    for candidates in ([lab.name for lab in running_labs()], names()):
        if len(candidates) == 1:
            return candidates[0]
    return "lab"


@contextmanager
def locked(name: str) -> Iterator[None]:
    """Allow one process at a time to start or stop a lab. Raises OperationFailed after ten minutes of waiting."""
    from filelock import FileLock, Timeout

    labs = directories.private_folder(directories.labs_dir())
    try:
        with FileLock(labs / f".{lab_folder(name).name}.lock", timeout=LOCK_WAIT_S):
            yield
    except Timeout as e:
        raise OperationFailed(
            f"another `bdops lab up` or `down` of lab {name!r} is still running", where=str(labs / f".{name}.lock")
        ) from e


@dataclass(frozen=True, slots=True)
class RunningLab:
    name: str
    inventory: Path


def running_labs() -> list[RunningLab]:
    """Return the labs that are running. This reads only lab.json, a pid file and /proc."""
    running = []
    for name in names():
        record, folder = read(name), lab_folder(name)
        if record and record.up and (folder / "inventory.yaml").is_file():
            runtime = directories.runtime_dir(folder)
            if any(from_pid_file(runtime / f"{host}.pid", folder / host / "supervisord.conf") for host in HOST_RACKS):
                running.append(RunningLab(name, folder / "inventory.yaml"))
    return running
