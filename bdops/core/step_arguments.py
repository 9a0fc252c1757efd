"""Converts step arguments between frozen dataclasses and the JSON in a plan.

A later release may resume a job, so a field must keep its name, and a new field needs a default.
"""

from __future__ import annotations

from functools import cache
from typing import TYPE_CHECKING, Any, TypeVar

from bdops.core.plan import Step, Target
from bdops.errors import ConfigError

if TYPE_CHECKING:
    from pydantic import TypeAdapter

A = TypeVar("A")


def as_json(arguments: Any) -> dict[str, Any]:
    """Convert an arguments dataclass to JSON values."""
    data: dict[str, Any] = _adapter(arguments.__class__).dump_python(arguments, mode="json")
    return data


def from_json(data: Any, kind: type[A]) -> A:
    """Convert the output of `as_json` back. Raises ValueError if it does not fit `kind`."""
    arguments: A = _adapter(kind).validate_python(data)  # type: ignore[arg-type]  # python/mypy#11470
    return arguments


def step_arguments(step: Step | Target, kind: type[A]) -> A:
    """Return a step's arguments as `kind`, ignoring those of its other actions.

    Raises ConfigError (PLAN_VERSION) if they do not fit, because another release made the plan.
    """
    from pydantic import ValidationError

    try:
        arguments: A = _adapter(kind).validate_python(dict(step.args))  # type: ignore[arg-type]  # python/mypy#11470
    except ValidationError as e:
        problems = "; ".join(f"{'.'.join(map(str, x['loc']))}: {x['msg']}" for x in e.errors(include_url=False)[:3])
        raise ConfigError(
            f"another version of bdops planned this step: {problems}",
            where=step.name,
            hint="Resume or abort the job with the release that created it.",
            code="PLAN_VERSION",
        ) from None
    return arguments


@cache
def _adapter(kind: Any) -> TypeAdapter[Any]:
    from pydantic import TypeAdapter

    return TypeAdapter(kind)
