"""Where a system itself tells who has its cluster in hand, for those who cannot reach its hosts by SSH. Types alone."""

from __future__ import annotations

import json
from dataclasses import asdict, dataclass
from typing import Protocol


@dataclass(frozen=True, slots=True, kw_only=True)
class LeaseOwner:
    """Who holds a lease: the job, what it does, and the person, machine and process that carries it out."""

    job: str
    command: str
    by: str

    def dumped(self) -> str:
        return json.dumps(asdict(self))

    @classmethod
    def parse(cls, text: str) -> LeaseOwner:
        """Raises ValueError or TypeError for what is no owner."""
        return cls(**json.loads(text))


class JobMarker(Protocol):
    """One cluster's board. What is posted goes by itself within a minute when the process that posted it has died."""

    def post(self, owner: LeaseOwner, *, must: bool) -> LeaseOwner | None:
        """Post this owner, or renew it. Returns who is there instead; None when it is this one.

        The same job may take its own place again at once. `must`: the lease depends on it; otherwise it is for
        others to see, and is not tried long. Raises BdopsError when the board could not be read or written.
        """
        ...

    def holder(self) -> LeaseOwner | None:
        """Who is on the board. Changes nothing. Raises BdopsError."""
        ...

    def clear(self) -> None:
        """Take down what this object has posted. Raises BdopsError."""
        ...
