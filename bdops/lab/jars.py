"""Servers from Maven Central: resolved once by mvn, with pinned versions, into a cache that all labs share."""

from __future__ import annotations

import hashlib
import os
import shutil
import subprocess
import tempfile
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from xml.sax.saxutils import escape

from bdops.errors import ConfigError, OperationFailed
from bdops.lab.model import ProgressCallback
from bdops.storage.directories import private_folder

COPY = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies"
RESOLVE_TIMEOUT_S = 1800


@dataclass(frozen=True, slots=True)
class Coordinate:
    """A Maven coordinate, `group:artifact:version[:type[:classifier]]`. The default type is `jar`.

    Each trailing ` -GROUP` excludes the dependencies in that group.
    """

    group: str
    artifact: str
    version: str
    type: str = "jar"
    classifier: str = ""
    without: tuple[str, ...] = ()

    @classmethod
    def parse(cls, text: str) -> Coordinate:
        named, *without = text.split(" -")
        parts = named.split(":")
        if len(parts) not in (3, 4, 5) or not all(parts):
            raise ValueError(f"{text!r} is not group:artifact:version[:type]")
        group, artifact, version, *rest = parts
        return cls(group, artifact, version, rest[0] if rest else "jar", "".join(rest[1:]), tuple(without))

    @property
    def file_name(self) -> str:
        return f"{self.artifact}-{self.version}{'-' if self.classifier else ''}{self.classifier}.{self.type}"


def cache_directory(name: str, artifacts: Sequence[str], cache: Path) -> Path:
    """Return the cache directory of these artifacts, which may not exist yet. Each version has its own."""
    key = hashlib.sha256("\n".join([COPY, *sorted(artifacts)]).encode()).hexdigest()[:12]
    return cache / "jars" / f"{name}-{key}"


def is_resolved(name: str, artifacts: Sequence[str], cache: Path) -> bool:
    return cache_directory(name, artifacts, cache).is_dir()


def pom(name: str, artifacts: Sequence[str]) -> str:
    """Return a project that depends on exactly these artifacts. Artifacts other than jars come without dependencies."""
    dependencies = []
    for coordinate in map(Coordinate.parse, artifacts):
        exclusions = "".join(
            f"<exclusion><groupId>{escape(group)}</groupId><artifactId>*</artifactId></exclusion>"
            for group in (coordinate.without if coordinate.type == "jar" else ("*",))
        )
        extra = f"<exclusions>{exclusions}</exclusions>" if exclusions else ""
        extra += f"<classifier>{escape(coordinate.classifier)}</classifier>" if coordinate.classifier else ""
        dependencies.append(
            f"    "
            f"<dependency><groupId>{escape(coordinate.group)}</groupId><artifactId>{escape(coordinate.artifact)}</artifactId>"
            f"<version>{escape(coordinate.version)}</version><type>{escape(coordinate.type)}</type>{extra}</dependency>"
        )
    return "\n".join(
        [
            '<project xmlns="http://maven.apache.org/POM/4.0.0">',
            "  <modelVersion>4.0.0</modelVersion>",
            f"  <groupId>bdops.lab</groupId><artifactId>{escape(name)}</artifactId><version>1</version>",
            "  <packaging>pom</packaging>",
            "  <dependencies>",
            *dependencies,
            "  </dependencies>",
            "</project>",
            "",
        ]
    )


def resolve(name: str, artifacts: Sequence[str], *, cache: Path, say: ProgressCallback) -> Path:
    """Return the directory with these artifacts and their runtime dependencies. Fetch them if necessary.

    Several processes may call this at once, and a killed call leaves nothing that looks finished. Raises ConfigError if
    mvn is missing, and OperationFailed with mvn's last lines if it fails.
    """
    from filelock import FileLock

    folder = cache_directory(name, artifacts, cache)
    if folder.is_dir():
        return folder
    jars = private_folder(folder.parent)
    # One lock covers all artifacts, because Maven's local repository is not safe for concurrent downloads.
    with FileLock(jars / ".lock"):
        if folder.is_dir():
            return folder
        mvn = shutil.which("mvn")
        if mvn is None:
            raise ConfigError(
                f"mvn is needed to fetch the jars of {name}, and is not on the PATH",
                hint="apt-get install maven (Fedora: dnf install maven)",
                code="LAB_NO_MAVEN",
            )
        say(f"fetching the jars of {name} with mvn, once")
        work = Path(tempfile.mkdtemp(prefix=f".{name}-", dir=jars))
        try:
            (work / "pom.xml").write_text(pom(name, artifacts))
            _run_mvn(mvn, name, work)
            os.rename(work / "jars", folder)  # noqa: PTH104 - atomic, and never onto another folder's content
        finally:
            shutil.rmtree(work, ignore_errors=True)
    return folder


def _run_mvn(mvn: str, name: str, work: Path) -> None:
    argv = [mvn, "-B", "-q", "-f", str(work / "pom.xml"), COPY, "-DincludeScope=runtime"]
    try:
        done = subprocess.run(
            [*argv, f"-DoutputDirectory={work / 'jars'}"],
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            errors="replace",
            timeout=RESOLVE_TIMEOUT_S,
        )
    except subprocess.TimeoutExpired as e:
        raise OperationFailed(
            f"mvn did not fetch the jars of {name} within {RESOLVE_TIMEOUT_S} s",
            hint="Check that Maven Central is reachable.",
        ) from e
    if done.returncode != 0 or not (work / "jars").is_dir():
        lines = [line for line in done.stdout.splitlines() if line.strip()]
        raise OperationFailed(
            f"mvn could not fetch the jars of {name}:\n  " + "\n  ".join(lines[-15:]),
            hint="Check that Maven Central, or the mirror in ~/.m2/settings.xml, is reachable.",
            code="LAB_JARS",
        )


def class_path(folder: Path) -> str:
    """Return all jars of a directory, in a stable order, as a Java class path."""
    return ":".join(str(jar) for jar in sorted(folder.glob("*.jar")))
