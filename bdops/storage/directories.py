"""The directories for bdops' state, its cache and the labs' sockets."""

from __future__ import annotations

import hashlib
import os
import stat
from pathlib import Path

from bdops.core.shell import quote
from bdops.errors import ConfigError


def state_dir() -> Path:
    """Return `BDOPS_STATE_DIR`, or the user's state directory."""
    configured = os.environ.get("BDOPS_STATE_DIR")
    if configured:
        return Path(configured).expanduser().absolute()
    from platformdirs import user_state_path

    return user_state_path("bdops")


def cache_dir() -> Path:
    """Return `BDOPS_CACHE_DIR`, or the user's cache directory. It holds downloads such as jars."""
    configured = os.environ.get("BDOPS_CACHE_DIR")
    if configured:
        return Path(configured).expanduser().absolute()
    from platformdirs import user_cache_path

    return user_cache_path("bdops")


def labs_dir() -> Path:
    return state_dir() / "labs"


def runtime_dir(lab_folder: Path) -> Path:
    """Return a short directory for a lab's sockets and PID files. A socket path is limited to 107 characters."""
    key = hashlib.sha256(str(lab_folder).encode()).hexdigest()[:10]
    return Path(f"/tmp/bdops-{os.getuid()}-{key}")


def private_folder(path: Path) -> Path:
    """Create a directory that only its owner can access.

    Raises ConfigError if another user owns it, since anyone can create it first in /tmp.
    """
    path.mkdir(mode=0o700, parents=True, exist_ok=True)
    status = path.lstat()
    if not stat.S_ISDIR(status.st_mode) or status.st_uid != os.getuid():
        raise ConfigError(
            f"{path} is not a directory owned by this user",
            hint=f"Remove it with `sudo rm -r {quote(str(path))}`.",
            code="LAB_FOLDER_FOREIGN",
        )
    if stat.S_IMODE(status.st_mode) != 0o700:
        path.chmod(0o700)
    return path
