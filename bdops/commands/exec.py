"""`bdops exec`: runs a command on many hosts, and groups identical output."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bdops.cli import host_batches
from bdops.cli.application import App
from bdops.cli.options import parse_time
from bdops.cli.session import Session, get_session

if TYPE_CHECKING:
    from bdops.transport.fanout import FanOutTarget, HostResult, Interrupted
    from bdops.transport.ssh.pool import SshPool
    from bdops.transport.ssh.results import Completed

app = App(help="Run a command on hosts.")

DEFAULT_TIMEOUT_S = 60.0
# All results are held until they are folded.
_ALL_OUTPUT_BYTES = 64 << 20
_OUTPUT_BYTES = (64 << 10, 8 << 20)


@app.command()
def exec_(
    ctx: typer.Context,
    selector: host_batches.HOSTS,
    command: Annotated[list[str], typer.Argument(metavar="-- COMMAND...", help="The program and its arguments.")],
    parallel: host_batches.ParallelOption = 32,
    serial: host_batches.SerialOption = False,
    batch: host_batches.BatchOption = None,
    keep_going: host_batches.KeepGoingOption = False,
    sudo: Annotated[bool, typer.Option("--sudo", help="Run it as root, with sudo -n.")] = False,
    raw: Annotated[bool, typer.Option("--raw", help="Print the output unchanged, with any secrets in it.")] = False,
    own_timeout_s: Annotated[
        float | None,
        typer.Option("--timeout", metavar="TIME", parser=parse_time, help="Timeout per host (default: 60s)."),
    ] = None,
) -> None:
    """Run a command on hosts.

    Hosts with identical output are grouped. Exits 1 if the command failed on any host, or 4 if a host was unreachable.

    No shell interprets the command. To use one: -- sh -c 'ps | wc -l'

    Secrets in the output are shown as ***, unless you pass --raw.

    Example: bdops exec prod/kafka --batch 1,10%,50% -- systemctl is-active kafka
    """
    from bdops.core.redaction import Verbatim, redact_config
    from bdops.transport.fanout import Interrupted, exit_code

    session = get_session(ctx)
    batches = host_batches.select_batches(session, selector, serial=serial, batch=batch)
    count = sum(len(each) for each in batches)
    argv = ["sudo", "-n", "--", *command] if sudo else command
    if session.dry_run:
        _show_batches(session, batches, argv)
        return
    least, most = _OUTPUT_BYTES
    limit = min(most, max(least, _ALL_OUTPUT_BYTES // count))
    timeout_s = host_batches.deadline_s(session, own_timeout_s, DEFAULT_TIMEOUT_S)

    def work(pool: SshPool, target: FanOutTarget) -> Completed:
        done = pool.run(target.host, argv, timeout_s=timeout_s, max_output_bytes=limit)
        output = Verbatim if raw else redact_config
        return replace(done, stdout=output(done.stdout), stderr=output(done.stderr))

    try:
        results = host_batches.run_on_hosts(
            session, batches, work, parallel=parallel, keep_going=keep_going, failed=lambda done: done.exit_status != 0
        )
    except Interrupted as e:
        _report_interruption(session, e)
        raise
    if session.output == "table":
        _show_folded(results)
        session.say(host_batches.summary(results))
    else:
        _show_data(session, results, argv)
    session.exit_code = exit_code(results)


def _report_interruption(session: Session, e: Interrupted) -> None:
    """Show the finished results, and add the hosts where the command may still be running to the error."""
    if session.output == "table":
        _show_folded(e.results)
    if e.running:
        e.message = f"interrupted; the command may still run on {host_batches.folded(e.running)}"
    e.data = {"hosts": [_row(result) for result in e.results], "running": list(e.running)}


def _show_batches(session: Session, batches: Sequence[Sequence[FanOutTarget]], argv: Sequence[str]) -> None:
    from bdops.core.report import Column, Report, Table
    from bdops.core.shell import command

    rows = [
        {"batch": n, "hosts": host_batches.folded([t.name for t in b]), "count": len(b)}
        for n, b in enumerate(batches, 1)
    ]
    session.show(
        Report(
            summary=f"would run there: {command('', *argv)}",
            facts={"_argv": list(argv)},
            tables=(Table(name="batches", columns=(Column("batch"), Column("hosts"), Column("count")), rows=rows),),
        )
    )


def _show_folded(results: Sequence[HostResult[Completed]]) -> None:
    """Print one block for each distinct result, in order of first appearance."""
    groups: dict[tuple[int, str, str, bool], list[str]] = {}
    for result in results:
        if done := result.value:
            key = (done.exit_status, done.stdout, done.stderr, done.truncated)
            groups.setdefault(key, []).append(result.target.name)
    for (exit_status, stdout, stderr, truncated), names in groups.items():
        print(f"{host_batches.folded(names)}{f' (exit {exit_status})' if exit_status else ''}:")
        for text in (stdout, stderr):
            if text:
                print(text, end="" if text.endswith("\n") else "\n")
        if truncated:
            print("(output truncated)")
    host_batches.print_errors(results)


def _row(result: HostResult[Completed]) -> dict[str, Any]:
    done = result.value
    return {
        **host_batches.result_row(result),
        "exit_status": done and done.exit_status,
        "stdout": done and done.stdout,
        "stderr": done and done.stderr,
        "truncated": bool(done and done.truncated),
    }


def _show_data(session: Session, results: Sequence[HostResult[Completed]], argv: Sequence[str]) -> None:
    from bdops.core.report import Column, Report, Table
    from bdops.transport.fanout import counts

    bad = any(result.outcome != "ok" for result in results)
    session.show(
        Report(
            status="failed" if bad else "ok",
            summary=host_batches.summary(results),
            facts={"argv": list(argv), "counts": counts(results)},
            tables=(Table(name="hosts", columns=(Column("host"),), rows=(_row(result) for result in results)),),
        )
    )
