"""Declarations of what an action destroys or overwrites.

Every action has an entry in its driver's `effects`. The job engine (`bdops.jobs.losses`) measures the losses when it
plans, lists them, refuses those that the operator has not asked for, and measures again just before the action.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Literal

from bdops.core.gate import CONTAINER_RULES
from bdops.core.units import format_size

if TYPE_CHECKING:
    from bdops.core.plan import Step

DATA_LOSS = "DATA_LOSS"
LOSS_GREW = "LOSS_GREW"
SECRET_IN_PLAN = "SECRET_IN_PLAN"
LOSS_RULES = {
    DATA_LOSS: "the job destroys data that cannot be recovered, and the command's name does not say so",
    LOSS_GREW: "an action would destroy more than the confirmed plan lists",
    "KEPT_SNAPSHOT_UNCONFIRMED": "prune cannot confirm that a snapshot it keeps exists, and may delete the last one",
    "SOAK_FAILED": "a check became worse, or a restarted process exited, during the soak after the first wave",
    SECRET_IN_PLAN: "the command line seems to have a secret, which the job's plan file would store",
    **CONTAINER_RULES,
}
"""The rules of `--accept-risk` that apply to every system."""

LossKind = Literal["deleted", "overwritten", "terminated"]
"""`terminated` is for running work, such as queries. Work comes and goes, so its amount is not held to the plan's."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Loss:
    """One thing that an action destroys or overwrites."""

    object: str
    """The thing with its type, such as `index logs-1`. It identifies the loss between two measurements."""
    kind: LossKind
    amount: int | None
    """None means unknown. An amount that could not be read is never 0."""
    unit: str
    """A plural noun, such as `documents` or `bytes`."""
    recovery: str | None = None
    """How to get the data back, such as `restore snapshot S`. None means that the loss is permanent."""
    saved_first: bool = False
    """The job saves the object as it is at the time of the action, so a larger amount than planned is no risk."""
    announced_by: tuple[str, ...] = ()
    """Words of a command's name that ask for this loss, such as `delete` or `prune`. An undo announces nothing."""
    rule: str = DATA_LOSS
    """The rule of `--accept-risk` that allows the loss if it is permanent and not announced."""

    @property
    def key(self) -> tuple[str, str, str]:
        return self.object, self.kind, self.unit


@dataclass(frozen=True, slots=True)
class PlannedLoss:
    """A loss as the plan lists it, with the ID of its step and the name of its action."""

    step: str
    action: str
    loss: Loss


@dataclass(frozen=True, slots=True)
class LossQuery:
    """The step whose losses are measured."""

    step: Step
    job: Sequence[Step]
    """All steps of the plan. An earlier one may save what this one replaces."""
    begun: bool = False
    """An interrupted run has begun the action. What the action itself has written since is not a loss."""
    accepted: Collection[str] = ()
    """The rules of `--accept-risk`. Some actions destroy something only if a risk is accepted."""


@dataclass(frozen=True, slots=True)
class NoLoss:
    """The action destroys nothing, for the given reason."""

    reason: str


@dataclass(frozen=True, slots=True)
class Destroys:
    """The action can destroy or overwrite `what`.

    `measure` reads the servers and returns the losses, or nothing if there are none at present. It runs when the plan
    is made, before any earlier step has run, and again just before the action. It may raise BdopsError.
    """

    what: str
    measure: Callable[[LossQuery], Iterable[Loss]]


Effect = NoLoss | Destroys


def describe_amount(loss: Loss) -> str:
    """Return the amount with its unit, such as `1,204 documents`."""
    if loss.amount is None:
        return f"an unknown number of {loss.unit}"
    return format_size(loss.amount) if loss.unit == "bytes" else f"{loss.amount:,} {loss.unit}"


def describe_loss(loss: Loss) -> str:
    """Return the amount, the kind and the recovery."""
    recovery = f"to recover: {loss.recovery}" if loss.recovery else "this cannot be undone"
    return f"{describe_amount(loss)} will be {loss.kind} ({recovery})"
