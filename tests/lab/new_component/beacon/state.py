"""The state of a cluster's beacons."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import ClassVar, Literal


@dataclass(frozen=True, slots=True, kw_only=True)
class BeaconState:
    """`lit` has each instance's response. Instances that did not respond are in `unread`."""

    __pydantic_config__: ClassVar = {"extra": "forbid"}

    component: Literal["beacon"] = "beacon"
    version: Literal[1] = 1
    cluster: str
    taken_at: datetime
    unread: Mapping[str, str] = field(default_factory=dict)
    names: tuple[str, ...] = ()
    lit: Mapping[str, bool] | None = None

    @property
    def dark(self) -> frozenset[str]:
        """The instances that are not known to shine."""
        return frozenset(name for name in self.names if not (self.lit or {}).get(name))
