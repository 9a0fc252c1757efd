"""A record of the running job that is kept in the managed system, for clusters without SSH access."""

from __future__ import annotations

import json
from dataclasses import asdict, dataclass
from typing import Protocol


@dataclass(frozen=True, slots=True, kw_only=True)
class LeaseOwner:
    """The holder of a lease: the job ID, its command, and the user, machine and process that run it."""

    job: str
    command: str
    by: str

    def dumped(self) -> str:
        return json.dumps(asdict(self))

    @classmethod
    def parse(cls, text: str) -> LeaseOwner:
        """Parse the output of `dumped`. Raises ValueError or TypeError for other text."""
        return cls(**json.loads(text))


class JobMarker(Protocol):
    """One cluster's marker. An entry expires within a minute after its process has died."""

    def post(self, owner: LeaseOwner, *, must: bool) -> LeaseOwner | None:
        """Record or renew this owner. Return the other owner if there is one. Raises BdopsError.

        The same job may replace its own entry immediately. `must` means that the lease depends on the marker. Otherwise
        the entry is only informational, and is tried briefly.
        """
        ...

    def holder(self) -> LeaseOwner | None:
        """Return the current owner without changing anything. Raises BdopsError."""
        ...

    def clear(self) -> None:
        """Remove the entry that this object has posted. Raises BdopsError."""
        ...
