"""The arguments of a step: a frozen dataclass for who plans it and for who acts, JSON in the plan between them.

A job may be resumed by a later bdops. So a field keeps its name, and a new one has a default.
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
    """What a plan keeps of a dataclass of arguments."""
    data: dict[str, Any] = _adapter(arguments.__class__).dump_python(arguments, mode="json")
    return data


def from_json(data: Any, kind: type[A]) -> A:
    """The dataclass that `as_json` made this of. Raises ValueError when it is not one."""
    found: A = _adapter(kind).validate_python(data)  # type: ignore[arg-type]  # python/mypy#11470
    return found


def step_arguments(step: Step | Target, kind: type[A]) -> A:
    """The arguments of a step as this dataclass. What other acts of the step are told is left out.

    Raises ConfigError (PLAN_VERSION) when the plan does not have them: another version of bdops has made it.
    """
    from pydantic import ValidationError

    try:
        found: A = _adapter(kind).validate_python(dict(step.args))  # type: ignore[arg-type]  # python/mypy#11470
    except ValidationError as e:
        wrong = "; ".join(f"{'.'.join(map(str, x['loc']))}: {x['msg']}" for x in e.errors(include_url=False)[:3])
        raise ConfigError(
            f"the plan of this step is of another version of bdops: {wrong}",
            where=step.name,
            hint="resume or abort the job with the bdops that made it",
            code="PLAN_VERSION",
        ) from None
    return found


@cache
def _adapter(kind: Any) -> TypeAdapter[Any]:
    from pydantic import TypeAdapter

    return TypeAdapter(kind)
