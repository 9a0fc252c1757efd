"""`bdops push`: copies a file to many hosts, atomically on each."""

from __future__ import annotations

from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from bdops.cli import host_batches
from bdops.cli.application import App
from bdops.cli.options import parse_time
from bdops.cli.session import get_session
from bdops.errors import UsageError

if TYPE_CHECKING:
    from bdops.transport.fanout import FanOutTarget
    from bdops.transport.file_transfer import Copied
    from bdops.transport.ssh.pool import SshPool

app = App(help="Copy a file to hosts.")

DEFAULT_TIMEOUT_S = 600.0
DeadlineOption = Annotated[
    float | None,
    typer.Option("--timeout", metavar="TIME", parser=parse_time, help="Timeout per host (default: 10m)."),
]


@app.command()
def push(
    ctx: typer.Context,
    local: Annotated[Path, typer.Argument(metavar="FILE", help="The file on this machine.")],
    selector: host_batches.HOSTS,
    remote: Annotated[
        str, typer.Argument(metavar="PATH", help="The file or directory on the hosts, an absolute path.")
    ],
    mode: Annotated[
        str | None,
        typer.Option(
            "--mode", metavar="MODE", help="Its permissions, octal (default: those of the file that it replaces)."
        ),
    ] = None,
    parallel: host_batches.ParallelOption = 32,
    serial: host_batches.SerialOption = False,
    batch: host_batches.BatchOption = None,
    keep_going: host_batches.KeepGoingOption = False,
    own_timeout_s: DeadlineOption = None,
) -> None:
    """Copy a file to hosts.

    Shows the differences and asks first. A replaced file is kept next to the new one. Links are not followed.

    Exits 1 if a copy failed, or else 4 if a host was unreachable.

    Example: bdops push server.properties prod/kafka /etc/kafka/server.properties --mode 0640
    """
    from bdops.cli.job_runner import confirm
    from bdops.core.units import plural
    from bdops.transport.file_transfer import local_file
    from bdops.transport.file_transfer import push as push_file

    session = get_session(ctx)
    bits = _mode(mode)
    if not remote.startswith("/"):
        raise UsageError(f"the target {remote!r} is not an absolute path")
    source = local_file(local)
    batches = host_batches.select_batches(session, selector, serial=serial, batch=batch)
    timeout_s = host_batches.deadline_s(session, own_timeout_s, DEFAULT_TIMEOUT_S)

    copy = partial(push_file, source=source, target=remote, mode=bits, timeout_s=timeout_s)

    def compare(pool: SshPool, target: FanOutTarget) -> Copied:
        return copy(pool, target.host, dry_run=True)

    compared = host_batches.run_on_hosts(session, batches, compare, parallel=parallel, keep_going=True)
    planned = {result.target.name: result for result in compared}
    changes = sum(result.value.change == "changed" for result in compared if result.value)
    if session.dry_run or not changes:
        host_batches.show_copies(session, compared, "would change" if session.dry_run else "changed")
        return
    for line in host_batches.copy_lines(compared, "will change"):
        session.say(line)
    confirm(session, f"Change the file on {plural(changes, 'host')}?")

    def work(pool: SshPool, target: FanOutTarget) -> Copied:
        result = planned[target.name]
        if result.error:
            raise result.error
        return copy(pool, target.host, planned=result.value)

    results = host_batches.run_on_hosts(session, batches, work, parallel=parallel, keep_going=keep_going)
    host_batches.show_copies(session, results, "changed")


def _mode(text: str | None) -> int | None:
    if text is None:
        return None
    digits = text.removeprefix("0o")
    if not digits or any(c not in "01234567" for c in digits) or int(digits, 8) > 0o7777:
        raise UsageError(f"--mode {text} is not a mode", hint="Use an octal mode, such as --mode 0644.")
    return int(digits, 8)
