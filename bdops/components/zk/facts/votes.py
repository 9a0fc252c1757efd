"""Whose vote counts, for how much, and how many may be missing. Pure.

ZooKeeper Administrator's Guide, "Cluster Options": with `group.N` and `weight.N` a quorum is more than half of the
weight in more than half of the groups (QuorumHierarchical); groups without weight are left out. Without them it is more
than half of the voters (QuorumMaj), which is the same with one group and weights of 1.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass

from bdops.core.quorum import majority
from bdops.core.units import plural


@dataclass(frozen=True, slots=True)
class Votes:
    """`groups` have the weight of each voter by its name; a weight of 0 is no vote.

    `told`: false where the servers have groups or weights, or may have some, and do not say which. Each voter then
    counts as one.
    """

    groups: tuple[Mapping[str, int], ...]
    told: bool = True

    @classmethod
    def equal(cls, voters: Iterable[str], *, told: bool = True) -> Votes:
        """One vote for each of the voters."""
        return cls((dict.fromkeys(voters, 1),), told)

    @property
    def voters(self) -> frozenset[str]:
        """Those whose vote counts."""
        return frozenset(name for group in self._counted for name, weight in group.items() if weight)

    @property
    def alike(self) -> bool:
        """Whether each counts as one, so that numbers of voters tell all."""
        return len(self._counted) == 1 and {w for w in self._counted[0].values() if w} == {1}

    @property
    def _counted(self) -> tuple[Mapping[str, int], ...]:
        return tuple(group for group in self.groups if any(group.values()))

    def quorum(self, up: Collection[str]) -> bool:
        """Whether these are a quorum."""
        held = sum(_weight(group, up) >= majority(sum(group.values())) for group in self._counted)
        return bool(self._counted) and held >= majority(len(self._counted))

    def spare(self, up: Collection[str], among: Collection[str] | None = None) -> int:
        """How many of those that are up may go, whichever they are, with a quorum left; -1 where there is none now.

        `among`: only these go (default: anyone).
        """
        if not self.quorum(up):
            return -1
        going = set(up if among is None else among) & set(up)
        losses = sorted(_removals(group, up, going) for group in self._counted if _holds(group, up))
        # So many groups must lose their majority for the quorum to be lost; the cheapest are the worst case.
        too_many = len(losses) - majority(len(self._counted)) + 1
        return min(sum(losses[:too_many]) - 1, len(going & self.voters))

    def pivotal(self, up: Collection[str]) -> frozenset[str]:
        """Those of whom each one alone holds the quorum."""
        return frozenset(name for name in self.voters & set(up) if not self.quorum(set(up) - {name}))

    def describe(self, up: Collection[str]) -> str:
        """`2 of 3 voters in step, 2 needed`; in votes where they have weights, in groups where there are some."""
        if len(self._counted) > 1:
            held = sum(_holds(group, up) for group in self._counted)
            groups = plural(len(self._counted), "group")
            return f"{held} of {groups} with most of their votes in step, {majority(len(self._counted))} needed"
        if not self._counted:
            return "no vote counts"
        group = self._counted[0]
        total = sum(group.values())
        votes = plural(total, "voter" if self.alike else "vote")
        return f"{_weight(group, up)} of {votes} in step, {majority(total)} needed"


def _weight(group: Mapping[str, int], up: Collection[str]) -> int:
    return sum(weight for name, weight in group.items() if name in up)


def _holds(group: Mapping[str, int], up: Collection[str]) -> bool:
    return _weight(group, up) >= majority(sum(group.values()))


def _removals(group: Mapping[str, int], up: Collection[str], going: Collection[str]) -> int:
    """How few of `going` must stop for this group to lose its majority; more than there are where they cannot."""
    left, needed = _weight(group, up), majority(sum(group.values()))
    for count, weight in enumerate(sorted((w for n, w in group.items() if n in going), reverse=True), start=1):
        left -= weight
        if left < needed:
            return count
    return 1 << 30
