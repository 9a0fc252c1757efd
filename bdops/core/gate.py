"""Gates: may these instances go down now, together? Pure arithmetic over facts that a component reads off its state.

A component turns its state into `GateFacts`: budgets (of these members at most so many more may go down),
domains (only members of one of them may go down together), pools (so many must stay, with room for the load) and
obstacles (whoever goes, this forbids it).
One function judges any set of instances by them, so `can-stop`, the waves of a restart and the gate right
before each act cannot disagree.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import KW_ONLY, dataclass, field, replace
from enum import Enum
from fractions import Fraction
from functools import cached_property
from itertools import chain
from typing import TYPE_CHECKING

from bdops.core.units import format_list

if TYPE_CHECKING:
    from bdops.checks.model import State


BROKEN_CONFIG = "BROKEN_CONFIG"
BROKEN_CONFIG_RULE = {BROKEN_CONFIG: "a configuration file of the server is not valid XML, so it would not start again"}
SERVER_RUNS = "SERVER_RUNS"
SERVER_RUNS_RULE = {SERVER_RUNS: "the server does not answer at its port, but its process runs: it may be at work"}
"""Among the `gate_rules` of a component whose actor has `taken_for_down`."""


class Permission(Enum):
    """In order of badness. `exit_code` is that of `can-stop`."""

    OK = "ok"
    WAIT = "wait"
    """Not now, but it is expected to pass by itself; a job waits for a while, then refuses."""
    REFUSE = "refuse"
    UNKNOWN = "unknown"
    """It cannot be told, hence refused."""

    @property
    def exit_code(self) -> int:
        return {"ok": 0, "wait": 1, "refuse": 2, "unknown": 3}[self.value]

    @property
    def rank(self) -> int:
        return self.exit_code


@dataclass(frozen=True, slots=True)
class Budget:
    """Of `members` at most `spare` more may go down at once; those that are down already are counted in `spare`.

    `objects` are what is hurt beyond that (partitions, shards, `the quorum`), in the component's own words.
    `spare` is negative when it is overdrawn already. `harm` says what would happen, with the numbers.
    `acceptable`: `--accept-risk RULE` may override it.
    """

    rule: str
    members: frozenset[str]
    spare: int
    harm: str
    objects: tuple[str, ...] = ()
    verdict: Permission = Permission.REFUSE
    _: KW_ONLY
    acceptable: bool = False


def with_objects(shared: Mapping[Budget, Iterable[str]]) -> Iterator[Budget]:
    """Budgets that many objects share, each once, with all of its own. `shared` has them without."""
    for budget, objects in shared.items():
        yield replace(budget, objects=tuple(objects))


@dataclass(frozen=True, slots=True, kw_only=True)
class OneDomain:
    """Members of one domain only (a rack, an update domain) may be down at the same time.

    `domain_of` maps each member to its domain; `down` are those that are down already, with their domains.
    """

    rule: str
    domain_of: Mapping[str, str]
    harm: str
    down: frozenset[str] = frozenset()
    verdict: Permission = Permission.REFUSE
    acceptable: bool = False


@dataclass(frozen=True, slots=True)
class Member:
    """How much work a member of a pool can hold, and how much it has, in the pool's unit. None: not told.

    One that takes no work (down, unhealthy, draining) has the capacity 0.
    """

    capacity: float | None = 1
    load: float | None = 0

    @property
    def is_idle(self) -> bool:
        return self.capacity == 0 and self.load == 0


@dataclass(frozen=True, slots=True, kw_only=True)
class PoolUsage:
    """A pool's members that take work, with their `load` and `free` capacity, and what is not known of the pool.

    `displaced` is the load on members that take no work, such as those that drain: it needs free capacity too.
    The amounts are fractions, so that a sum does not depend on its order and the planner agrees with `Pool.lack`.
    """

    load: Mapping[str, Fraction]
    free: Mapping[str, Fraction]
    total_free: Fraction
    displaced: Fraction
    unknown_free: frozenset[str]
    unknown_displaced: frozenset[str]


@dataclass(frozen=True, kw_only=True)
class Pool:
    """Servers that can do each other's work. `at_least` that take work must stay, with room for the load of the others.

    `name` is what they are called (`NodeManagers`), `members` are by instance name. `unit` is that of capacity and load
    (`MB`, `slots`). `fill` is the share of a capacity that may be used.
    """

    rule: str
    name: str
    members: Mapping[str, Member]
    at_least: int = 1
    unit: str = ""
    fill: float = 1.0
    verdict: Permission = Permission.REFUSE
    acceptable: bool = False

    @cached_property
    def usage(self) -> PoolUsage:
        working = {name: member for name, member in self.members.items() if member.capacity != 0}
        displaced = {name: member.load for name, member in self.members.items() if name not in working}
        free = {
            name: Fraction(max(0.0, member.capacity * self.fill - member.load))
            for name, member in working.items()
            if member.capacity is not None and member.load is not None
        }
        return PoolUsage(
            load={name: Fraction(member.load or 0) for name, member in working.items()},
            free=dict.fromkeys(working, Fraction(0)) | free,
            total_free=sum(free.values(), Fraction(0)),
            displaced=sum((Fraction(load or 0) for load in displaced.values()), Fraction(0)),
            unknown_free=frozenset(working.keys() - free.keys()),
            unknown_displaced=frozenset(name for name, load in displaced.items() if load is None),
        )

    @property
    def spare(self) -> int:
        """How many of the members that take work may go, whatever their load."""
        return max(0, len(self.usage.load) - self.at_least)

    def lack(self, going: Collection[str], in_flight: Collection[str] = ()) -> tuple[Permission, str] | None:
        """What the pool lacks when these go, in words; None: nothing. UNKNOWN when it depends on what is not told.

        `in_flight` are those of them that are being restarted: that their load is not told is no news.
        """
        usage = self.usage
        leaving = {name for name in going if name in usage.load}
        staying = len(usage.load) - len(leaving)
        if len(leaving) > self.spare:
            return self.verdict, f"{staying} of {len(self.members)} would take work, and {self.at_least} must"
        if all(self.members[name].is_idle for name in going if name in self.members):
            return None
        needed = usage.displaced + sum(usage.load[name] for name in leaving)
        free = usage.total_free - sum(usage.free[name] for name in leaving)
        moving = chain(usage.unknown_displaced, leaving)
        unknown = [name for name in moving if self.members[name].load is None and name not in in_flight]
        if needed > free:
            if usage.unknown_free <= leaving:
                room = f"the {staying} that stay have {self._amount(free)} free"
                return self.verdict, f"{self._amount(needed)} of work would need another place, and {room}"
            unknown += usage.unknown_free - leaving
        if unknown:
            return Permission.UNKNOWN, f"load or capacity is not told of {format_list(sorted(unknown), 4)}"
        return None

    def _amount(self, number: Fraction) -> str:
        return f"{float(number):,.0f} {self.unit}".strip()


@dataclass(frozen=True, slots=True)
class Obstacle:
    """What forbids a stop of `instances` (None: of any) by itself: a red cluster, a reading that is missing.

    `about` is the instance that it is about, where it is one's own state (silent, recovering) that is in the way.
    """

    rule: str
    object: str
    harm: str
    verdict: Permission
    instances: frozenset[str] | None = None
    _: KW_ONLY
    acceptable: bool = False
    about: str | None = None


class _MemberIndex:
    """Finds the sets that contain an instance. A plan asks about each of its instances, and there may be many sets."""

    def __init__(self, sets: Iterable[frozenset[str] | None]) -> None:
        positions: dict[frozenset[str] | None, list[int]] = defaultdict(list)
        for position, members in enumerate(sets):
            # An operation with `dict.keys()` returns a plain set, although its type says frozenset.
            positions[None if members is None else frozenset(members)].append(position)
        self._unrestricted = positions.get(None, [])
        self._by_name: dict[str, list[list[int]]] = defaultdict(list)
        for members, shared in positions.items():
            for name in members or ():
                self._by_name[name].append(shared)

    def positions(self, names: Iterable[str]) -> list[int]:
        """Return the sorted positions of the sets that contain any of the names, or are None."""
        groups = {group[0]: group for name in names for group in self._by_name.get(name, ())}
        return sorted(chain(self._unrestricted, *groups.values()))


@dataclass(frozen=True, kw_only=True)
class GateFacts:
    """Everything that a component's gate knows of one state. `names` are the instances that it can speak about.

    notes: by instance, what a yes takes for granted or costs. They change no verdict.
    """

    names: frozenset[str]
    budgets: tuple[Budget, ...] = ()
    domains: tuple[OneDomain, ...] = ()
    pools: tuple[Pool, ...] = ()
    obstacles: tuple[Obstacle, ...] = ()
    notes: Mapping[str, str] = field(default_factory=dict)

    def budgets_for(self, names: Iterable[str]) -> list[Budget]:
        """Return the budgets that count any of these instances."""
        return [self.budgets[position] for position in self._budget_index.positions(names)]

    def obstacles_for(self, names: Iterable[str]) -> list[Obstacle]:
        """Return the obstacles to a stop of any of these instances."""
        return [self.obstacles[position] for position in self._obstacle_index.positions(names)]

    @cached_property
    def _budget_index(self) -> _MemberIndex:
        return _MemberIndex(budget.members for budget in self.budgets)

    @cached_property
    def _obstacle_index(self) -> _MemberIndex:
        return _MemberIndex(obstacle.instances for obstacle in self.obstacles)


@dataclass(frozen=True, slots=True, kw_only=True)
class Reason:
    """Why not: the rule, what would be hurt, how, and by which of the candidates. `override`: its option, if any."""

    rule: str
    verdict: Permission
    objects: tuple[str, ...]
    harm: str
    instances: tuple[str, ...] = ()
    acceptable: bool = False

    @property
    def override(self) -> str | None:
        return f"--accept-risk {self.rule}" if self.acceptable else None


@dataclass(frozen=True, slots=True, kw_only=True)
class GateResult:
    """A gate's answer about `candidates` going down together. `accepted` are reasons that the operator overrode."""

    candidates: tuple[str, ...]
    reasons: tuple[Reason, ...] = ()
    accepted: tuple[Reason, ...] = field(default=())

    @property
    def verdict(self) -> Permission:
        return worst_verdict(r.verdict for r in self.reasons)


