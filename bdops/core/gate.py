"""The gate engine, which decides whether some instances may be stopped together.

A component turns its state into `GateFacts`: budgets (how many more members may stop), failure domains (only one may be
down), pools (the remaining members must carry the load) and obstacles (conditions that forbid a stop). `evaluate`
applies them to any set of instances, so `can-stop`, the waves of a restart and the safety check before each action
cannot disagree.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import KW_ONLY, dataclass, field, replace
from enum import Enum
from fractions import Fraction
from functools import cached_property
from itertools import chain
from typing import Protocol

from bdops.core.units import format_list

BROKEN_CONFIG = "BROKEN_CONFIG"
BROKEN_CONFIG_RULE = {BROKEN_CONFIG: "a configuration file is not valid XML, so the server would not start again"}
SERVER_RUNS = "SERVER_RUNS"
SERVER_RUNS_RULE = {
    SERVER_RUNS: "the server does not respond on its port, but its process is running and may be working"
}
"""Belongs in the `gate_rules` of a component whose driver has `presumed_down`."""
POD_OPERATOR, POD_NOT_RECREATED, POD_NO_VOLUME = "POD_OPERATOR", "POD_NOT_RECREATED", "POD_NO_VOLUME"
CONTAINER_REMOVED = "CONTAINER_REMOVED"
CONTAINER_RULES = {
    POD_OPERATOR: "Strimzi or ECK manages the pod, and may restart another pod at the same time",
    POD_NOT_RECREATED: "no StatefulSet recreates the pod under its name after an eviction",
    POD_NO_VOLUME: "the pod has no persistent volume, so the new pod may start without its data",
    CONTAINER_REMOVED: "Docker deletes the container when it stops",
}
"""The rules for servers in containers, which apply to every system."""


class Permission(Enum):
    """A gate's verdict, from best to worst. `exit_code` is the exit code of `can-stop`."""

    OK = "ok"
    WAIT = "wait"
    """The obstacle is expected to clear. A job waits for a limited time, and then refuses."""
    REFUSE = "refuse"
    UNKNOWN = "unknown"
    """Safety cannot be determined, so the stop is refused."""

    @property
    def exit_code(self) -> int:
        return {"ok": 0, "wait": 1, "refuse": 2, "unknown": 3}[self.value]

    @property
    def rank(self) -> int:
        return self.exit_code


@dataclass(frozen=True, slots=True)
class Budget:
    """At most `spare` more of `members` may stop. `spare` accounts for those already down, and can be negative.

    `objects` are the partitions, shards or quorum at risk, and `harm` describes the consequence. If `acceptable` is
    set, `--accept-risk RULE` overrides the budget.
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
    """Yield each budget that several objects share, with those objects filled in."""
    for budget, objects in shared.items():
        yield replace(budget, objects=tuple(objects))


@dataclass(frozen=True, slots=True, kw_only=True)
class OneDomain:
    """Only members of one failure domain, such as a rack, may be down at the same time.

    `domain_of` maps each member to its domain, and `down` are the members that are already down.
    """

    rule: str
    domain_of: Mapping[str, str]
    harm: str
    down: frozenset[str] = frozenset()
    verdict: Permission = Permission.REFUSE
    acceptable: bool = False


@dataclass(frozen=True, slots=True)
class Member:
    """A pool member's capacity and load, in the pool's unit. None means not reported.

    A member that accepts no work (down, unhealthy or draining) has the capacity 0.
    """

    capacity: float | None = 1
    load: float | None = 0

    @property
    def is_idle(self) -> bool:
        return self.capacity == 0 and self.load == 0


@dataclass(frozen=True, slots=True, kw_only=True)
class PoolUsage:
    """The load and free capacity of a pool's working members, and the members for which they are unknown.

    `displaced` is the load on members that accept no work, which needs free capacity too. The amounts are fractions, so
    that sums do not depend on their order and the planner agrees with `Pool.lack`.
    """

    load: Mapping[str, Fraction]
    free: Mapping[str, Fraction]
    total_free: Fraction
    displaced: Fraction
    unknown_free: frozenset[str]
    unknown_displaced: frozenset[str]


@dataclass(frozen=True, kw_only=True)
class Pool:
    """Interchangeable servers. `at_least` working members must remain, with capacity for the load of the others.

    `name` is their plural (`NodeManagers`), and `unit` that of capacity and load (`MB`, `slots`). `fill` is the usable
    share of a member's capacity.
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
        """The number of working members that may stop, regardless of their load."""
        return max(0, len(self.usage.load) - self.at_least)

    def lack(self, stopping: Collection[str], in_flight: Collection[str] = ()) -> tuple[Permission, str] | None:
        """Return the verdict and the shortfall if these members stop, or None if there is no shortfall.

        `in_flight` members are being restarted, so they are not expected to report their load.
        """
        usage = self.usage
        leaving = {name for name in stopping if name in usage.load}
        staying = len(usage.load) - len(leaving)
        if len(leaving) > self.spare:
            return self.verdict, f"{staying} of {len(self.members)} would remain, but {self.at_least} must"
        if all(self.members[name].is_idle for name in stopping if name in self.members):
            return None
        needed = usage.displaced + sum(usage.load[name] for name in leaving)
        free = usage.total_free - sum(usage.free[name] for name in leaving)
        moving = chain(usage.unknown_displaced, leaving)
        unknown = [name for name in moving if self.members[name].load is None and name not in in_flight]
        if needed > free:
            if usage.unknown_free <= leaving:
                available = f"the remaining {staying} have {self._amount(free)} free"
                return self.verdict, f"{self._amount(needed)} of work would have to move, but {available}"
            unknown += usage.unknown_free - leaving
        if unknown:
            return Permission.UNKNOWN, f"load or capacity is unknown for {format_list(sorted(unknown), 4)}"
        return None

    def _amount(self, number: Fraction) -> str:
        return f"{float(number):,.0f} {self.unit}".strip()


