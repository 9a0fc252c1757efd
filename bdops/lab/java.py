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
"""A server that needs this Java version runs on no later one."""
JVMS = Path("/usr/lib/jvm")
INSTALL = "apt-get install openjdk-17-jdk-headless (Fedora: dnf install java-17-openjdk-devel), or set JAVA_HOME"

# The serial collector and the C1 compiler halve the memory and the startup time.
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
    """Return `java` or `javac` from JAVA_HOME, or else from the PATH."""
    home = os.environ.get("JAVA_HOME")
    if home:
        candidate = Path(home) / "bin" / program
        return str(candidate) if os.access(candidate, os.X_OK) else None
    return shutil.which(program)


def newer(than: int) -> str | None:
    """Return a `java` of at least this version from /usr/lib/jvm or the lab's cache.

    Each directory under `java` in the cache is a JDK home, or a conda environment with one.
    """
    own = cache_dir() / "java"
    for home in (*sorted(JVMS.glob("*/release")), *sorted([*own.glob("*/release"), *own.glob("*/lib/jvm/release")])):
        version = parse_version(home.read_text().replace("JAVA_VERSION=", "version "))
        java = home.with_name("bin") / "java"
        if version and version >= than and os.access(java, os.X_OK):
            return str(java)
    return None


def require_legacy() -> str:
    """Return a Java 8 from the same places as `newer`. Raises ConfigError if there is none.

    Not every build has a `release` file, so each candidate is run.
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
    """Return the path of `java` or `javac`. Raises ConfigError if it is missing."""
    path = find(program)
    if path is None:
        where = f"JAVA_HOME ({os.environ['JAVA_HOME']})" if os.environ.get("JAVA_HOME") else "the PATH"
        raise ConfigError(f"no {program} in {where}", hint=INSTALL, code="LAB_NO_JAVA")
    return path


def parse_version(text: str) -> int | None:
    """Return 17 for `openjdk version "17.0.15" 2025-04-15`, and 8 for `java version "1.8.0_402"`."""
    match = re.search(r'version "(?:1\.)?(\d+)', text)
    return int(match[1]) if match else None


def require_version(minimum: int = MINIMUM) -> str:
    """Return the default `java` if it is new enough, or else another one. Raises ConfigError if there is none."""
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
    """Return the version that a `java` reports. Raises ConfigError if it does not run."""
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
    """Return the argv of a small Java server or tool. `version` is the minimum, if the default Java may be too old."""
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
