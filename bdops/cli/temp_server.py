"""Chooses the Java, the jars and the directory for the temporary server of a restore test."""

from __future__ import annotations

import secrets
from collections.abc import Callable
from datetime import UTC, datetime
from pathlib import Path
from typing import TYPE_CHECKING

from bdops.errors import ConfigError

if TYPE_CHECKING:
    from bdops.snapshots.arguments import TempServerArgs
    from bdops.snapshots.record import SnapshotRecord

HOMES = (
    "Set `kafka_home`, `zookeeper_home`, `hadoop_home` or Hive's `class_path` in the inventory to a local installation."
)


def temp_server_factory(component: str, home: str | None) -> Callable[[SnapshotRecord], TempServerArgs]:
    """Return a function that prepares a temporary server, with the jars of `home` or else of the lab.

    That function raises ConfigError if Java or the jars are missing.
    """

    def server(record: SnapshotRecord) -> TempServerArgs:
        from bdops.lab.java import require
        from bdops.snapshots.arguments import TempServerArgs
        from bdops.storage.directories import state_dir

        folder = f"{component}-{record.id[:40]}-{datetime.now(UTC):%Y%m%d%H%M%S}-{secrets.token_hex(3)}"
        return TempServerArgs(
            id=record.id,
            destination=record.destination,
            java=require(),
            class_path=":".join(f"{f}/*" for f in _jar_directories(component, home)),
            folder=str(state_dir() / "drills" / folder),
        )

    return server


def _jar_directories(component: str, home: str | None) -> list[Path]:
    if home:
        root = Path(home).expanduser()
        hadoop = (root / "share" / "hadoop" / f for f in ("common", "common/lib", "hdfs", "hdfs/lib"))
        if not (directories := [f for f in (root / "libs", root / "lib", root, *hadoop) if any(f.glob("*.jar"))]):
            raise ConfigError(f"there are no jars in {root}, its lib, its libs or its share/hadoop", hint=HOMES)
        return directories
    from bdops.lab.jars import cache_directory
    from bdops.lab.recipes import release
    from bdops.storage.directories import cache_dir

    folder = cache_directory(component, release(component).artifacts, cache_dir())
    if not folder.is_dir():
        raise ConfigError(
            "a restore test runs a server on this machine, but its jars are missing",
            hint=HOMES,
            code="NO_SERVER_HERE",
        )
    return [folder]