def unknown_reason(state: State, needed: Iterable[str], rule: str) -> Reason | None:
    """That readings are missing without which the gate of a move cannot tell; None: all are there."""
    missing = tuple(name for name in needed if getattr(state, name) is None)
    why = "; ".join(f"{name}: {state.unread.get(name, 'not read')}" for name in missing)
    return Reason(rule=rule, verdict=Permission.UNKNOWN, objects=missing, harm=why) if missing else None


def describe(reason: Reason) -> str:
    """`KAFKA_MIN_ISR: 3 objects (orders-1, orders-2, ...): 2 of 3 in sync, min ISR 2`."""
    return ": ".join(filter(None, (reason.rule, format_list(reason.objects, 4), reason.harm)))


def worst_verdict(verdicts: Iterable[Permission]) -> Permission:
    """The worst of them; OK for none."""
    return max(verdicts, key=lambda v: v.rank, default=Permission.OK)


def evaluate(
    facts: GateFacts, candidates: Collection[str], accepted: Collection[str] = (), *, in_flight: Collection[str] = ()
) -> GateResult:
    """May all `candidates` (instance names) be down at the same time, besides what is down already?

    `in_flight` are those of them that are being restarted: that they are silent or recovering is no news, and
    is not held against the others. The budgets count them as down.

    `accepted` are the rules that the operator overrides; only acceptable ones are. An instance that the facts
    do not know is UNKNOWN.
    """
    chosen = frozenset(candidates)
    reasons = [*_strangers(facts, chosen)]
    for obstacle in facts.obstacles_for(chosen):
        if obstacle.about not in in_flight:
            hit = chosen if obstacle.instances is None else obstacle.instances & chosen
            reasons.append(_reason(obstacle, (obstacle.object,), hit))
    for budget in facts.budgets_for(chosen):
        hit = budget.members & chosen
        if len(hit) > budget.spare:
            reasons.append(_reason(budget, budget.objects, hit))
    for domain in facts.domains:
        touched = {domain.domain_of[name] for name in (chosen | domain.down) & domain.domain_of.keys()}
        hit = chosen & domain.domain_of.keys()
        if hit and len(touched) > 1:
            reasons.append(_reason(domain, tuple(sorted(touched)), hit))
    for pool in facts.pools:
        if lack := pool.lack(chosen, in_flight):
            reasons.append(
                Reason(
                    rule=pool.rule,
                    verdict=lack[0],
                    objects=(pool.name,),
                    harm=lack[1],
                    instances=tuple(sorted(pool.members.keys() & chosen)),
                    acceptable=pool.acceptable,
                )
            )
    return gate_result(sorted(chosen), reasons, accepted)


def gate_result(candidates: Iterable[str], reasons: Iterable[Reason], accepted: Collection[str]) -> GateResult:
    """The reasons, but for those that the operator overrides by their rules (`accepted`); only acceptable ones are."""
    against: list[Reason] = []
    overridden: list[Reason] = []
    for reason in reasons:
        (overridden if reason.acceptable and reason.rule in accepted else against).append(reason)
    return GateResult(candidates=tuple(candidates), reasons=tuple(against), accepted=tuple(overridden))


def _strangers(facts: GateFacts, chosen: frozenset[str]) -> Iterable[Reason]:
    if strangers := tuple(sorted(chosen - facts.names)):
        yield Reason(
            rule="INSTANCE_UNKNOWN",
            verdict=Permission.UNKNOWN,
            objects=strangers,
            harm="the state says nothing about it",
            instances=strangers,
        )


def _reason(constraint: Budget | OneDomain | Obstacle, objects: tuple[str, ...], hit: Iterable[str]) -> Reason:
    return Reason(
        rule=constraint.rule,
        verdict=constraint.verdict,
        objects=objects,
        harm=constraint.harm,
        instances=tuple(sorted(hit)),
        acceptable=constraint.acceptable,
    )
