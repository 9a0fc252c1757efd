"""The default location of snapshots, and access to snapshots in another system's storage."""

from __future__ import annotations

import os
from collections.abc import Iterable, Mapping
from pathlib import Path

from bdops.core.model import Deployment
from bdops.registry import component as component_of


def default_directory(cluster: str, component: str) -> Path:
    """Return the default snapshot directory, which is in this user's local state directory."""
    base = os.environ.get("BDOPS_STATE_DIR")
    if base:
        return Path(base).expanduser().absolute() / "backups" / cluster / component
    from platformdirs import user_state_path

    return user_state_path("bdops") / "backups" / cluster / component


def file_sizes(storage: Deployment, directory: str, timeout_s: float) -> Mapping[str, int]:
    """List a directory of a system that stores files, such as HDFS. A missing one is empty. Raises BdopsError."""
    query = component_of(storage.component).file_sizes
    assert query is not None, f"{storage.component} stores no files"
    return query(storage, directory, timeout_s)


def read_file(storage: Deployment, path: str) -> Iterable[bytes]:
    """Stream a file of such a system. Raises BdopsError."""
    read = component_of(storage.component).read_file
    assert read is not None, f"{storage.component} stores no files"
    return read(storage, path)
