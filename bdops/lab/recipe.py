"""What a lab recipe tells the lab: which jars, which programs on which host, how to bring them up and break them.

A recipe is the constant RECIPE of `bdops.components.<component>.lab.recipe`. The lab (bdops.lab.lab) owns hosts,
supervisord, sshd, jars, folders and the state file; a recipe owns what is particular to its servers.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from bdops.lab.model import Program, ProgressCallback, Release

if TYPE_CHECKING:
    from bdops.lab.lab import Lab


Change = Callable[["Lab", str | None], None]
"""Breaks or heals something in a lab, on a target (an instance) where one is given."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Fault:
    """Something to break on demand. `break_it` and `heal` get the lab and the target (an instance or None).

    `shows` are the check codes that must turn non-OK while the fault is in. Both calls return when the
    server itself shows the effect, or raise OperationFailed.
    """

    name: str
    help: str
    shows: tuple[str, ...]
    inject: Change
    heal: Change


class Faults(list[Fault]):
    """The faults of one component: `@FAULTS.add(...)` stands above the function that breaks something."""

    def add(self, name: str, *, shows: tuple[str, ...], heal: Change) -> Callable[[Change], Change]:
        """The fault's help is the first sentence of the function's docstring."""

        def added(inject: Change) -> Change:
            first = (inject.__doc__ or name).partition("\n\n")[0].rstrip(".")
            help = " ".join((first[0].lower() + first[1:]).split())
            self.append(Fault(name=name, help=help, shows=shows, inject=inject, heal=heal))
            return inject

        return added


@dataclass(frozen=True, slots=True, kw_only=True)
class Recipe:
    """How one component runs in a lab.

    optional: it is started only where it is named, and not by a plain `lab up`.
    releases: the versions that there are; the first one is started where none is named.
    ports: every port that a host's servers listen on, by host name; checked to be free before anything starts.
    prepare: write configuration files and format what is new; must keep the data of an earlier run.
    programs: all server processes.
    start: start the programs in the right order and return when the *service* serves (asked of its own API).
    inventory: this component's section of the lab's inventory (`clusters.<lab>.components.<name>`).
    load: write real data; sizes scale with `factor` (1: enough for the demo, within seconds).
    stop: for servers that must not all stop at once; called before the programs that still run are stopped together.
    healthy: None when the service serves and no fault is in it, else what is wrong; asked after each test module.

    Files that a server needs at run time are kept below `lab.folder_of(component, host)`. A server that refuses to
    run as root gets its argv through `lab.unprivileged(argv)`, which keeps the right to the lab's folders.
    """

    name: str
    title: str
    memory_mb: int
    ports: Mapping[str, Sequence[int]]
    optional: bool = False
    releases: Sequence[Release] = (Release(),)
    prepare: Callable[[Lab, ProgressCallback], None] = lambda lab, say: None
    programs: Callable[[Lab], Sequence[Program]]
    start: Callable[[Lab, ProgressCallback], None]
    inventory: Callable[[Lab], Mapping[str, Any]]
    load: Callable[[Lab, float, ProgressCallback], None] = lambda lab, factor, say: None
    faults: Sequence[Fault] = ()
    stop: Callable[[Lab, ProgressCallback], None] | None = None
    healthy: Callable[[Lab], str | None] | None = None
