"""The arguments of a playbook step. They let the job run the step without the playbook file."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any


@dataclass(frozen=True, slots=True, kw_only=True)
class Wait:
    """A condition to poll for: no check is worse than `at_most`, or one is at least as bad as `at_least`.

    `codes` are patterns that select the checks. Without them, all checks count.
    """

    selector: str | None = None
    codes: tuple[str, ...] = ()
    at_most: str = "ok"
    at_least: str | None = None
    timeout_s: float
    interval_s: float


@dataclass(frozen=True, slots=True, kw_only=True)
class PlaybookArguments:
    """A playbook step as stored in a plan. One of `do`, `wait`, `approve`, `say` and `archive` is set.

    `do` is an operation with the options `given`, and `reads` means that it changes nothing. `left` lists the fields
    whose templates are rendered when the step is reached, from earlier results and `context`. `late` is the reason why
    the step cannot be planned in advance. `key` is the loop item. `exit_codes` are the accepted results of a read-only
    operation. With `go_on`, a failure is recorded and the playbook continues. `where` is file:line.
    """

    do: str | None = None
    reads: bool = False
    given: Mapping[str, Any] = field(default_factory=dict)
    wait: Wait | None = None
    approve: str | None = None
    say: str | None = None
    archive: str | None = None
    when: str | None = None
    late: str | None = None
    left: tuple[str, ...] = ()
    register: str | None = None
    key: str | None = None
    exit_codes: tuple[int, ...] = (0,)
    go_on: bool = False
    where: str
    context: Mapping[str, Any] = field(default_factory=dict)
