"""A restore first saves what it replaces. After a pause it saves that again, as clients may have written since."""

from __future__ import annotations

from collections.abc import Callable
from itertools import count
from typing import TYPE_CHECKING, TypeVar

from bdops.errors import BdopsError, StepBlocked

if TYPE_CHECKING:
    from bdops.plugin.driver import ActionContext

Saved = TypeVar("Saved")
NOT_SAVED = "RESTORE_NOT_SAVED"
NOT_SAVED_RULE = {NOT_SAVED: "a resumed restore cannot save what it replaces, so the writes of the pause are lost"}


def pre_restore_reason(id: str) -> str:
    """Return the `reason` of the snapshot that a restore takes first. Records store it, so it must not change."""
    return f"before {id} is restored"


def next_name(id: str, find: Callable[[str], object]) -> str:
    """Return the first of ID-2, ID-3, ... that `find` does not find."""
    return next(name for number in count(2) if find(name := f"{id}-{number}") is None)


def save_again(save: Callable[[], Saved], context: ActionContext) -> Saved | None:
    """Raise OperationFailed if `save` fails, unless that risk is accepted so that a partial restore can finish."""
    try:
        return save()
    except BdopsError as e:
        if not context.accepts(NOT_SAVED):
            raise StepBlocked(
                f"the restore was paused, and cannot save again what it replaces: {e.message}",
                where=e.where,
                hint="Fix that and resume. To discard the writes made during the pause, run"
                " `bdops jobs resume --accept-risk RESTORE_NOT_SAVED`.",
                code="RESTORE_NOT_SAVED",
            ) from e
        context.say(f"not saved again, as accepted: {e.message}")
        return None
