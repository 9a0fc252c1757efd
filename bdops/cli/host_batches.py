"""The shared parts of exec, push and pull: host selection, batching and output."""

from __future__ import annotations

import sys
import time
from collections.abc import Callable, Collection, Sequence
from typing import TYPE_CHECKING, Annotated, Any, TypeVar

import typer

from bdops.cli.session import Session
from bdops.core.units import plural
from bdops.errors import Unreachable, UsageError

if TYPE_CHECKING:
    from bdops.core.model import Host
    from bdops.transport.fanout import FanOutTarget, HostResult
    from bdops.transport.file_transfer import Copied
    from bdops.transport.ssh.pool import SshPool

T = TypeVar("T")

HOSTS = Annotated[
    str, typer.Argument(metavar="SELECTOR", help="Hosts, or the servers on them: node[1-3], prod/kafka, rack:r1.")
]
ParallelOption = Annotated[
    int, typer.Option("--parallel", metavar="N", min=1, max=256, help="Maximum number of hosts at a time.")
]
SerialOption = Annotated[
    bool, typer.Option("--serial", help="Run on one host at a time, and stop at the first failure.")
]
BatchOption = Annotated[
    str | None,
    typer.Option(
        "--batch",
        metavar="SIZES",
        help="Batch sizes, such as 1,10%,50%. The last size repeats. Stop after a batch in which a host failed.",
    ),
]
KeepGoingOption = Annotated[bool, typer.Option("--keep-going", help="Continue after a failed batch.")]


def select_batches(
    session: Session, selector: str, *, serial: bool = False, batch: str | None = None
) -> list[Sequence[FanOutTarget]]:
    """Split the selected hosts into batches: all at once, one by one, or in the requested sizes."""
    from bdops.inventory.selectors import select_cluster_hosts
    from bdops.transport.batches import batch_sizes, split
    from bdops.transport.fanout import FanOutTarget

    if serial and batch:
        raise UsageError("--serial and --batch cannot be combined")
    chosen = select_cluster_hosts(session.inventory(), selector, cluster=session.cluster)
    several = len({cluster for cluster, _ in chosen}) > 1
    targets = [FanOutTarget(f"{cluster}/{host.name}" if several else host.name, host) for cluster, host in chosen]
    try:
        sizes = batch_sizes("1" if serial else batch or "100%", len(targets))
    except ValueError as e:
        raise UsageError(f"--batch: {e}", hint="Example: --batch 1,10%,50%") from None
    return split(targets, sizes)


def run_on_hosts(
    session: Session,
    batches: Sequence[Sequence[FanOutTarget]],
    work: Callable[[SshPool, FanOutTarget], T],
    *,
    parallel: int,
    keep_going: bool = False,
    failed: Callable[[T], bool] = lambda _: False,
) -> list[HostResult[T]]:
    """Run `work` on every host, with one connection each. Raises Interrupted, or Unreachable if no host has SSH."""
    from bdops.transport.fanout import fan_out
    from bdops.transport.ssh.pool import SshPool

    hosts = [host for cluster in session.inventory().clusters for host in cluster.hosts]
    count = sum(len(batch) for batch in batches)
    require_logins([target.host for batch in batches for target in batch])
    in_batches = f" in {len(batches)} batches" if len(batches) > 1 else ""
    session.say(f"on {plural(count, 'host')}{in_batches} of {session.inventory().source}")
    progress = _Progress(count)
    with SshPool(hosts) as pool:

        def on_host(target: FanOutTarget) -> T:
            try:
                return work(pool, target)
            finally:
                pool.release(target.host)

        try:
            return fan_out(
                batches, on_host, parallel=parallel, failed=failed, keep_going=keep_going, on_result=progress.count
            )
        finally:
            progress.clear()


def require_logins(hosts: Collection[Host]) -> None:
    """Raise Unreachable (SSH_NONE) if SSH is disabled for all of these hosts."""
    from bdops.transport.ssh.pool import NONE

    if hosts and all(host.ssh.none for host in hosts):
        raise Unreachable(
            "the inventory disables SSH for these hosts (`ssh: none`). Nothing was done",
            hint="This command needs SSH. If it is available, remove `ssh: none` from the inventory.",
            code=NONE,
        )


def deadline_s(session: Session, own_s: float | None, default_s: float) -> float:
    """Return the timeout per host: the command's own `--timeout`, else the common one if it was given."""
    return own_s or (session.timeout_s if "timeout_s" in session.given else default_s)


def folded(names: Sequence[str]) -> str:
    """Fold host names into ranges such as `node[1-3]`, per cluster."""
    from bdops.inventory.ranges import fold

    by_cluster: dict[str, list[str]] = {}
    for name in names:
        cluster, slash, host = name.rpartition("/")
        by_cluster.setdefault(cluster + slash, []).append(host)
    return ",".join(cluster + fold(hosts) for cluster, hosts in by_cluster.items())


