"""Class data archives (JEP 350): a server starts with the classes as an earlier one has loaded them.

That is a third of the CPU that a start costs, and more of its time. An archive is made once on a machine, of the first
server that runs, and is kept with the jars. Java leaves out one that does not fit.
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
"""What a server is started with whose classes may be archived."""
DUMP_TIMEOUT_S = 60


def options(cache: Path, class_path: str, main: str) -> str:
    """The argument of `java` that names a file of options: those that make an archive, then those that use it."""
    home = Path(java.require()).resolve().parents[1]
    release = home / "release"
    build = release.read_bytes() if release.exists() else str(home).encode()
    key = hashlib.sha256(build + f"{class_path}\n{main}".encode()).hexdigest()[:12]
    file = private_folder(cache / "classes") / f"{main.rpartition('.')[2].lower()}-{key}"
    if not file.exists():
        _write(file, RECORD)
    return f"@{file}"


def archive(argv: Iterable[str], pid: int) -> None:
    """Archive the classes of a server that serves, unless that is done. What fails is left: it is no need."""
    named = next((Path(word[1:]) for word in argv if word.startswith("@")), None)
    jcmd = java.find("jcmd")
    if named is None or jcmd is None:
        return
    made = named.with_name(f"{named.name}.jsa")
    part = made.with_name(f".{made.name}.{os.getpid()}")
    try:
        if named.read_text() != RECORD:
            return
        for left in made.parent.glob(f".{made.name}.*"):
            if not Path("/proc", left.suffix[1:]).exists():  # whoever made it was killed
                left.unlink(missing_ok=True)
        argv = [jcmd, str(pid), "VM.cds", "dynamic_dump", str(part)]
        subprocess.run(argv, stdin=subprocess.DEVNULL, capture_output=True, timeout=DUMP_TIMEOUT_S)
        if part.exists():
            part.replace(made)
            _write(named, f'"-XX:SharedArchiveFile={made}"\n')
    except (OSError, subprocess.TimeoutExpired):
        pass
    finally:
        part.unlink(missing_ok=True)
        # What jcmd has made the server listen on stays where a server is killed.
        Path(f"/tmp/.java_pid{pid}").unlink(missing_ok=True)


def _write(file: Path, text: str) -> None:
    with atomic_replace(file) as out:
        out.write(text.encode())
