"""Collects the first things to look at on an unhealthy server: its log tail, configuration files and thread dump."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import PurePosixPath

from bdops.core.model import Instance
from bdops.errors import BdopsError
from bdops.transport.services.actions import log_tail, read_process
from bdops.transport.services.managers import file_argv, stack_argv
from bdops.transport.ssh.pool import SshPool

TIMEOUT_S = 30.0
MAX_BYTES = 512 * 1024
_OWN_NAMES = ("log.txt", "stacks.txt", "process")


@dataclass(frozen=True, slots=True, kw_only=True)
class Diagnostics:
    """The diagnostics of one instance. `texts` and the reasons in `missing` are keyed by file name."""

    instance: str
    pid: int | None
    texts: Mapping[str, str]
    missing: Mapping[str, str]


def collect_diagnostics(pool: SshPool, instance: Instance, *, lines: int, stacks: bool) -> Diagnostics:
    """Collect what is available, and record failures instead of raising them. `stacks` runs the JVM's own jstack."""
    service = instance.service
    if instance.host.ssh.none or service is None:
        why = (
            "the inventory disables SSH for its host (`ssh: none`)"
            if instance.host.ssh.none
            else "the inventory has no `service` for it"
        )
        return Diagnostics(instance=instance.name, pid=None, texts={}, missing={"log.txt": f"cannot be read: {why}"})
    texts: dict[str, str] = {}
    missing: dict[str, str] = {}
    pid: int | None = None

    def read_into(name: str, argv: tuple[str, ...]) -> None:
        try:
            done = pool.run(instance.host, argv, timeout_s=TIMEOUT_S, max_output_bytes=MAX_BYTES)
        except BdopsError as e:
            missing[name] = e.message
            return
        if done.exit_status == 0:
            texts[name] = done.stdout
        else:
            missing[name] = (done.stderr.strip().splitlines() or [f"exits {done.exit_status}"])[-1]

    try:
        texts["log.txt"] = "\n".join(log_tail(pool, instance, lines)) + "\n"
        process_info = read_process(pool, instance)
        pid = process_info.process.pid if process_info.process else None
    except BdopsError as e:
        missing["log.txt" if "log.txt" not in texts else "process"] = e.message
    for path, name in _file_names(service.files).items():
        read_into(name, file_argv(service, path))
    if stacks and pid is not None:
        read_into("stacks.txt", stack_argv(service, pid))
    elif stacks:
        missing["stacks.txt"] = "no process"
    return Diagnostics(instance=instance.name, pid=pid, texts=texts, missing=missing)


def _file_names(paths: Sequence[str]) -> dict[str, str]:
    """Return each file's base name, or its whole path if another file has the same base name."""
    names = {path: PurePosixPath(path).name for path in paths}
    uses = Counter((*names.values(), *_OWN_NAMES))
    return {path: name if uses[name] == 1 else str(PurePosixPath("/", path)) for path, name in names.items()}
