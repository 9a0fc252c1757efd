"""Atomic file writes: write a temporary file next to the target, sync it, then move it into place.

Use these for every file that may be read concurrently or must survive a crash. A killed writer leaves its temporary
file behind, which `partial_file_target` recognizes.
"""

from __future__ import annotations

import errno
import os
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path
from typing import BinaryIO

from bdops.errors import OperationFailed

PRIVATE = 0o600
PARTIAL, RANDOM_BYTES = ".partial", 6
"""A file that is being written is named `.NAME.RANDOM.partial`."""
NAME_BYTES = 230
"""The limit for NAME, which keeps the whole name within the usual 255 bytes."""


def atomic_replace(path: Path, mode: int = PRIVATE) -> AbstractContextManager[BinaryIO]:
    """Open a new file that replaces `path` on success. After an error, `path` is unchanged.

    The file gets the permissions `mode`. A symbolic link is replaced, not followed. A device or a link into /proc, such
    as /dev/stdout, raises FileExistsError. The directory must exist. Raises OSError.
    """
    return _written(path, mode, Path.replace)


def atomic_create(path: Path, mode: int = PRIVATE) -> AbstractContextManager[BinaryIO]:
    """Open a new file like `atomic_replace`, but raise FileExistsError if `path` exists at the end."""
    return _written(path, mode, _link)


@contextmanager
def write_output_file(path: Path, what: str) -> Iterator[BinaryIO]:
    """Replace a file that the user named. Raises OperationFailed with a message about `what`."""
    try:
        with atomic_replace(path) as file:
            yield file
    except OSError as e:
        raise OperationFailed(f"{what} cannot be written: {e.strerror or e}", where=str(path)) from None


def partial_file_target(name: str) -> str | None:
    """Return the target name of a temporary file, or None if `name` is not such a file."""
    stem, _, random = name.removesuffix(PARTIAL).rpartition(".")
    is_partial = name.startswith(".") and name.endswith(PARTIAL) and len(random) == 2 * RANDOM_BYTES
    return stem[1:] if is_partial and len(stem) > 1 else None


def sync_folder(folder: Path) -> None:
    """Flush a directory's entries to disk. Raises OSError."""
    descriptor = os.open(folder, os.O_RDONLY | os.O_DIRECTORY | os.O_CLOEXEC)
    try:
        os.fsync(descriptor)
    except OSError as e:
        # Some file systems, mostly network ones, cannot sync a directory.
        if e.errno != errno.EINVAL:
            raise
    finally:
        os.close(descriptor)


@contextmanager
def _written(path: Path, mode: int, move: Callable[[Path, Path], object]) -> Iterator[BinaryIO]:
    _refuse_streams(path)
    name = os.fsencode(path.name)[:NAME_BYTES].decode(errors="ignore")
    temporary = path.with_name(f".{name}.{os.urandom(RANDOM_BYTES).hex()}{PARTIAL}")
    flags = os.O_WRONLY | os.O_CREAT | os.O_EXCL | os.O_NOFOLLOW | os.O_CLOEXEC
    descriptor = os.open(temporary, flags, PRIVATE)
    try:
        with os.fdopen(descriptor, "wb") as file:
            yield file
            file.flush()
            if mode != PRIVATE:
                os.fchmod(descriptor, mode)
            os.fsync(descriptor)
        move(temporary, path)
        sync_folder(path.parent)
    except BaseException:
        temporary.unlink(missing_ok=True)
        raise


def _refuse_streams(path: Path) -> None:
    """Refuse special files. Replacing /dev/stdout, a link into /proc, would remove it for all users."""
    is_special = path.exists() and not path.is_file() and not path.is_dir()  # the OS reports a directory itself
    locations = [path.parent.resolve(), *([path.parent / path.readlink()] if path.is_symlink() else [])]
    if is_special or any(location.is_relative_to("/proc") for location in locations):
        raise FileExistsError(errno.EEXIST, "it exists and is not a regular file", str(path))


def _link(temporary: Path, path: Path) -> None:
    """Move a file without replacing an existing one, which a rename would do."""
    os.link(temporary, path)
    temporary.unlink()
