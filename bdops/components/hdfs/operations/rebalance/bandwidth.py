"""What DataNodes may use for balancing: borrowed while the balancer runs, adapted, and set again after restarts."""

from __future__ import annotations

import time
from collections import Counter
from dataclasses import dataclass, field
from functools import partial
from typing import Literal

from bdops.collect.parallel import read_all
from bdops.components.hdfs.client.connect import nameservice
from bdops.components.hdfs.client.servers import DataNodeServer
from bdops.components.hdfs.state import HdfsState
from bdops.core.model import Deployment, Instance
from bdops.core.units import format_size, plural
from bdops.errors import StateUnknown
from bdops.plugin.driver import ActionContext, Override
from bdops.transport.hadoop import connections

Wanted = int | Literal["auto"] | None
"""Bytes a second for each DataNode; None: what they have is left as it is."""
OBJECT, KEY = "datanodes", "balancer bandwidth"
CALL_S = 10.0
ASKED = 40
"""So many DataNodes are asked what they have now."""
AGAIN_S = 20.0
"""So often it is adapted and set: a DataNode that restarts is back at dfs.datanode.balance.bandwidthPerSec."""
LEAST_PER_S, STEP_PER_S, MOST_PER_S = 1 << 20, 5 << 20, 100 << 20
"""Bytes. `auto` goes up to Hadoop's own default, or to what the DataNodes had if that is more."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Strain:
    """How many live DataNodes are `late` with their heartbeat, and how many blocks are `lacking` copies."""

    late: int
    lacking: int

    @classmethod
    def of(cls, state: HdfsState, late_s: float) -> Strain:
        return cls(
            late=sum(d.live and (d.contact_age_s or 0) > late_s for d in state.datanodes or ()),
            lacking=sum(c.low_redundancy for c in (state.replicated_blocks, state.ec_groups) if c),
        )


def adapted(rate: int, most: int, *, first: Strain, last: Strain, now: Strain) -> tuple[int, str]:
    """The next bandwidth and why. Pure.

    Half of it when the cluster suffers more than at the `first` look, a step up when it does not. It stays while copies
    that were lost are being made again: they need the network more.
    """
    half = min(rate, max(LEAST_PER_S, rate // 2))
    if now.late > first.late:
        return half, f"heartbeats of {plural(now.late, 'DataNode')} are late"
    if now.lacking > max(first.lacking, last.lacking):
        return half, f"{plural(now.lacking, 'block')} with too few copies, {last.lacking} before"
    if now.lacking > first.lacking:
        return rate, "copies are being made again"
    return min(most, rate + STEP_PER_S), "nobody suffers"


@dataclass
class Bandwidth:
    """Of a nameservice's DataNodes, during one run of a job."""

    deployment: Deployment
    wanted: Wanted = None
    _rate: int | None = field(default=None, init=False)
    _strains: tuple[Strain, Strain] | None = field(default=None, init=False)
    """At the first look, and at the last."""
    _set_at: float = field(default=float("-inf"), init=False)

    def keep(self, state: HdfsState, context: ActionContext) -> None:
        """Set it now and then. Raises what the active NameNode does, and StateUnknown when no DataNode answers."""
        if self.wanted is None or time.monotonic() - self._set_at < AGAIN_S:
            return
        if loan := context.override(OBJECT, KEY):
            usual = int(loan.previous or 0)
        else:
            usual, all_alike = self.now()
            if not all_alike:
                context.say(f"not all DataNodes have the same bandwidth: in the end all get {format_size(usual)}/s")
            context.record_override(OBJECT, KEY, previous=str(usual), value=str(self.wanted))
        self._set(self._adapt(usual, state, context) if self.wanted == "auto" else self.wanted)
        self._set_at = time.monotonic()

    def _adapt(self, usual: int, state: HdfsState, context: ActionContext) -> int:
        now = Strain.of(state, self.deployment.settings.restart.contact_age_s)
        before, (first, last) = self._rate or usual, self._strains or (now, now)
        self._rate, why = adapted(before, max(usual, MOST_PER_S), first=first, last=last, now=now)
        self._strains = first, now
        if self._rate < before:
            context.say(f"the bandwidth is halved to {format_size(self._rate)}/s: {why}")
        return self._rate

    def restore(self, override: Override) -> str | None:
        """Set what most of them had before. Returns why not, if somebody has set a third value for all.

        The ledger does not have the values that `auto` has set, so none of them can be told from somebody else's.
        """
        if override.value != "auto":
            # All of them: some that have restarted say nothing of the others.
            found = read_all({i.name: partial(_ask, i) for i in self._datanodes}, timeout_s=CALL_S)
            rates = set(found.values.values())
            if not found.unread and len(rates) == 1 and str(min(rates)) not in (override.value, override.previous):
                return f"all DataNodes have {format_size(min(rates))}/s by now, and that stays"
        self._set(int(override.previous or 0))
        return None

    @property
    def _datanodes(self) -> list[Instance]:
        return [i for i in self.deployment.instances if "datanode" in i.roles]

    def _set(self, bytes_per_s: int) -> None:
        with nameservice(self.deployment, timeout_s=CALL_S) as client:
            client.on_active(lambda n: n.set_balancer_bandwidth(bytes_per_s))

    def now(self) -> tuple[int, bool]:
        """What most DataNodes have, and whether all that were asked have that. Raises StateUnknown when none tells."""
        found = read_all({i.name: partial(_ask, i) for i in self._datanodes[:ASKED]}, timeout_s=CALL_S)
        if not found.values:
            why = next(iter(found.unread.values()), "there is none")
            raise StateUnknown(f"no DataNode tells what it may use for balancing: {why}")
        counted = Counter(found.values.values())
        return counted.most_common(1)[0][0], len(counted) == 1


def _ask(datanode: Instance) -> int:
    with connections.rpc(datanode, datanode.settings.ipc_port, timeout_s=CALL_S) as connection:
        return DataNodeServer(connection).balancer_bandwidth()
