"""The frozen model of a loaded playbook: its parameters and steps."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Literal

from bdops.core.plan import Phase
from bdops.core.playbook_step import Wait

ParameterType = Literal["text", "int", "number", "bool", "duration", "size"]
OptionType = Literal["text", "int", "number", "bool"]
OperationKind = Literal["changes", "reads"]
Each = Literal["hosts", "instances", "list"]

RESERVED = frozenset({"item", "results", "cluster", "true", "false", "none", "True", "False", "None"})
"""The template names that a playbook cannot use for parameters."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Option:
    """An operation's option. `flag` is its command-line form, or None if it is positional. `many` allows a list."""

    key: str
    flag: str | None
    type: OptionType
    many: bool = False
    required: bool = False
    help: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Operation:
    """A bdops command that a playbook may call. If its kind is `changes`, its plan becomes a child job."""

    name: str
    kind: OperationKind
    options: tuple[Option, ...]
    help: str = ""

    def option(self, key: str) -> Option | None:
        return next((o for o in self.options if o.key == key), None)


@dataclass(frozen=True, slots=True, kw_only=True)
class Parameter:
    """A parameter that is set with `-e name=value`. It is required if `default` is None."""

    name: str
    type: ParameterType
    help: str
    default: Any = None
    choices: tuple[Any, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class ForEach:
    """A loop over the hosts or instances of a selector, or over the values of a list or template."""

    over: Each
    value: Any


@dataclass(frozen=True, slots=True, kw_only=True)
class PlaybookStep:
    """A step as written, with templates. Exactly one of `do`, `wait`, `approve`, `say` and `archive` is set.

    The other fields are as in `core.playbook_step.PlaybookArguments`.
    """

    name: str
    where: str
    do: str | None = None
    given: Mapping[str, Any] = field(default_factory=dict)
    wait: Wait | None = None
    approve: str | None = None
    say: str | None = None
    archive: str | None = None
    when: str | None = None
    for_each: ForEach | None = None
    register: str | None = None
    exit_codes: tuple[int, ...] = (0,)
    go_on: bool = False
    late: str | None = None

    @property
    def kind(self) -> str:
        """The name of the action that runs this step."""
        kinds = {"operation": self.do, "wait-for": self.wait, "approve": self.approve, "say": self.say}
        return next((kind for kind, given in kinds.items() if given), "archive")


@dataclass(frozen=True, slots=True, kw_only=True)
class Playbook:
    """A loaded playbook. `phases` has the normal steps, the failure handlers and the final steps."""

    name: str
    source: str
    help: str
    parameters: tuple[Parameter, ...]
    phases: Mapping[Phase, tuple[PlaybookStep, ...]]

    @property
    def steps(self) -> tuple[PlaybookStep, ...]:
        return tuple(step for steps in self.phases.values() for step in steps)
