"""The Java of this machine, and the options that make a server small and quick to start."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
from collections.abc import Sequence
from functools import cache
from pathlib import Path

from bdops.errors import ConfigError
from bdops.storage.directories import cache_dir

MINIMUM = 17
LEGACY = 8
"""A server that asks for this Java runs on no later one."""
JVMS = Path("/usr/lib/jvm")
INSTALL = "apt-get install openjdk-17-jdk-headless (Fedora: dnf install java-17-openjdk-devel), or set JAVA_HOME"

# One thread collects, the quick compiler compiles: half the memory and half the start-up time of the defaults.
SMALL = (
    "-XX:+UseSerialGC",
    "-XX:TieredStopAtLevel=1",
    "-XX:ReservedCodeCacheSize=48m",
    "-Xss512k",
    "-XX:-UsePerfData",
    "-XX:+ExitOnOutOfMemoryError",
    "-Djava.net.preferIPv4Stack=true",
    "-Dfile.encoding=UTF-8",
)


def find(program: str = "java") -> str | None:
    """`java` or `javac` of JAVA_HOME, else of the PATH."""
    home = os.environ.get("JAVA_HOME")
    if home:
        candidate = Path(home) / "bin" / program
        return str(candidate) if os.access(candidate, os.X_OK) else None
    return shutil.which(program)


def newer(than: int) -> str | None:
    """A `java` of at least this version among those that Linux distributions install, or in the lab's cache.

    In the cache's folder `java`, each folder is the home of a JDK, or a conda environment that has one.
    """
    own = cache_dir() / "java"
    for home in (*sorted(JVMS.glob("*/release")), *sorted([*own.glob("*/release"), *own.glob("*/lib/jvm/release")])):
        version = parse_version(home.read_text().replace("JAVA_VERSION=", "version "))
        java = home.with_name("bin") / "java"
        if version and version >= than and os.access(java, os.X_OK):
            return str(java)
    return None


def require_legacy() -> str:
    """A `java` of version 8, from the places of `newer`. Not every build of it has a file `release`.

    Raises ConfigError when there is none.
    """
    own = cache_dir() / "java"
    for java in (*sorted(JVMS.glob("*/jre/bin/java")), *sorted(own.glob("*/jre/bin/java"))):
        if version_of(str(java)) == LEGACY:
            return str(java)
    raise ConfigError(
        f"this version's servers run only on Java {LEGACY}, and there is none in {JVMS} or {own}",
        hint=f"unpack a JDK {LEGACY} into {own / str(LEGACY)}",
        code="LAB_NO_JAVA",
    )


def require(program: str = "java") -> str:
    """The path of `java` or `javac`. Raises ConfigError when it is missing."""
    found = find(program)
    if found is None:
        where = f"JAVA_HOME ({os.environ['JAVA_HOME']})" if os.environ.get("JAVA_HOME") else "the PATH"
        raise ConfigError(f"no {program} in {where}", hint=INSTALL, code="LAB_NO_JAVA")
    return found


def parse_version(text: str) -> int | None:
    """17 of `openjdk version "17.0.15" 2025-04-15`, 8 of `java version "1.8.0_402"`."""
    match = re.search(r'version "(?:1\.)?(\d+)', text)
    return int(match[1]) if match else None


def require_version(minimum: int = MINIMUM) -> str:
    """A `java` that runs and is at least of this version: the usual one, else a newer one beside it. See LEGACY.

    Raises ConfigError when there is none.
    """
    if minimum == LEGACY:
        return require_legacy()
    java = require()
    version = version_of(java)
    if version is not None and version >= minimum:
        return java
    beside = newer(minimum) if minimum > MINIMUM else None
    if beside is None:
        raise ConfigError(
            f"{java} is Java {version or 'of an unknown version'}, and the lab's servers need {minimum} or later",
            hint=INSTALL.replace(str(MINIMUM), str(minimum))
            + (f", or unpack a JDK into {cache_dir() / 'java' / str(minimum)}" if minimum > MINIMUM else ""),
            code="LAB_NO_JAVA",
        )
    return beside


@cache
def version_of(java: str) -> int | None:
    """Which version a `java` says that it is. Raises ConfigError when it does not run."""
    try:
        done = subprocess.run(
            [java, "-version"], stdin=subprocess.DEVNULL, capture_output=True, text=True, errors="replace", timeout=30
        )
        return parse_version(done.stderr + done.stdout)
    except (OSError, subprocess.TimeoutExpired) as e:
        raise ConfigError(f"{java} does not run: {e}", hint=INSTALL, code="LAB_NO_JAVA") from e


def command(
    *, heap_mb: int, class_path: str, main: str, args: Sequence[str], options: Sequence[str], version: int | None = None
) -> list[str]:
    """The argv of a small Java server or tool. `version`: the oldest Java that runs it, where the usual may not."""
    start_mb = min(heap_mb, 32)
    return [
        require_version(version) if version else require(),
        f"-Xms{start_mb}m",
        f"-Xmx{heap_mb}m",
        *SMALL,
        *options,
        "-cp",
        class_path,
        main,
        *args,
    ]
