"""The preflight condition on the Java version of running servers."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from functools import partial

from bdops.collect.parallel import read_all
from bdops.core.model import Instance
from bdops.core.timeouts import request_timeout
from bdops.errors import StateUnknown
from bdops.transport.services.actions import read_process
from bdops.transport.ssh.pool import SshPool
from bdops.upgrades.upgrader import Concern

TIMEOUT_S = 30.0

# Only the process's owner may read the link `exe`. Java 8 has its `release` file above the directory `jre`.
_SCRIPT = r"""
java=$(readlink "/proc/$1/exe" || command -v -- "$(tr '\0' '\n' <"/proc/$1/cmdline" | head -n 1)") || exit 0
bin=$(dirname -- "$(readlink -f -- "$java")")
grep -hs '^JAVA_VERSION=' "$bin/../release" "$bin/../../release"
"""
_VERSION = re.compile(r'^JAVA_VERSION="?(?:1\.)?([0-9]{1,3})', re.MULTILINE)


def on_older_java(pool: SshPool, instances: Sequence[Instance], minimum: int) -> Iterator[Concern]:
    """Yield the instances whose process runs on an older Java, or on an unknown one."""
    tasks = {instance.name: partial(_read_java, pool, instance) for instance in instances}
    results = read_all(tasks, timeout_s=request_timeout(TIMEOUT_S))
    yield from (Concern(name, f"runs on Java {java}") for name, java in results.values.items() if java < minimum)
    yield from (Concern(name, error, unknown=True) for name, error in results.unread.items())


def parse_java_release(text: str) -> int | None:
    """Return the major version in a JDK's `release` file."""
    return int(match[1]) if (match := _VERSION.search(text)) else None


def _read_java(pool: SshPool, instance: Instance) -> int:
    process = read_process(pool, instance).process
    if process is None:
        raise StateUnknown("its process was not found")
    if process.pid is None:
        raise StateUnknown("its process is not visible on the host")
    done = pool.run(instance.host, ("sh", "-c", _SCRIPT, "sh", str(process.pid)), timeout_s=request_timeout(TIMEOUT_S))
    if (java := parse_java_release(done.stdout)) is None:
        raise StateUnknown(f"the Java installation of process {process.pid} cannot be read")
    return java
