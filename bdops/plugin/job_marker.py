"""A record of the running job that is kept in the managed system, for clusters without SSH access."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Protocol

from bdops.checks.planned_work import PlannedWork


@dataclass(frozen=True, slots=True, kw_only=True)
class LeaseOwner:
    """The holder of a lease: the job ID, its command, and the user, machine and process that run it.

    `work` is what the job and its child jobs are doing to the cluster, for `check` on other machines.
    """

    job: str
    command: str
    by: str
    work: tuple[PlannedWork, ...] = ()

    def as_json(self) -> dict[str, Any]:
        owner = {"job": self.job, "command": self.command, "by": self.by}
        return {**owner, "work": [work.as_json() for work in self.work]} if self.work else owner

    def dumped(self) -> str:
        return json.dumps(self.as_json())

    @classmethod
    def from_json(cls, data: Mapping[str, Any]) -> LeaseOwner:
        """Parse the output of `as_json`, ignoring unknown keys. Raises ValueError or TypeError for other data."""
        try:
            work = tuple(map(PlannedWork.from_json, data.get("work", ())))
            return cls(job=data["job"], command=data["command"], by=data["by"], work=work)
        except (KeyError, AttributeError) as e:
            raise ValueError(f"not a lease owner: {e}") from None

    @classmethod
    def parse(cls, text: str) -> LeaseOwner:
        """Parse the output of `dumped`. Raises ValueError or TypeError for other text."""
        return cls.from_json(json.loads(text))


class JobMarker(Protocol):
    """One cluster's marker. An entry expires within a minute after its process has died."""

    def post(self, owner: LeaseOwner, *, must: bool) -> LeaseOwner | None:
        """Record or renew this owner with its work. Return the other owner if there is one. Raises BdopsError.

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
