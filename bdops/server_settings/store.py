"""The interface to a system's dynamic settings: those that change without a restart."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from difflib import get_close_matches

from bdops.core.gate import Reason
from bdops.core.loss import Loss
from bdops.errors import Refused

CLUSTER = "cluster"
"""The scope of the values that apply to all servers. Any other scope is the name of an instance."""
DEFAULT = "default"
"""The word that removes a dynamic value, on the command line and in files."""

SETTING_CHANGED = "SETTING_CHANGED"
RULES = {SETTING_CHANGED: "another client has changed the setting since planning"}
"""The gate rules that a component with a store adds to its own."""

Values = Mapping[str, str | None]
"""Dynamic values by key, in the server's form. None means that the key is not set."""
Levels = Mapping[str, Values]
"""The dynamic values by scope. A server that could not be read has no entry."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Change:
    """The arguments of a step: one request that changes `values` in one scope, from `previous`."""

    scope: str
    values: Values
    previous: Values = field(default_factory=dict)
    note: str = ""
    planned_at_ms: int = 0


def apply_changes(levels: Levels, changes: Iterable[Change]) -> dict[str, Values]:
    """Return the levels as they are after the changes."""
    result = dict(levels)
    for change in changes:
        merged = {**result.get(change.scope, {}), **change.values}
        result[change.scope] = {key: value for key, value in merged.items() if value is not None}
    return result


def unknown_key(key: str, known: Collection[str]) -> Refused:
    """Return the refusal of a key that the servers do not have, with the most similar key."""
    near = get_close_matches(key, known, n=1, cutoff=0.7)
    error = Refused(
        f"{key} is not a setting of these servers; nothing was changed",
        hint=f"Did you mean {near[0]}?" if near else "Look up the key in the manual of this version.",
        code="SETTING_UNKNOWN",
    )
    error.data = {"key": key, "suggestion": near[0] if near else None}
    return error


class SettingStore:
    """One deployment's dynamic settings. Methods that do I/O raise BdopsError."""

    def read(self) -> Levels:
        """Fetch the dynamic values. Omit secrets, and the settings that other commands manage."""
        raise NotImplementedError

    def require_known(self, keys: Collection[str]) -> None:
        """Raise Refused for a key that is unknown (`unknown_key`), static or secret."""
        raise NotImplementedError

    def prepare(self, changes: Sequence[Change]) -> Sequence[Change]:
        """Let the servers validate a job's changes, and return them with any notes and intermediate steps.

        Raises Refused (SETTING_INVALID) with the server's reason. An undo is prepared too.
        """
        return changes

    def write(self, change: Change) -> None:
        """Send a change. It may be sent twice."""
        raise NotImplementedError

    def unconfirmed(self, change: Change) -> Sequence[str]:
        """Read the change back, and return the servers that do not report it yet."""
        raise NotImplementedError

    def obstacles(self, changes: Sequence[Change]) -> Iterable[Reason]:
        """Read the cluster, and return the reasons against making these changes in this order."""
        return ()

    def losses(self, change: Change, earlier: Sequence[Change]) -> Iterable[Loss]:
        """Measure what a change destroys, once the job's `earlier` changes are made."""
        return ()

    def parse_value(self, key: str, value: str | list[str]) -> str:
        """Convert a user's value to the server's form. Raises ValueError."""
        return value if isinstance(value, str) else ",".join(value)

    def format_value(self, key: str, value: str) -> str | list[str]:
        """Return a value for plans and files. `parse_value` must convert it back."""
        return value

    def is_same(self, key: str, first: str | None, other: str | None) -> bool:
        """Return whether two values are equivalent."""
        return first == other

    def close(self) -> None:
        """Close the connections, if the store has any of its own."""