@dataclass(frozen=True, slots=True)
class Obstacle:
    """A condition that forbids stopping `instances` (None: any), such as a red cluster or missing data.

    `about` names the instance whose own state is the obstacle, if there is one.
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
    """Finds the sets that contain an instance, without a scan for each instance of a plan."""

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
    """A component's constraints for one state. `names` are the instances that they cover.

    `notes` has, by instance, the assumptions or costs of a stop. Notes do not affect the verdict.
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
    """A rule that forbids a stop, with the objects at risk and the candidates that would cause the harm."""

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
    """The result for stopping `candidates` together. `accepted` are the reasons that the operator overrode."""

    candidates: tuple[str, ...]
    reasons: tuple[Reason, ...] = ()
    accepted: tuple[Reason, ...] = field(default=())

    @property
    def verdict(self) -> Permission:
        return worst_verdict(reason.verdict for reason in self.reasons)


class CollectedState(Protocol):
    """A state with the error of each field that could not be collected."""

    @property
    def unread(self) -> Mapping[str, str]: ...


def unknown_reason(state: CollectedState, needed: Iterable[str], rule: str) -> Reason | None:
    """Return an UNKNOWN reason if any of the needed state fields is missing."""
    missing = tuple(name for name in needed if getattr(state, name) is None)
    errors = "; ".join(f"{name}: {state.unread.get(name, 'not collected')}" for name in missing)
    return Reason(rule=rule, verdict=Permission.UNKNOWN, objects=missing, harm=errors) if missing else None


def describe(reason: Reason) -> str:
    """Describe a reason, as in `KAFKA_MIN_ISR: orders-1, orders-2: 2 of 3 in sync`."""
    return ": ".join(filter(None, (reason.rule, format_list(reason.objects, 4), reason.harm)))


def worst_verdict(verdicts: Iterable[Permission]) -> Permission:
    """Return the worst verdict, or OK if there is none."""
    return max(verdicts, key=lambda verdict: verdict.rank, default=Permission.OK)


def evaluate(
    facts: GateFacts, candidates: Collection[str], accepted: Collection[str] = (), *, in_flight: Collection[str] = ()
) -> GateResult:
    """Decide whether all `candidates` may be down at the same time, in addition to those already down.

    `in_flight` candidates are being restarted. Their being unresponsive is no obstacle for the others, but budgets
    count them as down. `accepted` are the rules that the operator overrides. An instance that the facts do not cover is
    UNKNOWN.
    """
    chosen = frozenset(candidates)
    reasons = [*_unknown_instances(facts, chosen)]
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
    """Separate the reasons that the operator overrides from the others. Only acceptable reasons can be overridden."""
    against: list[Reason] = []
    overridden: list[Reason] = []
    for reason in reasons:
        (overridden if reason.acceptable and reason.rule in accepted else against).append(reason)
    return GateResult(candidates=tuple(candidates), reasons=tuple(against), accepted=tuple(overridden))


def _unknown_instances(facts: GateFacts, chosen: frozenset[str]) -> Iterable[Reason]:
    if unknown := tuple(sorted(chosen - facts.names)):
        yield Reason(
            rule="INSTANCE_UNKNOWN",
            verdict=Permission.UNKNOWN,
            objects=unknown,
            harm="the state does not contain this instance",
            instances=unknown,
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
