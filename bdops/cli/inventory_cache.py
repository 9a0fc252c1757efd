"""The last reading of each inventory, kept as Python keeps bytecode. Validating one was a third of a check's time.

A kept reading is used only while the inventory's bytes, and the code that read them, are the same. An inventory with
a secret in it, such as a password among a Flink job's arguments, is not kept. After any error here it is read again.
"""

from __future__ import annotations

import os
import pickle
import sys
import time
from contextlib import suppress
from hashlib import sha256
from pathlib import Path

from bdops.errors import BdopsError
from bdops.inventory.files import inventory_files
from bdops.inventory.origins import LoadedInventory
from bdops.storage.directories import private_folder, state_dir

FOLDER = "inventories"
KEPT = 20
"""So many inventories are kept: those that were validated last."""
LARGEST_BYTES = 2**22
"""A larger file is not read here: the loader has limits, and says so."""

_BEGAN_NS = time.time_ns() - 10**9
"""About when this process began to import its code. A file that has changed since may not be what runs."""

Stamps = dict[str, tuple[int, int]]
"""Of files by their paths: when each last changed, in ns, and its size."""


def cached_inventory(path: Path) -> LoadedInventory:
    """What `load_inventory` makes of a path, with the settings of all components. Raises what that does."""
    digest = _digest(path)
    file = _file_of(path) if digest else None
    if file and (kept := _kept(file, digest)):
        return kept
    from bdops.inventory.load import load_inventory
    from bdops.registry import OnDemand, settings

    loaded = load_inventory(path, OnDemand(settings))
    # An ssh_config file may change by itself. Somebody may have saved the inventory while it was read.
    reads_more = any(host.ssh.config for cluster in loaded.clusters for host in cluster.hosts)
    if file and _has_secret(loaded):
        with suppress(OSError):
            file.unlink()
    elif file and not reads_more and _digest(path) == digest:
        _keep(file, digest, loaded)
    return loaded


def _has_secret(loaded: LoadedInventory) -> bool:
    from bdops.core.redaction import redact_data

    return redact_data(loaded.clusters) != loaded.clusters


def _digest(path: Path) -> str:
    """Of the inventory's names and bytes, and of this Python. Empty for what cannot be read twice, as a pipe."""
    digest = sha256(ascii((sys.version, __file__, str(path))).encode())
    try:
        for file in inventory_files(path):
            if not file.is_file() or file.stat().st_size > LARGEST_BYTES:
                return ""
            digest.update(sha256(os.fsencode(file)).digest() + sha256(file.read_bytes()).digest())
    except OSError:
        return ""
    return digest.hexdigest()


def _file_of(path: Path) -> Path | None:
    """None where this user has no folder that nobody else may write to: a pickle is code."""
    try:
        folder = state_dir() / FOLDER
        # Under sudo HOME may be another user's, who could not write to a state folder that root has made.
        if next(one for one in (folder, *folder.parents) if one.exists()).stat().st_uid != os.getuid():
            return None
        return private_folder(folder) / sha256(os.fsencode(path.absolute())).hexdigest()[:32]
    except (OSError, BdopsError, RuntimeError):
        return None


def _kept(file: Path, digest: str) -> LoadedInventory | None:
    # A damaged pickle may raise anything.
    with suppress(Exception), file.open("rb") as kept:
        if os.fstat(kept.fileno()).st_uid != os.getuid():
            return None
        made_of, code, sum_of_rest = pickle.load(kept)
        rest = kept.read()
        if made_of == digest and code == _stamps(list(code)) and sum_of_rest == sha256(rest).digest():
            loaded: LoadedInventory = pickle.loads(rest)
            return loaded
    return None


def _keep(file: Path, digest: str, loaded: LoadedInventory) -> None:
    from bdops.storage.atomic import atomic_replace

    modules = [module for name, module in list(sys.modules.items()) if name.partition(".")[0] == "bdops"]
    with suppress(OSError, pickle.PicklingError, TypeError):
        code = _stamps([path for module in modules if (path := getattr(module, "__file__", None))])
        if any(changed_ns >= _BEGAN_NS for changed_ns, _ in code.values()):
            return
        rest = pickle.dumps(loaded)
        with atomic_replace(file) as out:
            out.write(pickle.dumps((digest, code, sha256(rest).digest())) + rest)
        for old in sorted(file.parent.iterdir(), key=lambda one: -one.stat().st_mtime_ns)[KEPT:]:
            old.unlink()


def _stamps(paths: list[str]) -> Stamps:
    # Not the time of modification: an installer may set that, and nobody can set this one.
    return {path: ((found := os.stat(path)).st_ctime_ns, found.st_size) for path in paths}  # noqa: PTH116 (quicker)
