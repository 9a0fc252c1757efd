"""`bdops logs`: the logs of servers, from their hosts."""

from __future__ import annotations

import sys
from collections.abc import Sequence
from contextlib import ExitStack, suppress
from queue import Queue
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bdops.cli.application import App
from bdops.cli.session import Session, get_session
from bdops.core.shell import command
from bdops.errors import BdopsError, UsageError

if TYPE_CHECKING:
    from bdops.core.model import Instance

app = App(help="Show or follow the logs of servers.")

MAX_SERVERS = 32
WAITING_LINES = 10_000
"""When so many lines wait for a slow reader, the servers' lines wait on their hosts."""


@app.command(reads=True)
def logs(
    ctx: typer.Context,
    selector: Annotated[
        str, typer.Argument(metavar="SELECTOR", help="Whose logs: kafka/node4, hdfs/node1/namenode, node4, zk.")
    ],
    follow: Annotated[bool, typer.Option("--follow", "-f", help="Go on with each new line, until Ctrl-C.")] = False,
    lines: Annotated[
        int,
        typer.Option("--lines", "--tail", "-n", metavar="N", min=0, max=100_000, help="How many lines from the end."),
    ] = 100,
    of_service: Annotated[
        bool, typer.Option("--service", help="Show the service manager's log, which tells how a process ended.")
    ] = False,
) -> None:
    """Show the end of a server's log, or follow it. With several servers each line begins with whose it is.

    It reads the server's own file over SSH, or else the log of its service manager. Secrets are hidden.

    Example: bdops logs kafka/node4 -f
    """
    from bdops.inventory.selectors import select

    session = get_session(ctx)
    instances = select(session.inventory(), selector, cluster=session.cluster)
    if len(instances) > MAX_SERVERS:
        raise UsageError(
            f"{selector} names {len(instances)} servers, and this reads the logs of {MAX_SERVERS} at the most",
            hint=f"name fewer: {command('bdops logs', instances[0].name)}",
        )
    if follow and session.output != "table":
        raise UsageError(f"--follow prints lines, and not -o {session.output}", hint="leave out one of them")
    errors = (_follow if follow else _show)(session, instances, lines, of_service)
    if errors:
        session.exit_code = max(e.exit_code for e in errors)


def _prefixes(instances: Sequence[Instance]) -> dict[str, str]:
    """What each line begins with: nothing for one server, else its name without the parts that all share."""
    if len(instances) == 1:
        return {instances[0].name: ""}
    shared = sum(len({tuple(i.name.split("/")[:n]) for i in instances}) == 1 for n in (1, 2))
    names = {i.name: i.name.split("/", shared)[-1] for i in instances}
    width = max(map(len, names.values()))
    return {whole: f"{name:<{width}} | " for whole, name in names.items()}


def _tell_failure(session: Session, error: Exception, servers: int) -> BdopsError:
    """The error of the only server is the command's. One of several is told, and the others go on."""
    if servers == 1 or not isinstance(error, BdopsError):
        raise error
    session.say(f"error: {error.where}: {error.message}" + (f"\n  hint: {error.hint}" if error.hint else ""))
    return error


def _show(session: Session, instances: Sequence[Instance], count: int, of_service: bool) -> list[BdopsError]:
    from concurrent.futures import ThreadPoolExecutor

    from bdops.cli.server_access import open_log_source, safe_line, ssh_pool
    from bdops.core.report import Column, Report, Table
    from bdops.transport.remote_logs import last_lines

    def read(instance: Instance) -> dict[str, Any]:
        with ssh_pool(session, instance) as pool:
            source = open_log_source(session, pool, instance, of_service=of_service)
            found = last_lines(pool, source, count, timeout_s=session.timeout_s)
        return {"source": str(source), "lines": [safe_line(line) for line in found], "error": None}

    prefixes, rows, errors = _prefixes(instances), [], []
    # Few at a time: sshd drops connections when more than ten wait to be let in, also on a jump host.
    with ThreadPoolExecutor(8) as threads:
        for instance, reading in [(i, threads.submit(read, i)) for i in instances]:
            try:
                row = reading.result()
            except BdopsError as e:
                errors.append(_tell_failure(session, e, len(instances)))
                row = {"source": None, "lines": None, "error": e.message}
            rows.append({"instance": instance.name, **row})
            if session.output == "table" and row["source"]:
                session.say(f"{instance.name}: {row['source']}" + ("" if row["lines"] or not count else " is empty"))
                sys.stdout.writelines(f"{prefixes[instance.name]}{line}\n" for line in row["lines"])
                sys.stdout.flush()
    if session.output != "table":
        table = Table(name="logs", columns=(Column("instance"),), rows=rows)
        session.show(Report(status="failed" if errors else "ok", tables=(table,)))
    return errors


def _follow(session: Session, instances: Sequence[Instance], count: int, of_service: bool) -> list[BdopsError]:
    """Returns when no log can be followed any more, or at Ctrl-C: that is how this ends, and no error."""
    from functools import partial

    from bdops.cli.server_access import follow_logs

    session.doing(None)  # silence is what a quiet log looks like
    waiting: Queue[tuple[str, Any]] = Queue(WAITING_LINES)
    prefixes = _prefixes(instances)
    errors: list[BdopsError] = []
    with ExitStack() as stack, suppress(KeyboardInterrupt):
        for i in instances:
            tell = partial(lambda name, what: waiting.put((name, what)), i.name)
            stack.enter_context(follow_logs(session, i, count, tell, of_service=of_service))
        while len(errors) < len(instances):
            if waiting.empty():
                sys.stdout.flush()
            name, what = waiting.get()
            if isinstance(what, str):
                sys.stdout.write(f"{prefixes[name]}{what}\n")
            elif isinstance(what, Exception):
                errors.append(_tell_failure(session, what, len(instances)))
            else:
                session.say(f"{name}: following {what}")
    return errors
