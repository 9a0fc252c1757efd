"""A component's `data/upgrade.yaml`: its releases, the supported paths between them, and its preflight rules."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache
from pkgutil import get_data
from typing import Literal

from bdops.core.step_arguments import from_json
from bdops.upgrades.versions import is_older

Rollback = Literal["always", "until-finalize", "never"]
"""How long a server can return to its old version. `never` means that the first upgraded server ends the rollback."""


@dataclass(frozen=True, slots=True, kw_only=True)
class UpgradePath:
    """A supported rolling upgrade. `old` and `new` are ranges of versions, each with its first and last."""

    __pydantic_config__ = {"extra": "forbid"}  # noqa: RUF012 - read by pydantic from the class

    old: tuple[str, str]
    new: tuple[str, str]
    rollback: Rollback
    source: str

    def covers(self, old: str, new: str) -> bool:
        return _within(old, self.old) and _within(new, self.new)


@dataclass(frozen=True, slots=True, kw_only=True)
class Rule:
    """A preflight rule. `summary` states the problem, and `advice` is one action.

    The rule applies if some server is older than `old_below`, and the target is at least `new_from`. A critical rule
    refuses the upgrade, unless it is `acceptable` and accepted. A notice without a condition is always shown.
    """

    __pydantic_config__ = {"extra": "forbid"}  # noqa: RUF012 - read by pydantic from the class

    severity: Literal["critical", "warning", "notice"]
    summary: str
    advice: str
    source: str
    old_below: str | None = None
    new_from: str | None = None
    acceptable: bool = False

    def applies(self, oldest: str | None, target: str) -> bool:
        """An unknown `oldest` version may be any."""
        is_old = self.old_below is None or oldest is None or is_older(oldest, self.old_below)
        return is_old and (self.new_from is None or not is_older(target, self.new_from))


@dataclass(frozen=True, slots=True, kw_only=True)
class Catalog:
    """The known release lines, oldest first, the paths, and the rules by code."""

    __pydantic_config__ = {"extra": "forbid"}  # noqa: RUF012 - read by pydantic from the class

    releases: tuple[str, ...]
    paths: tuple[UpgradePath, ...]
    rules: Mapping[str, Rule]

    def path(self, old: str, new: str) -> UpgradePath | None:
        """Return the first path that covers this upgrade."""
        return next((path for path in self.paths if path.covers(old, new)), None)


@cache
def read_catalog(component: str, file: str = "upgrade.yaml") -> Catalog:
    """Load a file of the component's `data` directory."""
    import yaml

    text = get_data(f"bdops.components.{component}", f"data/{file}") or b""
    return from_json(yaml.load(text, yaml.CSafeLoader), Catalog)


def _within(version: str, limits: tuple[str, str]) -> bool:
    return not is_older(version, limits[0]) and not is_older(limits[1], version)
