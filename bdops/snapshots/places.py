"""Where snapshots are kept when nobody says, and how to look for them in another system's storage."""

from __future__ import annotations

import os
from pathlib import Path

from bdops.core.model import Deployment
from bdops.registry import component as component_of


def default_folder(cluster: str, component: str) -> Path:
    """Where snapshots go that no setting gives a place: this user's state folder, on this machine alone."""
    base = os.environ.get("BDOPS_STATE_DIR")
    if base:
        return Path(base).expanduser().absolute() / "backups" / cluster / component
    from platformdirs import user_state_path

    return user_state_path("bdops") / "backups" / cluster / component


def has_file(storage: Deployment, path: str, timeout_s: float) -> bool:
    """Ask a system that stores files, such as HDFS, whether it has this one. Raises BdopsError."""
    ask = component_of(storage.component).has_file
    assert ask is not None, f"{storage.component} stores no files"
    return ask(storage, path, timeout_s)
