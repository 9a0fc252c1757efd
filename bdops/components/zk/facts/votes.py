"""Quorum arithmetic: whose vote counts, for how much, and how many voters may fail.

With `group.N` and `weight.N`, a quorum is more than half of the weight in more than half of the groups that have any
weight (QuorumHierarchical). A plain majority (QuorumMaj) is the same with one group and weights of 1.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass

from bdops.core.quorum import majority
from bdops.core.units import plural


@dataclass(frozen=True, slots=True)
class Votes:
    """Each of the `groups` maps its voters to their weights. A weight of 0 is no vote.

    `is_known` is false if the servers may have groups or weights but do not report them. Each voter then counts as one.
    """

    groups: tuple[Mapping[str, int], ...]
    is_known: bool = True

    @classmethod
    def equal(cls, voters: Iterable[str], *, is_known: bool = True) -> Votes:
        """Give each voter one vote."""
        return cls((dict.fromkeys(voters, 1),), is_known)

    @property
    def voters(self) -> frozenset[str]:

        return frozenset(name for group in self._counted for name, weight in group.items() if weight)

    @property
    def is_uniform(self) -> bool:
        """Whether every voter has exactly one vote."""
        return len(self._counted) == 1 and {w for w in self._counted[0].values() if w} == {1}

    @property
    def _counted(self) -> tuple[Mapping[str, int], ...]:
        return tuple(group for group in self.groups if any(group.values()))

    def quorum(self, up: Collection[str]) -> bool:
        """Return whether these servers form a quorum."""
        held = sum(_weight(group, up) >= majority(sum(group.values())) for group in self._counted)
        return bool(self._counted) and held >= majority(len(self._counted))

    def spare(self, up: Collection[str], among: Collection[str] | None = None) -> int:
        """Return how many of the `up` servers may fail in the worst case, or -1 if they are no quorum.

        With `among`, only those servers fail.
        """
        if not self.quorum(up):
            return -1
        going = set(up if among is None else among) & set(up)
        losses = sorted(_removals(group, up, going) for group in self._counted if _holds(group, up))
        # The quorum is lost when this many groups lose their majority. The cheapest groups are the worst case.
        too_many = len(losses) - majority(len(self._counted)) + 1
        return min(sum(losses[:too_many]) - 1, len(going & self.voters))

    def pivotal(self, up: Collection[str]) -> frozenset[str]:
        """Return the servers whose failure alone loses the quorum."""
        return frozenset(name for name in self.voters & set(up) if not self.quorum(set(up) - {name}))

    def describe(self, up: Collection[str]) -> str:
        """Return a text like `2 of 3 voters in sync, 2 needed`, counting votes or groups if there are any."""
        if len(self._counted) > 1:
            held = sum(_holds(group, up) for group in self._counted)
            groups = plural(len(self._counted), "group")
            return f"{held} of {groups} with most of their votes in sync, {majority(len(self._counted))} needed"
        if not self._counted:
            return "no vote counts"
        group = self._counted[0]
        total = sum(group.values())
        votes = plural(total, "voter" if self.is_uniform else "vote")
        return f"{_weight(group, up)} of {votes} in sync, {majority(total)} needed"


def _weight(group: Mapping[str, int], up: Collection[str]) -> int:
    return sum(weight for name, weight in group.items() if name in up)


def _holds(group: Mapping[str, int], up: Collection[str]) -> bool:
    return _weight(group, up) >= majority(sum(group.values()))


def _removals(group: Mapping[str, int], up: Collection[str], going: Collection[str]) -> int:
    """Return how few of `going` must stop for the group to lose its majority, or a huge number if none suffice."""
    left, needed = _weight(group, up), majority(sum(group.values()))
    for count, weight in enumerate(sorted((w for n, w in group.items() if n in going), reverse=True), start=1):
        left -= weight
        if left < needed:
            return count
    return 1 << 30
