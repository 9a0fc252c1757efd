"""A gate's facts as bit sets, for the planners that try many sets of instances (`core.waves`).

Bit N stands for the Nth candidate. A selection that is built with `allows` and `add` is exactly one that `evaluate`
accepts. Most budgets allow one member at a time. They become edges of a conflict graph, which has at most one bit per
pair of instances however many partitions or shards there are.
"""

from __future__ import annotations

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from fractions import Fraction
from heapq import nlargest
from itertools import accumulate
from operator import or_

from bdops.core.gate import Budget, GateFacts, Obstacle, OneDomain, Pool

BOUNDING_BUDGETS = 8
"""The number of budgets that are used to bound the size of a selection."""
STEP_WORK = 20
"""The fixed cost of one step of a search, in bit-set operations."""


@dataclass(frozen=True, slots=True)
class Selection:
    """Instances that may go down together. Any one of `allowed` may be added. `slack` is by pool."""

    chosen: int
    allowed: int
    slack: tuple[Fraction, ...]

    def __len__(self) -> int:
        return self.chosen.bit_count()


class _Capacity:
    """A pool as a knapsack: a member that leaves takes its free capacity away, and its load needs as much elsewhere."""

    def __init__(self, pool: Pool, bit_of: dict[str, int]) -> None:
        usage = pool.usage
        self.slack = usage.total_free - usage.displaced
        self.weight = {name: load + usage.free[name] for name, load in usage.load.items() if name in bit_of}
        lightest = sorted(self.weight, key=self.weight.__getitem__)
        self._weights = [self.weight[name] for name in lightest]
        self._sums = list(accumulate(self._weights))
        self._prefixes = [0, *accumulate((bit_of[name] for name in lightest), or_)]
        self.members = self._prefixes[-1]

    def too_heavy(self, slack: Fraction) -> int:
        return self.members ^ self._prefixes[bisect_right(self._weights, slack)]

    def most_members(self, slack: Fraction) -> int:
        return bisect_right(self._sums, slack)


