"""Class data archives (JEP 350), with which a server starts from the classes that an earlier run loaded.

This saves a third of the CPU time of a start. The archive is made once per machine, and cached with the jars. Java
ignores an archive that does not fit.
"""

from __future__ import annotations

import hashlib
import os
import subprocess
from collections.abc import Iterable
from pathlib import Path

from bdops.lab import java
from bdops.storage.atomic import atomic_replace
from bdops.storage.directories import private_folder

RECORD = "-XX:+RecordDynamicDumpInfo\n"
"""The option that allows a running server's classes to be archived."""
DUMP_TIMEOUT_S = 60


def options(cache: Path, class_path: str, main: str) -> str:
    """Return the `@file` argument whose options first record an archive, and later use it."""
    home = Path(java.require()).resolve().parents[1]
    release = home / "release"
    build = release.read_bytes() if release.exists() else str(home).encode()
    key = hashlib.sha256(build + f"{class_path}\n{main}".encode()).hexdigest()[:12]
    file = private_folder(cache / "classes") / f"{main.rpartition('.')[2].lower()}-{key}"
    if not file.exists():
        _write(file, RECORD)
    return f"@{file}"


def archive(argv: Iterable[str], pid: int) -> None:
    """Archive the classes of a running server, unless that is done. Failures are ignored, because it is optional."""
    options_file = next((Path(word[1:]) for word in argv if word.startswith("@")), None)
    jcmd = java.find("jcmd")
    if options_file is None or jcmd is None:
        return
    target = options_file.with_name(f"{options_file.name}.jsa")
    part = target.with_name(f".{target.name}.{os.getpid()}")
    try:
        if options_file.read_text() != RECORD:
            return
        for stale in target.parent.glob(f".{target.name}.*"):
            if not Path("/proc", stale.suffix[1:]).exists():  # Its writer was killed.
                stale.unlink(missing_ok=True)
        argv = [jcmd, str(pid), "VM.cds", "dynamic_dump", str(part)]
        subprocess.run(argv, stdin=subprocess.DEVNULL, capture_output=True, timeout=DUMP_TIMEOUT_S)
        if part.exists():
            part.replace(target)
            _write(options_file, f'"-XX:SharedArchiveFile={target}"\n')
    except (OSError, subprocess.TimeoutExpired):
        pass
    finally:
        part.unlink(missing_ok=True)
        # The attach socket that jcmd caused would remain after the server is killed.
        Path(f"/tmp/.java_pid{pid}").unlink(missing_ok=True)


def _write(file: Path, text: str) -> None:
    with atomic_replace(file) as out:
        out.write(text.encode())
