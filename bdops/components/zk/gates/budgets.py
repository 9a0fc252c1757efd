"""How many servers of an ensemble may stop together, given its quorum, its slow servers and its observers."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.ensemble import short_name
from bdops.components.zk.facts.servers import SyncStatus, slow_servers, sync_statuses, why_not_in_sync
from bdops.components.zk.facts.votes import Votes
from bdops.components.zk.state import ZkState
from bdops.core.gate import Budget, Obstacle, Permission
from bdops.core.units import plural

JUST_STARTED_S = 900


@dataclass(frozen=True)
class EnsembleView:
    """A state, with the facts that several gate rules need."""

    state: ZkState

    @cached_property
    def names(self) -> frozenset[str]:
        return frozenset(s.name for s in ensemble.all_servers(self.state))

    @cached_property
    def statuses(self) -> Mapping[str, SyncStatus]:
        return sync_statuses(self.state)

    @cached_property
    def voters(self) -> frozenset[str]:
        return ensemble.configured_members(self.state) or frozenset()

    @cached_property
    def votes(self) -> Votes | None:
        return ensemble.votes(self.state)

    @cached_property
    def observers(self) -> frozenset[str]:
        source = ensemble.config_source(self.state)
        if source and source.observers_known:
            return (ensemble.configured_members(self.state, "observer") or frozenset()) | ensemble.serving_observers(
                self.state
            )
        return frozenset(e.name for e in self.state.expected or () if e.role == "observer")

    def with_status(self, *statuses: SyncStatus) -> frozenset[str]:
        return frozenset(name for name, status in self.statuses.items() if status in statuses)

    @cached_property
    def alive(self) -> frozenset[str]:
        """The servers whose stop has an effect, which are all that have a process."""
        return self.names - self.with_status(SyncStatus.DOWN)

    @cached_property
    def nothing_served(self) -> bool:
        """Whether all voters run and certainly none serves, so that a restart harms no client."""
        searching = {s.name for s in ensemble.all_servers(self.state) if s.error_code == "ZK_NOT_SERVING"}
        voters = self.votes.voters if self.votes else self.voters
        return bool(voters) and voters <= searching

    def why(self, name: str) -> str:
        return why_not_in_sync(self.state, name)

    def obstacle(
        self, rule: str, object: str, harm: str, verdict: Permission, *, but: frozenset[str] = frozenset(), **more: Any
    ) -> Iterator[Obstacle]:
        """Yield an obstacle that blocks every running server except those in `but`."""
        if hit := self.alive - but:
            yield Obstacle(rule=rule, object=object, harm=harm, verdict=verdict, instances=hit, **more)


def quorum_budgets(view: EnsembleView) -> Iterator[Budget]:
    votes = view.votes
    if votes is None:
        return
    in_sync = votes.voters & view.with_status(SyncStatus.IN_SYNC)
    coming = votes.voters & view.with_status(SyncStatus.JOINING, SyncStatus.BEHIND)
    if in_sync == votes.voters - view.with_status(SyncStatus.OBSERVING) and (essential := votes.pivotal(in_sync)):
        yield Budget(
            rule="ZK_NO_SPARE",
            members=essential,
            spare=0,
            objects=("the quorum",),
            harm=f"{_why_essential(votes, in_sync, essential)}: nothing is served until it is back",
            acceptable=True,
        )
        if rest := in_sync - essential:
            yield _quorum_budget(view, votes, in_sync, among=rest, verdict=Permission.REFUSE)
        return
    yield from _split_budgets(view, votes, in_sync, Permission.WAIT if coming else Permission.REFUSE)
    if coming:
        # Refuse instead of waiting if the stop would be unsafe even after they have caught up.
        yield from _split_budgets(view, votes, in_sync | coming, Permission.REFUSE, once=coming)


def _why_essential(votes: Votes, in_sync: frozenset[str], essential: frozenset[str]) -> str:
    if len(votes.voters) == 1:
        return "no other vote counts" if len(votes.groups[0]) > 1 else "it is a standalone server"
    if votes.voters == essential and len(essential) == 2:
        return "both voters are needed"
    return f"{votes.describe(in_sync - {min(essential)})} without {short_name(min(essential))}"


def _split_budgets(
    view: EnsembleView, votes: Votes, up: frozenset[str], verdict: Permission, *, once: frozenset[str] = frozenset()
) -> Iterator[Budget]:
    """Yield one budget for the servers that are each essential to the quorum, and one for the others.

    `once` are the servers that are assumed to be in sync but are not yet.
    """
    if not votes.quorum(up):
        yield _quorum_budget(view, votes, up, among=up, verdict=verdict, once=once)
        return
    essential = votes.pivotal(up)
    for among in (essential, up - essential):
        if among:
            yield _quorum_budget(view, votes, up, among=among, verdict=verdict, once=once)


def _quorum_budget(
    view: EnsembleView,
    votes: Votes,
    up: frozenset[str],
    *,
    among: frozenset[str],
    verdict: Permission,
    once: frozenset[str] = frozenset(),
) -> Budget:
    spare = votes.spare(up, among)
    members = among
    if not votes.quorum(up):
        # A server of unknown status may be what holds the quorum, so it is protected too.
        members |= (votes.voters & view.alive) - up
    away = "".join(f"; {short_name(name)}: {view.why(name)}" for name in sorted(votes.voters - up))
    may = f"{spare} may stop" if spare > 0 else "none may stop"
    later = (
        f"once {', '.join(sorted(map(short_name, once)))} {'have' if len(once) > 1 else 'has'} joined: " if once else ""
    )
    return Budget(
        rule="ZK_QUORUM",
        members=members,
        spare=spare,
        objects=("the quorum",),
        harm=f"{later}{votes.describe(up)}, {may}{away}",
        verdict=verdict,
        # A single voter has nobody to wait for. If it does not serve, a restart may be the fix.
        acceptable=view.nothing_served and (not once or len(votes.voters) == 1),
    )


def latency_budgets(view: EnsembleView) -> Iterator[Budget]:
    """A write waits for the fastest quorum, so slow servers go unnoticed until too many others stop."""
    votes = view.votes
    if votes is None:
        return
    up = votes.voters & view.with_status(SyncStatus.IN_SYNC)
    late = {name: ms for name, ms in sorted(slow_servers(view.state).items()) if name in up}
    quick = up - late.keys()
    if not late or not votes.quorum(up):
        return
    named = ", ".join(f"{short_name(name)} ({ms:.0f} ms average latency)" for name, ms in late.items())
    up_s = {s.name: s.uptime_s for s in view.state.servers or () if s.uptime_s is not None}
    # After a restart all clients reconnect at once, and the average soon falls again.
    passes = all(up_s.get(name, JUST_STARTED_S) < JUST_STARTED_S for name in late)
    verdict = Permission.WAIT if passes else Permission.REFUSE
    if not votes.quorum(quick):
        # Clients that all reconnect at once keep an overloaded ensemble from recovering.
        if len(up) > 1:
            yield Budget(
                rule="ZK_LATENCY",
                members=up,
                spare=0,
                objects=tuple(map(short_name, late)),
                harm=f"the ensemble is overloaded: {named}. The clients of a stopped server would add to that, "
                f"and lose "
                "their sessions. Stop clients first, or accept the risk if a restart is the fix",
                verdict=verdict,
                acceptable=True,
            )
        return
    essential = votes.pivotal(quick)
    # ZK_QUORUM or ZK_NO_SPARE already covers the servers that are essential to the whole quorum.
    for among in (essential - votes.pivotal(up), quick - essential):
        if among:
            yield Budget(
                rule="ZK_LATENCY",
                members=among,
                spare=votes.spare(quick, among),
                objects=tuple(map(short_name, late)),
                harm=f"all writes would wait for {named}",
                verdict=verdict,
                acceptable=True,
            )


def observer_budgets(view: EnsembleView) -> Iterator[Budget]:
    up = view.observers & view.with_status(SyncStatus.IN_SYNC, SyncStatus.BEHIND, SyncStatus.UNKNOWN)
    if len(up) > 1:
        yield Budget(
            rule="ZK_OBSERVERS",
            members=up,
            spare=len(up) - 1,
            objects=tuple(sorted(map(short_name, up))),
            harm=f"{plural(len(up), 'observer')} are serving, and one must stay for clients that use only observers",
        )
