"""`bdops pull`: copies one file from many hosts, into a directory per host."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from bdops.cli import host_batches
from bdops.cli.application import App
from bdops.cli.session import get_session
from bdops.commands.push import DEFAULT_TIMEOUT_S, DeadlineOption

if TYPE_CHECKING:
    from bdops.transport.fanout import FanOutTarget
    from bdops.transport.file_transfer import Copied
    from bdops.transport.ssh.pool import SshPool

app = App(help="Copy a file from hosts.")


@app.command(reads=True)
def pull(
    ctx: typer.Context,
    selector: host_batches.HOSTS,
    remote: Annotated[str, typer.Argument(metavar="PATH", help="The file on the hosts, an absolute path.")],
    folder: Annotated[Path, typer.Argument(metavar="FOLDER", help="The directory for the copies: FOLDER/HOST/NAME.")],
    parallel: host_batches.ParallelOption = 32,
    own_timeout_s: DeadlineOption = None,
) -> None:
    """Copy a file from hosts.

    Each copy is saved as FOLDER/HOST/NAME. Exits 1 if a copy failed, or else 4 if a host was unreachable.

    Example: bdops pull prod/kafka /var/log/kafka/server.log logs
    """
    from bdops.transport.file_transfer import pull as pull_file

    session = get_session(ctx)
    batches = host_batches.select_batches(session, selector)
    timeout_s = host_batches.deadline_s(session, own_timeout_s, DEFAULT_TIMEOUT_S)

    def work(pool: SshPool, target: FanOutTarget) -> Copied:
        return pull_file(pool, target.host, remote, folder / target.name, timeout_s=timeout_s)

    results = host_batches.run_on_hosts(session, batches, work, parallel=parallel)
    host_batches.show_copies(session, results, "changed")
