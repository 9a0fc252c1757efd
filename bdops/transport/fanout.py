"""Runs the same work on many hosts in parallel batches, and stops after the first batch with a failure."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from queue import Empty, SimpleQueue
from typing import Any, Generic, Literal, TypeVar

from bdops.core.model import Host
from bdops.errors import BdopsError, ExitCode, NotAuthorised, Unreachable

T = TypeVar("T")
Outcome = Literal["ok", "failed", "unreachable", "not_run"]

DEFAULT_PARALLEL = 32


@dataclass(frozen=True, slots=True)
class FanOutTarget:
    """A host and its display name, which is `cluster/host` when several clusters are selected."""

    name: str
    host: Host


@dataclass(frozen=True, slots=True, kw_only=True)
class HostResult(Generic[T]):
    """The value or error for one host. `not_run` means that an earlier batch failed."""

    target: FanOutTarget
    outcome: Outcome
    value: T | None = None
    error: BdopsError | None = None
    seconds: float | None = None


class Interrupted(BdopsError):
    """Ctrl-C was pressed while hosts were running. `results` has the hosts that had finished."""

    exit_code = ExitCode.INTERRUPTED
    default_code = "INTERRUPTED"

    def __init__(self, running: Sequence[str], results: Sequence[HostResult[Any]]) -> None:
        super().__init__("interrupted")
        self.running = tuple(running)
        self.results = tuple(results)


def fan_out(
    batches: Sequence[Sequence[FanOutTarget]],
    work: Callable[[FanOutTarget], T],
    *,
    parallel: int = DEFAULT_PARALLEL,
    failed: Callable[[T], bool] = lambda _: False,
    keep_going: bool = False,
    on_result: Callable[[HostResult[T]], None] | None = None,
) -> list[HostResult[T]]:
    """Run `work` on every host, batch by batch and `parallel` at a time. Results are in host order.

    Unless `keep_going` is set, a failed or unreachable host makes the later batches `not_run`. A BdopsError becomes a
    result, and any other error is raised. Raises Interrupted on Ctrl-C.
    """
    results: dict[str, HostResult[T]] = {}
    running: dict[str, None] = {}
    done: SimpleQueue[HostResult[T] | BaseException] = SimpleQueue()
    cancelled = threading.Event()
    stopped = False
    try:
        for batch in batches:
            if stopped:
                results |= {target.name: HostResult(target=target, outcome="not_run") for target in batch}
                continue
            for result in _run_batch(batch, work, parallel, failed, running, done, cancelled):
                results[result.target.name] = result
                if on_result:
                    on_result(result)
            stopped = not keep_going and any(results[t.name].outcome != "ok" for t in batch)
    except KeyboardInterrupt:
        cancelled.set()
        while not done.empty():
            if isinstance(late := done.get(), HostResult):
                results[late.target.name] = late
        raise Interrupted(tuple(running), tuple(results.values())) from None
    return [results[target.name] for batch in batches for target in batch]


def _run_batch(
    batch: Sequence[FanOutTarget],
    work: Callable[[FanOutTarget], T],
    parallel: int,
    failed: Callable[[T], bool],
    running: dict[str, None],
    done: SimpleQueue[HostResult[T] | BaseException],
    cancelled: threading.Event,
) -> Iterator[HostResult[T]]:
    """Yield results as they arrive. `running` tracks the active hosts, and no host starts once `cancelled` is set."""
    waiting: SimpleQueue[FanOutTarget] = SimpleQueue()
    for target in batch:
        waiting.put(target)

    def worker() -> None:
        while not cancelled.is_set():
            try:
                target = waiting.get_nowait()
            except Empty:
                return
            running[target.name] = None
            try:
                result: HostResult[T] | BaseException = _run_on_host(target, work, failed)
            except BaseException as e:
                result = e
            del running[target.name]
            done.put(result)

    # Daemon threads, so they do not keep the process alive after Ctrl-C.
    for number in range(min(parallel, len(batch))):
        threading.Thread(target=worker, name=f"host {number}", daemon=True).start()
    for _ in batch:
        result = done.get()
        if isinstance(result, BaseException):
            cancelled.set()
            raise result
        yield result


def _run_on_host(target: FanOutTarget, work: Callable[[FanOutTarget], T], failed: Callable[[T], bool]) -> HostResult[T]:
    started = time.monotonic()
    try:
        value = work(target)
    except BdopsError as e:
        is_unreachable = isinstance(e, Unreachable | NotAuthorised)
        seconds = time.monotonic() - started
        return HostResult(
            target=target, outcome="unreachable" if is_unreachable else "failed", error=e, seconds=seconds
        )
    outcome: Outcome = "failed" if failed(value) else "ok"
    return HostResult(target=target, outcome=outcome, value=value, seconds=time.monotonic() - started)


def exit_code(results: Sequence[HostResult[Any]]) -> ExitCode:
    """Return FAILED if the work failed on any host, else UNREACHABLE if a host was unreachable or denied the login."""
    outcomes = {result.outcome for result in results}
    if "failed" in outcomes:
        return ExitCode.FAILED
    return ExitCode.UNREACHABLE if "unreachable" in outcomes else ExitCode.OK


def counts(results: Sequence[HostResult[Any]]) -> dict[Outcome, int]:
    """Count the hosts by outcome."""
    order: tuple[Outcome, ...] = ("ok", "failed", "unreachable", "not_run")
    return {outcome: sum(result.outcome == outcome for result in results) for outcome in order}
