"""Override the DataNodes' balancer bandwidth while the balancer runs, adapt it, and reapply it after restarts."""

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

RequestedBandwidth = int | Literal["auto"] | None
"""The requested bytes per second per DataNode. None leaves the bandwidth unchanged."""
OBJECT, KEY = "datanodes", "balancer bandwidth"
CALL_S = 10.0
SAMPLE_SIZE = 40
"""The current bandwidth is sampled from this many DataNodes."""
REAPPLY_S = 20.0
"""The bandwidth is reapplied this often, because a restarted DataNode returns to dfs.datanode.balance.bandwidthPerSec.
"""
MIN_PER_S, STEP_PER_S, MAX_PER_S = 1 << 20, 5 << 20, 100 << 20
"""These are bytes per second. `auto` rises to Hadoop's default, or to the previous bandwidth if that is higher."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Strain:
    """The number of live DataNodes with `late` heartbeats, and of blocks `lacking` replicas."""

    late: int
    lacking: int

    @classmethod
    def of(cls, state: HdfsState, late_s: float) -> Strain:
        return cls(
            late=sum(d.live and (d.contact_age_s or 0) > late_s for d in state.datanodes or ()),
            lacking=sum(c.low_redundancy for c in (state.replicated_blocks, state.ec_groups) if c),
        )


def adapt_bandwidth(rate: int, maximum: int, *, first: Strain, last: Strain, now: Strain) -> tuple[int, str]:
    """Return the next bandwidth and the reason.

    It is halved when the cluster is under more strain than at the `first` poll, and raised by a step otherwise. It is
    held during re-replication, which needs the network more.
    """
    half = min(rate, max(MIN_PER_S, rate // 2))
    if now.late > first.late:
        return half, f"heartbeats of {plural(now.late, 'DataNode')} are late"
    if now.lacking > max(first.lacking, last.lacking):
        return half, f"{plural(now.lacking, 'block')} under-replicated, {last.lacking} before"
    if now.lacking > first.lacking:
        return rate, "blocks are being re-replicated"
    return min(maximum, rate + STEP_PER_S), "no sign of overload"


@dataclass
class Bandwidth:
    """The balancer bandwidth of a nameservice's DataNodes during one run of a job."""

    deployment: Deployment
    wanted: RequestedBandwidth = None
    _rate: int | None = field(default=None, init=False)
    _strains: tuple[Strain, Strain] | None = field(default=None, init=False)
    """The strain at the first poll and at the last one."""
    _set_at: float = field(default=float("-inf"), init=False)

    def keep(self, state: HdfsState, context: ActionContext) -> None:
        """Apply the bandwidth if that is due. Raises StateUnknown when no DataNode responds."""
        if self.wanted is None or time.monotonic() - self._set_at < REAPPLY_S:
            return
        if recorded := context.override(OBJECT, KEY):
            previous = int(recorded.previous or 0)
        else:
            previous, uniform = self.now()
            if not uniform:
                context.say(f"the DataNodes have different bandwidths; afterwards all get {format_size(previous)}/s")
            context.record_override(OBJECT, KEY, previous=str(previous), value=str(self.wanted))
        self._set(self._adapt(previous, state, context) if self.wanted == "auto" else self.wanted)
        self._set_at = time.monotonic()

    def _adapt(self, previous: int, state: HdfsState, context: ActionContext) -> int:
        now = Strain.of(state, self.deployment.settings.restart.contact_age_s)
        before, (first, last) = self._rate or previous, self._strains or (now, now)
        self._rate, why = adapt_bandwidth(before, max(previous, MAX_PER_S), first=first, last=last, now=now)
        self._strains = first, now
        if self._rate < before:
            context.say(f"the bandwidth is halved to {format_size(self._rate)}/s: {why}")
        return self._rate

    def restore(self, override: Override) -> str | None:
        """Restore the most common previous bandwidth. Return a reason instead if somebody has set another value on all.

        The ledger does not record the values that `auto` sets, so those cannot be told from somebody else's.
        """
        if override.value != "auto":
            # Query all DataNodes, because a few restarted ones say nothing about the others.
            results = read_all({i.name: partial(_read_bandwidth, i) for i in self._datanodes}, timeout_s=CALL_S)
            rates = set(results.values.values())
            if not results.unread and len(rates) == 1 and str(min(rates)) not in (override.value, override.previous):
                return f"all DataNodes have {format_size(min(rates))}/s now, which is kept"
        self._set(int(override.previous or 0))
        return None

    @property
    def _datanodes(self) -> list[Instance]:
        return [i for i in self.deployment.instances if "datanode" in i.roles]

    def _set(self, bytes_per_s: int) -> None:
        with nameservice(self.deployment, timeout_s=CALL_S) as client:
            client.on_active(lambda n: n.set_balancer_bandwidth(bytes_per_s))

    def now(self) -> tuple[int, bool]:
        """Return the most common bandwidth, and whether all sampled DataNodes have it.

        Raises StateUnknown if none responds.
        """
        results = read_all(
            {i.name: partial(_read_bandwidth, i) for i in self._datanodes[:SAMPLE_SIZE]}, timeout_s=CALL_S
        )
        if not results.values:
            why = next(iter(results.unread.values()), "there is none")
            raise StateUnknown(f"no DataNode reports its balancer bandwidth: {why}")
        counted = Counter(results.values.values())
        return counted.most_common(1)[0][0], len(counted) == 1


def _read_bandwidth(datanode: Instance) -> int:
    with connections.rpc(datanode, datanode.settings.ipc_port, timeout_s=CALL_S) as connection:
        return DataNodeServer(connection).balancer_bandwidth()
