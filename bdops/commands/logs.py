"""`bdops logs`: reads server logs from their hosts."""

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

app = App(help="Show or follow server logs.")

MAX_SERVERS = 32
WAITING_LINES = 10_000
"""The number of lines that are buffered for a slow reader. Further lines wait on the hosts."""


@app.command(reads=True)
def logs(
    ctx: typer.Context,
    selector: Annotated[
        str, typer.Argument(metavar="SELECTOR", help="The servers: kafka/node4, hdfs/node1/namenode, node4, zk.")
    ],
    follow: Annotated[bool, typer.Option("--follow", "-f", help="Print new lines until Ctrl-C.")] = False,
    lines: Annotated[
        int,
        typer.Option(
            "--lines", "--tail", "-n", metavar="N", min=0, max=100_000, help="The number of lines from the end."
        ),
    ] = 100,
    of_service: Annotated[
        bool, typer.Option("--service", help="Show the service manager's log, which records how a process exited.")
    ] = False,
) -> None:
    """Show or follow server logs.

    Reads the server's log file over SSH, or else the service manager's or container's log. With several servers, each
    line starts with the server's name. Secrets are redacted.

    Example: bdops logs kafka/node4 -f
    """
    from bdops.inventory.selectors import select

    session = get_session(ctx)
    instances = select(session.inventory(), selector, cluster=session.cluster)
    if len(instances) > MAX_SERVERS:
        raise UsageError(
            f"{selector} matches {len(instances)} servers, and the limit is {MAX_SERVERS}",
            hint=f"Select fewer, as in `{command('bdops logs', instances[0].name)}`.",
        )
    if follow and session.output != "table":
        raise UsageError(f"--follow cannot be combined with -o {session.output}", hint="Remove one of the options.")
    errors = (_follow if follow else _show)(session, instances, lines, of_service)
    if errors:
        session.exit_code = max(e.exit_code for e in errors)


def _prefixes(instances: Sequence[Instance]) -> dict[str, str]:
    """Return each server's line prefix: its name without the parts that all share, or nothing for a single server."""
    if len(instances) == 1:
        return {instances[0].name: ""}
    shared = sum(len({tuple(i.name.split("/")[:n]) for i in instances}) == 1 for n in (1, 2))
    names = {i.name: i.name.split("/", shared)[-1] for i in instances}
    width = max(map(len, names.values()))
    return {whole: f"{name:<{width}} | " for whole, name in names.items()}


def _report_failure(session: Session, error: Exception, servers: int) -> BdopsError:
    """Raise the error of a single server. With several servers, print it and return it."""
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
            tail = last_lines(pool, source, count, timeout_s=session.timeout_s)
        return {"source": str(source), "lines": [safe_line(line) for line in tail], "error": None}

    prefixes, rows, errors = _prefixes(instances), [], []
    # sshd drops connections when more than ten are waiting to authenticate, also on a jump host.
    with ThreadPoolExecutor(8) as threads:
        for instance, future in [(i, threads.submit(read, i)) for i in instances]:
            try:
                row = future.result()
            except BdopsError as e:
                errors.append(_report_failure(session, e, len(instances)))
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
    """Follow logs until all have failed, or until Ctrl-C, which is the normal way to end."""
    from functools import partial

    from bdops.cli.server_access import follow_logs

    session.doing(None)  # A quiet log should print nothing.
    waiting: Queue[tuple[str, Any]] = Queue(WAITING_LINES)
    prefixes = _prefixes(instances)
    errors: list[BdopsError] = []
    with ExitStack() as stack, suppress(KeyboardInterrupt):
        for i in instances:
            receive = partial(lambda name, item: waiting.put((name, item)), i.name)
            stack.enter_context(follow_logs(session, i, count, receive, of_service=of_service))
        while len(errors) < len(instances):
            if waiting.empty():
                sys.stdout.flush()
            name, item = waiting.get()
            if isinstance(item, str):
                sys.stdout.write(f"{prefixes[name]}{item}\n")
            elif isinstance(item, Exception):
                errors.append(_report_failure(session, item, len(instances)))
            else:
                session.say(f"{name}: following {item}")
    return errors
