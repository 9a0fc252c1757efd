"""How many servers of an ensemble may be stopped: the quorum and the observers, as budgets for `gates`. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.ensemble import short
from bdops.components.zk.facts.servers import Standing, slow, standings, why_not_in_step
from bdops.components.zk.facts.votes import Votes
from bdops.components.zk.state import ZkState
from bdops.core.gate import Budget, Obstacle, Permission
from bdops.core.units import plural

JUST_STARTED_S = 900


@dataclass(frozen=True)
class Asked:
    """A state with what several rules want to know of it."""

    state: ZkState

    @cached_property
    def names(self) -> frozenset[str]:
        return frozenset(s.name for s in ensemble.servers(self.state))

    @cached_property
    def standing(self) -> Mapping[str, Standing]:
        return standings(self.state)

    @cached_property
    def voters(self) -> frozenset[str]:
        return ensemble.configured(self.state) or frozenset()

    @cached_property
    def votes(self) -> Votes | None:
        return ensemble.votes(self.state)

    @cached_property
    def observers(self) -> frozenset[str]:
        copy = ensemble.reference(self.state)
        if copy and copy.observers_known:
            return (ensemble.configured(self.state, "observer") or frozenset()) | ensemble.observing(self.state)
        return frozenset(e.name for e in self.state.expected or () if e.role == "observer")

    def those(self, *which: Standing) -> frozenset[str]:
        return frozenset(name for name, where in self.standing.items() if where in which)

    @cached_property
    def alive(self) -> frozenset[str]:
        """Whom a stop takes something from: all but those without a process."""
        return self.names - self.those(Standing.DOWN)

    @cached_property
    def nothing_served(self) -> bool:
        """Whether surely no voter serves, though all run: one that is restarted takes nothing from anybody."""
        searching = {s.name for s in ensemble.servers(self.state) if s.error_code == "ZK_NOT_SERVING"}
        voters = self.votes.voters if self.votes else self.voters
        return bool(voters) and voters <= searching

    def why(self, name: str) -> str:
        return why_not_in_step(self.state, name)

    def obstacle(
        self, rule: str, object: str, harm: str, verdict: Permission, *, but: frozenset[str] = frozenset(), **more: Any
    ) -> Iterator[Obstacle]:
        """One that is in the way of every process but `but`."""
        if hit := self.alive - but:
            yield Obstacle(rule=rule, object=object, harm=harm, verdict=verdict, instances=hit, **more)


def quorum(ask: Asked) -> Iterator[Budget]:
    votes = ask.votes
    if votes is None:
        return
    now = votes.voters & ask.those(Standing.IN_STEP)
    coming = votes.voters & ask.those(Standing.JOINING, Standing.BEHIND)
    if now == votes.voters - ask.those(Standing.OBSERVING) and (alone := votes.pivotal(now)):
        yield Budget(
            rule="ZK_NO_SPARE",
            members=alone,
            spare=0,
            objects=("the quorum",),
            harm=f"{_by_design(votes, now, alone)}: nothing is served until it is back",
            acceptable=True,
        )
        if rest := now - alone:
            yield _quorum_budget(ask, votes, now, among=rest, verdict=Permission.REFUSE)
        return
    yield from _of_each(ask, votes, now, Permission.WAIT if coming else Permission.REFUSE)
    if coming:
        # What is not safe even once those have caught up is not worth waiting for.
        yield from _of_each(ask, votes, now | coming, Permission.REFUSE, once=coming)


def _by_design(votes: Votes, now: frozenset[str], alone: frozenset[str]) -> str:
    if len(votes.voters) == 1:
        return "no other vote counts" if len(votes.groups[0]) > 1 else "it stands alone"
    if votes.voters == alone and len(alone) == 2:
        return "two of two voters are needed"
    return f"{votes.describe(now - {min(alone)})} without {short(min(alone))}"


def _of_each(
    ask: Asked, votes: Votes, up: frozenset[str], verdict: Permission, *, once: frozenset[str] = frozenset()
) -> Iterator[Budget]:
    """Of those that hold the quorum alone none may go, and of the others so many as any of them may.

    once: those that are taken for in step, and are not yet.
    """
    if not votes.quorum(up):
        yield _quorum_budget(ask, votes, up, among=up, verdict=verdict, once=once)
        return
    alone = votes.pivotal(up)
    for among in (alone, up - alone):
        if among:
            yield _quorum_budget(ask, votes, up, among=among, verdict=verdict, once=once)


def _quorum_budget(
    ask: Asked,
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
        # Those of whom it is not known may be what holds the quorum: they are spared too.
        members |= (votes.voters & ask.alive) - up
    away = "".join(f"; {short(name)}: {ask.why(name)}" for name in sorted(votes.voters - up))
    may = f"{spare} may stop" if spare > 0 else "none may stop"
    later = f"once {', '.join(sorted(map(short, once)))} {'have' if len(once) > 1 else 'has'} joined: " if once else ""
    return Budget(
        rule="ZK_QUORUM",
        members=members,
        spare=spare,
        objects=("the quorum",),
        harm=f"{later}{votes.describe(up)}, {may}{away}",
        verdict=verdict,
        # The only voter has nobody to wait for: if it serves nothing, its restart may be the cure.
        acceptable=ask.nothing_served and (not once or len(votes.voters) == 1),
    )


def latency(ask: Asked) -> Iterator[Budget]:
    """A write waits for the quickest majority: slow servers are not noticed until too many others stop."""
    votes = ask.votes
    if votes is None:
        return
    up = votes.voters & ask.those(Standing.IN_STEP)
    late = {name: ms for name, ms in sorted(slow(ask.state).items()) if name in up}
    quick = up - late.keys()
    if not late or not votes.quorum(up):
        return
    named = ", ".join(f"{short(name)} ({ms:.0f} ms for an answer on average)" for name, ms in late.items())
    up_s = {s.name: s.uptime_s for s in ask.state.servers or () if s.uptime_s is not None}
    # After a restart all its clients come at once, and the average falls again.
    passes = all(up_s.get(name, JUST_STARTED_S) < JUST_STARTED_S for name in late)
    verdict = Permission.WAIT if passes else Permission.REFUSE
    if not votes.quorum(quick):
        # Clients that come back all at once are what keeps an ensemble from getting well again.
        if len(up) > 1:
            yield Budget(
                rule="ZK_LATENCY",
                members=up,
                spare=0,
                objects=tuple(map(short, late)),
                harm=f"too much is asked of them: {named}. The others would get the clients of one that stops, whose "
                "sessions expire. Hold clients off first; accept this where a restart is the cure",
                verdict=verdict,
                acceptable=True,
            )
        return
    alone = votes.pivotal(quick)
    # Without those that hold the whole quorum alone: ZK_QUORUM or ZK_NO_SPARE has them.
    for among in (alone - votes.pivotal(up), quick - alone):
        if among:
            yield Budget(
                rule="ZK_LATENCY",
                members=among,
                spare=votes.spare(quick, among),
                objects=tuple(map(short, late)),
                harm=f"all writes would wait for {named}",
                verdict=verdict,
                acceptable=True,
            )


def observers(ask: Asked) -> Iterator[Budget]:
    up = ask.observers & ask.those(Standing.IN_STEP, Standing.BEHIND, Standing.UNKNOWN)
    if len(up) > 1:
        yield Budget(
            rule="ZK_OBSERVERS",
            members=up,
            spare=len(up) - 1,
            objects=tuple(sorted(map(short, up))),
            harm=f"{plural(len(up), 'observer')} serve, and one must stay for clients that know no other servers",
        )