class Constraints:
    """What a gate allows among some candidates. `work` counts the operations so far, to limit a search."""

    def __init__(self, facts: GateFacts, names: Sequence[str], accepted: Collection[str]) -> None:
        def binds(rule: Budget | Obstacle | OneDomain | Pool) -> bool:
            return not (rule.acceptable and rule.rule in accepted)

        self.work = 0
        self._names = list(dict.fromkeys(names))
        self._bit_of = {name: 1 << number for number, name in enumerate(self._names)}
        self._everyone = (1 << len(self._names)) - 1
        self._forbidden = self.bits(self._bit_of.keys() - facts.names)
        self._conflicts = dict.fromkeys(self._names, 0)
        self._neighbors = dict.fromkeys(self._names, 0)
        self._limits: dict[str, list[tuple[int, int]]] = {name: [] for name in self._names}
        self._all_limits: list[tuple[int, int]] = []
        self._capacities: list[_Capacity] = []
        self._forbid(obstacle for obstacle in facts.obstacles if binds(obstacle))
        for members, spare in dict.fromkeys((frozenset(b.members), b.spare) for b in facts.budgets if binds(b)):
            self._add_budget(members, spare)
        for domain in filter(binds, facts.domains):
            self._add_domain(domain)
        for pool in filter(binds, facts.pools):
            self._add_pool(pool)
        self._widest = nlargest(BOUNDING_BUDGETS, self._all_limits, key=lambda limit: limit[0].bit_count() - limit[1])
        self.empty = Selection(0, self._everyone & ~self._forbidden, tuple(c.slack for c in self._capacities))

    def _forbid(self, obstacles: Iterable[Obstacle]) -> None:
        everyone = frozenset(self._names)
        for instances in {everyone if o.instances is None else frozenset(o.instances) for o in obstacles}:
            self._forbidden |= self.bits(instances)

    def _add_budget(self, members: Iterable[str], spare: int) -> None:
        names = [name for name in members if name in self._bit_of]
        if len(names) <= spare:
            return
        bits = self.bits(names)
        for name in names:
            self._neighbors[name] |= bits
        if spare <= 0:
            self._forbidden |= bits
        elif spare == 1:
            for name in names:
                self._conflicts[name] |= bits
        else:
            self._all_limits.append(limit := (bits, spare))
            for name in names:
                self._limits[name].append(limit)

    def _add_domain(self, domain: OneDomain) -> None:
        members: dict[str, list[str]] = defaultdict(list)
        for name in filter(self._bit_of.__contains__, domain.domain_of):
            members[domain.domain_of[name]].append(name)
        down = {domain.domain_of[name] for name in domain.down if name in domain.domain_of}
        everyone = self.bits(domain.domain_of)
        for label, names in members.items():
            own = self.bits(names)
            if not down <= {label}:
                self._forbidden |= own
            for name in names:
                self._conflicts[name] |= everyone ^ own

    def _add_pool(self, pool: Pool) -> None:
        self._forbidden |= self.bits(name for name in pool.members if name in self._bit_of and pool.lack((name,)))
        self._add_budget(pool.usage.load, pool.spare)
        self._capacities.append(_Capacity(pool, self._bit_of))

    def bits(self, names: Iterable[str]) -> int:
        """Return the bit set of those names that are candidates."""
        bits = 0
        for name in names:
            bits |= self._bit_of.get(name, 0)
        return bits

    def names_in(self, selection: Selection) -> tuple[str, ...]:
        """Return the chosen instances in the order of the candidates."""
        return tuple(self._each(selection.chosen))

    def _each(self, bits: int) -> Iterator[str]:
        while bits:
            yield self._first(bits)
            bits &= bits - 1

    def _first(self, bits: int) -> str:
        return self._names[(bits & -bits).bit_length() - 1]

    def first_allowed(self, selection: Selection) -> str:
        return self._first(selection.allowed)

    def allows(self, selection: Selection, name: str) -> bool:
        return bool(selection.allowed & self._bit_of[name])

    def exclude(self, selection: Selection, name: str) -> Selection:
        """Return the selection to which this instance may not be added."""
        return Selection(selection.chosen, selection.allowed & ~self._bit_of[name], selection.slack)

    def add(self, selection: Selection, name: str) -> Selection:
        """Return the selection with this instance. If it was not allowed, no other instance may follow."""
        chosen = selection.chosen | self._bit_of[name]
        if not self.allows(selection, name):
            return Selection(chosen, 0, selection.slack)
        blocked = chosen | self._conflicts[name]
        for members, spare in self._limits[name]:
            if (members & chosen).bit_count() >= spare:
                blocked |= members
        slack = []
        for capacity, before in zip(self._capacities, selection.slack, strict=True):
            slack.append(before - capacity.weight.get(name, 0))
            blocked |= capacity.too_heavy(slack[-1])
        self.work += len(self._limits[name])
        return Selection(chosen, selection.allowed & ~blocked, tuple(slack))

    def may_grow_beyond(self, selection: Selection, size: int) -> bool:
        """Return False if an upper bound shows that no extension of the selection has more than `size` instances."""
        self.work += STEP_WORK * (1 + 4 * len(self._capacities))
        missing = size - len(selection)
        return all(bound > missing for bound in self._bounds(selection, missing))

    def _bounds(self, selection: Selection, enough: int) -> Iterator[int]:
        """Yield upper bounds on the number of instances that can be added, the cheapest first."""
        allowed = selection.allowed
        yield allowed.bit_count()
        for members, spare in self._widest:
            yield (allowed & ~members).bit_count() + spare - (selection.chosen & members).bit_count()
        for capacity, slack in zip(self._capacities, selection.slack, strict=True):
            yield (allowed & ~capacity.members).bit_count() + capacity.most_members(slack)
        yield self._count_cliques(allowed, enough)

    def _count_cliques(self, bits: int, enough: int) -> int:
        """Cover the instances greedily with cliques of the conflict graph. Only one of each can go down."""
        count = 0
        while bits and count <= enough:
            count += 1
            clique = bits
            while clique:
                name = self._first(clique)
                bits ^= self._bit_of[name]
                clique &= bits & self._conflicts[name]
                self.work += 2
        return count

    def orders(self, names: Sequence[str]) -> list[tuple[str, ...]]:
        """Return orders for greedy packing: as given, by degree (Welsh and Powell), and by weight in each pool."""
        degrees = {name: self._neighbors[name].bit_count() for name in names}
        orders = [tuple(names)]
        measures: list[Mapping[str, int | Fraction]] = [degrees, *(capacity.weight for capacity in self._capacities)]
        for sizes in measures:
            orders += (tuple(sorted(names, key=lambda n: sizes.get(n, 0), reverse=rev)) for rev in (True, False))
        return list(dict.fromkeys(orders))