def summary(results: Sequence[HostResult[Any]], words: str = "ok") -> str:
    """Return a line such as `5 hosts: 3 ok, 1 failed, 1 unreachable`."""
    from bdops.transport.fanout import counts

    totals = {(words if name == "ok" else name.replace("_", " ")): n for name, n in counts(results).items()}
    return f"{plural(len(results), 'host')}: " + (", ".join(f"{n} {name}" for name, n in totals.items() if n) or "none")


def result_row(result: HostResult[Any]) -> dict[str, Any]:
    """Return the JSON fields that all commands report for a host."""
    error = result.error
    return {
        "host": result.target.name,
        "address": result.target.host.address,
        "outcome": result.outcome,
        "seconds": None if result.seconds is None else round(result.seconds, 3),
        "error": error and {"code": error.code, "message": error.message, "hint": error.hint, "where": error.where},
    }


def print_errors(results: Sequence[HostResult[Any]]) -> None:
    """Print each distinct error once with its hosts, followed by the hosts that were skipped."""
    from bdops.core.sanitize import sanitize
    from bdops.render.text import TextWriter

    page = TextWriter(sys.stdout)
    groups: dict[tuple[str, str], list[HostResult[Any]]] = {}
    for result in results:
        if result.error:
            groups.setdefault((result.outcome, result.error.message), []).append(result)
    for (outcome, message), same in groups.items():
        page.line(f"{folded([r.target.name for r in same])} ({outcome}): {sanitize(message, lines=True)}")
        if (error := same[0].error) and error.hint:
            page.hint(error.hint + (f" (for {same[0].target.name})" if len(same) > 1 else ""), 2)
    if skipped := [r.target.name for r in results if r.outcome == "not_run"]:
        print(f"{folded(skipped)} (not run)")


def copy_lines(results: Sequence[HostResult[Copied]], changed: str) -> list[str]:
    """Return a line for each group of hosts with the same result, followed by their diff."""
    from bdops.core.sanitize import sanitize

    groups: dict[tuple[str, tuple[str, ...]], list[str]] = {}
    for result in results:
        if copied := result.value:
            word = changed if copied.change == "changed" else copied.change
            saved = f"; the old file is {copied.saved_as}" if copied.saved_as else ""
            groups.setdefault((f"{copied.path} {word}{saved}", copied.diff), []).append(result.target.name)
    return [sanitize(line) for (text, diff), names in groups.items() for line in (f"{folded(names)}: {text}", *diff)]


def show_copies(session: Session, results: Sequence[HostResult[Copied]], changed: str) -> None:
    """Show the results of file copies and set the exit code. `changed` labels the files that were copied."""
    from bdops.core.report import Column, Report, Table
    from bdops.transport.fanout import counts, exit_code

    done = [r.value for r in results if r.value]
    new = sum(copied.change == "changed" for copied in done)
    parts = [f"{new} {changed}", f"{len(done) - new} unchanged"]
    parts += [f"{n} {name.replace('_', ' ')}" for name, n in counts(results).items() if n and name != "ok"]
    words = f"{plural(len(results), 'host')}: {', '.join(parts)}"
    rows = [
        {
            **result_row(result),
            "change": result.value and result.value.change,
            "path": result.value and result.value.path,
            "size_bytes": result.value and result.value.size_bytes,
            "verified": result.value and result.value.verified,
            "saved_as": result.value and result.value.saved_as,
            "diff": result.value and list(result.value.diff),
        }
        for result in results
    ]
    if session.output == "table":
        for line in copy_lines(results, changed):
            print(line)
        print_errors(results)
        session.say(words)
    else:
        bad = any(result.outcome != "ok" for result in results)
        table = Table(name="hosts", columns=(Column("host"),), rows=rows)
        session.show(
            Report(status="failed" if bad else "ok", summary=words, facts={"counts": counts(results)}, tables=(table,))
        )
    session.exit_code = exit_code(results)


class _Progress:
    """Shows the number of finished hosts on the terminal's status line."""

    def __init__(self, total: int) -> None:
        from bdops.render.status import get_status_line

        self._total = total
        self._done = 0
        self._bad = 0
        self._started = time.monotonic()
        self._line = get_status_line(sys.stderr)
        if self._line:
            # Within a playbook, the job owns the status line.
            self._line.progress = self._line.progress or self._text

    def count(self, result: HostResult[Any]) -> None:
        self._done += 1
        self._bad += result.outcome != "ok"

    def clear(self) -> None:
        if self._line and self._line.progress == self._text:
            self._line.progress = None
            self._line.erase()

    def _text(self) -> str:
        from bdops.render.status import progress_text

        bad = f"{self._bad} failed" if self._bad else ""
        text = progress_text(self._done, self._total, time.monotonic() - self._started, bad)
        return f"{text} | waiting for {plural(self._total - self._done, 'host')}"
