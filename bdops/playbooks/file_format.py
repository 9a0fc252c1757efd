"""The playbook file format as pydantic models. The field docstrings become the descriptions in the JSON Schema."""

from __future__ import annotations

from typing import Annotated, Any, Literal

from pydantic import AfterValidator, BaseModel, BeforeValidator, ConfigDict, Field, WithJsonSchema, model_validator

from bdops.core.units import parse_duration
from bdops.inventory.documents import Text, Texts

NAME = r"^[a-z][a-z0-9_]{0,39}$"
MAX_STEPS = 100
MAX_PARAMETERS = 40
LIST = Annotated[list[Any], Field(max_length=1000)]


def _seconds(value: object) -> object:
    return parse_duration(value) if isinstance(value, str) else value


def _readable(value: str) -> str:
    """Reject control characters and direction marks, which could hide text from the operator."""
    if not all(c.isprintable() or c == "\n" for c in value):
        raise ValueError("expected text without control characters")
    return value


Words = Annotated[Text, AfterValidator(_readable)]
Name = Annotated[str, Field(pattern=NAME)]
Seconds = Annotated[
    float, BeforeValidator(_seconds), Field(gt=0, le=86400 * 7), WithJsonSchema({"type": ["number", "string"]})
]
Scalar = str | int | float | bool


class Doc(BaseModel):
    """The base model, which rejects unknown fields."""

    model_config = ConfigDict(extra="forbid", frozen=True, strict=False)


class ParameterDoc(Doc):
    """A parameter that is set with `-e name=value`. It is required unless it has a default."""

    type: Literal["text", "int", "number", "bool", "duration", "size"] = "text"
    """The type of the value. 10m is a duration, and 5GB is a size."""
    help: Words
    """The description in the playbook's --help."""
    default: Scalar | None = None
    """The default value. With null, the parameter is required."""
    choices: Annotated[tuple[Scalar, ...], Field(max_length=100)] = ()
    """The allowed values."""


class ForEachDoc(Doc):
    """Repeats a step for each selected host or instance, or for each value in a list."""

    hosts: Text | None = None
    """A selector. The step runs once per matching host."""
    instances: Text | None = None
    """A selector. The step runs once per matching instance."""
    list_: Annotated[LIST | Text | None, Field(alias="list")] = None
    """A list, or a template that yields one. The step runs once per value."""

    @model_validator(mode="after")
    def _one_of(self) -> ForEachDoc:
        if len(self.model_fields_set) != 1:
            raise ValueError("expected one of hosts, instances and list")
        return self


class WaitDoc(Doc):
    """Polls checks until none is worse than `at_most`, or until one is at least as bad as `at_least`."""

    check: Text | None = None
    """A selector. By default, everything is checked."""
    codes: Texts = ()
    """Only these checks: KAFKA_*, HDFS_MISSING_BLOCKS."""
    at_most: Literal["ok", "warning"] = "ok"
    """Wait until no check is worse than this."""
    at_least: Literal["warning", "critical"] | None = None
    """Wait until a check is at least this bad, for example to confirm that a fault is detected."""
    timeout: Seconds = 600.0
    """The time after which the step fails, in seconds or as in 10m."""
    interval: Seconds = 5.0
    """The time between two polls."""

    @model_validator(mode="after")
    def _one_bound(self) -> WaitDoc:
        if {"at_most", "at_least"} <= self.model_fields_set:
            raise ValueError("expected at_most or at_least, not both")
        return self


_KINDS = ("do", "wait_for", "approve", "say", "archive")


class StepDoc(Doc):
    """One step: a bdops command (`do`, `with`), a wait, an approval, a message, or an archive."""

    name: Words | None = None
    """The step's name. It defaults to the operation."""
    do: Text | None = None
    """A bdops command, such as zk snapshot create."""
    with_: Annotated[dict[str, Any], Field(alias="with")] = {}
    """The command's options and arguments."""
    wait_for: WaitDoc | None = None
    """The checks to poll until they reach a severity."""
    approve: Words | None = None
    """A question for the operator. --yes approves it."""
    say: Words | None = None
    """A message for the operator, such as the remaining manual steps."""
    archive: Text | None = None
    """The directory for an archive (JOB.tar.gz) of all results."""
    when: Text | None = None
    """A condition, as an expression without braces."""
    for_each: ForEachDoc | None = None
    """Repeat the step for hosts, instances or values, each available as `item`."""
    register_: Annotated[Name | None, Field(alias="register")] = None
    """Store the result as results.NAME for later steps."""
    exit_codes: tuple[int, ...] = (0,)
    """The accepted exit codes of a read-only operation."""
    go_on: bool = False
    """Record the failure of a read-only operation, and continue."""
    plan_late: Words | None = None
    """The reason why the step can be planned or approved only when it is reached."""

    @model_validator(mode="after")
    def _one_kind(self) -> StepDoc:
        given = [kind for kind in _KINDS if getattr(self, kind) is not None]
        if len(given) != 1:
            raise ValueError(f"expected one of {', '.join(_KINDS)} in a step, found {', '.join(given) or 'none'}")
        if self.with_ and not self.do:
            raise ValueError("`with` requires `do`")
        return self


Steps = Annotated[tuple[StepDoc, ...], Field(max_length=MAX_STEPS)]


class PlaybookDoc(Doc):
    """A playbook file."""

    version: Literal[1] = 1
    """The version of this format."""
    help: Words
    """The playbook's description. Lists show its first line."""
    parameters: Annotated[dict[Name, ParameterDoc], Field(max_length=MAX_PARAMETERS)] = {}
    """The parameters by name, to be set with `-e name=value`."""
    steps: Steps
    """The steps, which run in order."""
    on_failure: Steps = ()
    """The steps that run after a failure, before `finally`."""
    finally_: Annotated[Steps, Field(alias="finally")] = ()
    """The steps that run at the end, after success or failure."""
