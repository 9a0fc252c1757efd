"""The interface between the lab and a component: its jars, its programs, and how to start and break them.

A recipe is the constant RECIPE in `bdops.components.<component>.lab.recipe`. The lab owns hosts, supervisord, sshd,
jars, directories and lab.json. A recipe owns whatever is specific to its servers.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from bdops.lab.lab import Lab
from bdops.lab.model import Program, ProgressCallback, Release

Change = Callable[[Lab, str | None], None]
"""Injects or heals a fault, optionally on a target instance."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Fault:
    """A fault that can be injected on demand.

    `shows` has the check codes that must report it. `inject` and `heal` return when the server shows the effect, or
    raise OperationFailed.
    """

    name: str
    help: str
    shows: tuple[str, ...]
    inject: Change
    heal: Change


class Faults(list[Fault]):
    """The faults of one component. Decorate each injecting function with `@FAULTS.add(...)`."""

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

    optional: a plain `lab up` does not start it.
    releases: the available versions. The first is the default.
    ports: every port that a host's servers listen on, by host name; checked to be free before anything starts.
    prepare: write configuration files and format new storage. It must keep the data of an earlier run.
    install: write a host's files that depend on `lab.release(name, host)`, for `lab install`. It must leave the
        configuration and the data alone. None means that the lab cannot change the version.
    programs: all server processes, each with its host's release.
    start: start the programs in the right order and return when the service's own API reports it ready.
    inventory: this component's section of the lab's inventory (`clusters.<lab>.components.<name>`).
    load: write real data; sizes scale with `factor` (1: enough for the demo, within seconds).
    stop: for servers that must not all stop at once; called before the programs that still run are stopped together.
    healthy: None if the service is healthy, or else the problem. It is called after each test module.

    Files that a server needs at run time are kept below `lab.folder_of(component, host)`. A server that refuses to
    run as root gets its argv through `lab.unprivileged(argv)`, which keeps its access to the lab's directories.
    """

    name: str
    title: str
    memory_mb: int
    ports: Mapping[str, Sequence[int]]
    optional: bool = False
    releases: Sequence[Release] = (Release(),)
    prepare: Callable[[Lab, ProgressCallback], None] = lambda lab, say: None
    install: Callable[[Lab, str], None] | None = None
    programs: Callable[[Lab], Sequence[Program]]
    start: Callable[[Lab, ProgressCallback], None]
    inventory: Callable[[Lab], Mapping[str, Any]]
    load: Callable[[Lab, float, ProgressCallback], None] = lambda lab, factor, say: None
    faults: Sequence[Fault] = ()
    stop: Callable[[Lab, ProgressCallback], None] | None = None
    healthy: Callable[[Lab], str | None] | None = None
