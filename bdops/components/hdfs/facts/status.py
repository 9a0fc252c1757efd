"""How each instance stands in a state: up, down, silent; who could take over, who writes edits. Pure.

What gates, order and verification have in common: they cannot disagree about who is up.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from datetime import timedelta
from functools import cached_property
from typing import Literal

from bdops.checks.model import Severity
from bdops.components.hdfs.facts.placement import at_other_ports
from bdops.components.hdfs.settings import HdfsRules
from bdops.components.hdfs.state import (
    RUNS,
    DataNodeProbe,
    DataNodeState,
    ExpectedInstance,
    HdfsState,
    JournalNodeState,
    JournalStream,
    NameNodeState,
    RoleName,
    ZkfcState,
    instance_at,
    instance_of,
)
from bdops.core.quorum import Quorum
from bdops.core.units import format_duration, plural

Standing = Literal["up", "down", "silent", "unheard"]
"""`down`: it is known not to run. `silent`: it says nothing, which may mean anything. `unheard`: a DataNode that
runs, and that the NameNode does not hear from."""
STALE_S = 30
"""The default of dfs.namenode.stale.datanode.interval."""
DOUBTFUL_S = 4.0
"""A DataNode may be down when its last heartbeat is older: one comes every 3 s (dfs.heartbeat.interval)."""
NEXT_EDITS = timedelta(minutes=5)
"""So soon a standby has read edits of a NameNode that has become active (dfs.ha.log-roll.period is two minutes)."""
FAILOVER = timedelta(minutes=1)
"""For so long after a NameNode has become a standby another one may be about to become active."""


@dataclass(frozen=True, slots=True)
class Stands:
    """How an instance stands, and why, where that is not `up`. `passing`: in some seconds more may be known."""

    how: Standing
    why: str = ""
    passing: bool = False


UP = Stands("up")


class HdfsView:
    """A state with what is asked of it again and again, worked out once.

    `answered`: DataNodes that have answered at their own RPC port before. One of these that refuses has ended.
    """

    def __init__(self, state: HdfsState, rules: HdfsRules | None = None, answered: Collection[str] = ()) -> None:
        self.state = state
        self.answered = answered
        self.rules = rules or HdfsRules()

    @cached_property
    def names(self) -> frozenset[str]:
        return frozenset(e.name for e in self.state.expected or ())

    @cached_property
    def by_name(self) -> Mapping[str, ExpectedInstance]:
        return {e.name: e for e in self.state.expected or ()}

    def of_role(self, role: RoleName) -> tuple[str, ...]:
        return tuple(e.name for e in self.state.expected or () if e.role == role)

    @cached_property
    def namenodes(self) -> Mapping[str, NameNodeState]:
        return {n.instance: n for n in self.state.namenodes or ()}

    @cached_property
    def zkfcs(self) -> Mapping[str, ZkfcState]:
        return {z.instance: z for z in self.state.zkfcs or ()}

    @cached_property
    def journalnodes(self) -> Mapping[str, JournalNodeState]:
        return {j.instance: j for j in self.state.journalnodes or ()}

    @cached_property
    def probes(self) -> Mapping[str, DataNodeProbe]:
        return {p.instance: p for p in self.state.datanode_probes or ()}

    @cached_property
    def datanodes(self) -> Mapping[str, DataNodeState]:
        """The NameNode's records by the names of the inventory's instances. Of two, the live one."""
        found: dict[str, DataNodeState] = {}
        for d in self.state.datanodes or ():
            expected = instance_of(self.state, d)
            if expected and not (expected.name in found and found[expected.name].live):
                found[expected.name] = d
        return found

    @cached_property
    def strange_datanodes(self) -> tuple[str, ...]:
        """Live DataNodes that the inventory does not know."""
        return tuple(d.name for d in self.state.datanodes or () if d.live and not instance_of(self.state, d))

    @cached_property
    def strangers(self) -> tuple[str, ...]:
        """Servers that HDFS uses and the inventory does not know: live DataNodes, and JournalNodes that get edits."""
        return (*self.strange_datanodes, *(s.address for s in self.unknown_streams))

    @cached_property
    def streams(self) -> Mapping[str, JournalStream]:
        """What the active NameNode writes to each JournalNode of the inventory, by instance."""
        found = {}
        for stream in self.state.journal_streams or ():
            host, _, port = stream.address.rpartition(":")
            if expected := instance_at(self.state, host, port, "journalnode"):
                found[expected.name] = stream
        return found

    @cached_property
    def stands(self) -> Mapping[str, Stands]:
        """How every instance of the inventory stands. Those of a reading that failed as a whole are not there."""
        return dict(self._stands())

    def _stands(self) -> Iterator[tuple[str, Stands]]:
        asked: tuple[tuple[RoleName, object, Mapping[str, NameNodeState | ZkfcState | JournalNodeState]], ...] = (
            ("namenode", self.state.namenodes, self.namenodes),
            ("zkfc", self.state.zkfcs, self.zkfcs),
            ("journalnode", self.state.journalnodes, self.journalnodes),
        )
        for role, reading, records in asked:
            if reading is not None:
                for name in self.of_role(role):
                    yield name, self._at_wrong_port(name) or _server_stands(records.get(name))
        if self.state.datanodes is not None:
            for name in self.of_role("datanode"):
                yield name, self._datanode_stands(name)

    def _at_wrong_port(self, name: str) -> Stands | None:
        """A JournalNode that refuses, while the active NameNode writes to another port of its host: it may run."""
        node, expected = self.journalnodes.get(name), self.by_name[name]
        if node is None or node.error_kind != "not_running":
            return None
        known, own = set(self.streams.values()), {expected.address.lower(), expected.host.lower(), *expected.ips}
        for stream in self.state.journal_streams or ():
            host = stream.address.rpartition(":")[0].lower()
            if stream not in known and own & {host, host.partition(".")[0]}:
                return Stands("silent", f"{node.error}, and edits go to {stream.address}: is `rpc_port` right?")
        return None

    @cached_property
    def elsewhere(self) -> Mapping[str, DataNodeState]:
        return at_other_ports(self.state)

    def _refused(self, name: str, error: str) -> Stands:
        """A DataNode at whose own RPC port nothing listens. Where the NameNode hears from it that port may be wrong."""
        seen = None if name in self.answered else self.datanodes.get(name) or self.elsewhere.get(name)
        if seen is None or not seen.live or (seen.contact_age_s is not None and seen.contact_age_s > DOUBTFUL_S):
            return Stands("down", error)
        why = "the NameNode still hears from it: it has just ended, or `ipc_port` is wrong in the inventory"
        return Stands("silent", f"{error}, and {why}", passing=True)

    def _datanode_stands(self, name: str) -> Stands:
        record, probe = self.datanodes.get(name), self.probes.get(name)
        if probe is not None and probe.error:
            if probe.error_kind == "not_running":
                return self._refused(name, probe.error)
            if probe.error_kind != "answered":
                return Stands("silent", probe.error)
        runs = probe is not None
        if record is None:
            unknown = "the NameNode does not know it"
            return Stands("unheard", f"it runs, and {unknown}") if runs else Stands("silent", unknown)
        if not record.live:
            return Stands("unheard", "it runs, and is dead to the NameNode") if runs else Stands("down", "dead")
        if record.contact_age_s is None:
            return Stands("silent", "when it was last heard of is not known")
        if record.contact_age_s > self.rules.contact_age_s:
            return Stands("unheard", f"last heard of {format_duration(record.contact_age_s)} ago")
        return UP

    def why_unknown(self, datanode: str) -> str:
        """That the NameNode does not know a DataNode of the inventory, with what this one said when it was asked.

        Or that it knows it by another port.
        """
        if record := self.elsewhere.get(datanode):
            return f"serves at port {record.port}, and the inventory says {self.by_name[datanode].port}"
        unknown, probe = "the NameNode does not know it", self.probes.get(datanode)
        if probe is None or probe.error:
            return f"in the inventory, and {unknown}" + (f"; {probe.error}" if probe else "")
        since = f" (up for {format_duration(probe.uptime_s)})" if probe.uptime_s is not None else ""
        return f"{RUNS}{since}, and {unknown}"

    def how(self, name: str) -> Standing | None:
        """None where it is not known, because the reading failed."""
        found = self.stands.get(name)
        return found.how if found else None

    @cached_property
    def down(self) -> frozenset[str]:
        return frozenset(name for name, s in self.stands.items() if s.how == "down")

    @cached_property
    def missed(self) -> frozenset[str]:
        """Whose own log may tell why they do not serve: those that ended, and DataNodes that never registered.

        DataNodes that were taken out of service are meant to be down. Of one that says nothing the host may be off:
        to wait for it would make each check late.
        """
        left = {n for n, d in self.datanodes.items() if d.admin_state not in ("normal", "decommissioning")}
        unknown = set() if self.state.datanodes is None else set(self.of_role("datanode")) - self.datanodes.keys()
        silent = {n for n, p in self.probes.items() if p.error_kind == "silent"}
        return (self.down - left) | (unknown - self.elsewhere.keys() - silent)

    @cached_property
    def active(self) -> tuple[str, ...]:
        return tuple(n.instance for n in self.state.namenodes or () if n.state == "active")

    @cached_property
    def nobody_leads(self) -> bool:
        """Whether it is known that no NameNode is active, and that none is about to be after a failover."""
        nodes = [self.namenodes.get(name) for name in self.of_role("namenode")]
        return bool(nodes) and all(n is not None and self._is_idle(n) for n in nodes)

    def _is_idle(self, node: NameNodeState) -> bool:
        if node.error or node.state not in ("standby", "observer"):
            return node.error_kind == "not_running"
        if node.http_error:  # since when it is a standby is not known then
            return False
        return node.state_since is None or abs(self.state.taken_at - node.state_since) > FAILOVER

    @cached_property
    def last_txid(self) -> int | None:
        """The last transaction that an active NameNode wrote."""
        return max((t for a in self.active if (t := self.namenodes[a].last_txid) is not None), default=None)

    def lag_txns(self, namenode: str) -> int | None:
        """How many transactions a standby has left to apply; None when that is not known."""
        mine = self.namenodes[namenode].last_txid
        return None if mine is None or self.last_txid is None else max(0, self.last_txid - mine)

    def why_not_ready(self, namenode: str) -> str | None:
        """Why a NameNode could not serve, or take over, at once; None when it could. Unknown is a reason too."""
        node = self.namenodes.get(namenode)
        if node is None or node.error:
            return node.error if node else "nothing is known of it"
        if node.state == "observer":
            return "an observer does not take over"
        if node.state not in ("active", "standby"):
            doing = f": {node.not_ready_reason}" if node.state == "initializing" and node.not_ready_reason else ""
            return f"it is {node.state or 'in no known state'}{doing}"
        if node.safe_mode is not False:
            return "it is in safe mode" if node.safe_mode else "whether it is in safe mode is not known"
        if node.state == "active":
            return None
        if foreign := self.why_foreign(namenode):
            return foreign
        if node.ready is False:
            return f"it could not become active: {node.not_ready_reason or 'it does not say why'}"
        lag = self.lag_txns(namenode)
        if lag is None:
            return "how far it lags behind is not known"
        if lag > self.rules.standby_lag_txns:
            return f"{plural(lag, 'transaction')} behind, of {self.rules.standby_lag_txns} allowed"
        if stuck := self.why_reads_nothing(namenode):
            return stuck
        return self.why_not_reported(namenode)

    def why_foreign(self, namenode: str) -> str | None:
        """That a NameNode has another namespace than the active one: it was formatted, and not made its standby."""
        mine = self.namenodes[namenode].block_pool
        theirs = {self.namenodes[a].block_pool for a in self.active} - {None}
        if mine is None or not theirs or mine in theirs:
            return None
        return f"it has a namespace of its own ({mine}), and not that of the active NameNode: no file would be there"

    def why_reads_nothing(self, namenode: str) -> str | None:
        """That a standby lacks edits and has read none for long: it would need them to become active."""
        age_s = self.namenodes[namenode].edits_age_s
        if not age_s or age_s <= self.rules.standby_edits_age_s or not self.lag_txns(namenode):
            return None
        return f"it has read no edits for {format_duration(age_s)}, and could not become active without them"

    @cached_property
    def leads_since_just_now(self) -> bool:
        """Whether a NameNode has become active so late that standbys may not have had edits of it to read."""
        since = [self.namenodes[a].state_since for a in self.active]
        return any(s is not None and self.state.taken_at - s < NEXT_EDITS for s in since)

    def why_not_reported(self, namenode: str) -> str | None:
        """Which part of the DataNodes has not told a NameNode of all their blocks."""
        reported = self.namenodes[namenode].reported_datanodes
        live = max((n.live_datanodes or 0 for n in self.namenodes.values()), default=0)
        if reported is None:
            return "whether the DataNodes have reported their blocks to it is not known"
        if reported < live:
            return f"{reported} of {plural(live, 'live DataNode')} have reported their blocks to it"
        return None

    @cached_property
    def ready_standbys(self) -> tuple[str, ...]:
        return tuple(n for n in self.namenodes if n not in self.active and self.why_not_ready(n) is None)

    def partner(self, name: str, role: RoleName) -> str | None:
        """The NameNode of a failover controller, or the other way round: the one on the same host."""
        host = self.by_name[name].host if name in self.by_name else None
        return next((e.name for e in self.state.expected_of(role) if e.host == host), None)

    def why_not_in_sync(self, journalnode: str) -> str | None:
        """Why a JournalNode does not count as one that takes every edit; None when it does."""
        node, stream = self.journalnodes.get(journalnode), self.streams.get(journalnode)
        if node is None or node.error:
            return node.error if node else "nothing is known of it"
        if stream is None:
            return "the active NameNode does not write to it"
        if stream.out_of_sync:
            return f"left behind at transaction {stream.written_txid} until the edit log is rolled"
        if stream.behind_txns > self.rules.journal_lag_txns:
            return f"{plural(stream.behind_txns, 'transaction')} behind, of {self.rules.journal_lag_txns} allowed"
        # The active NameNode notices only with its next edit that one was restarted in the middle of a segment.
        if node.txns_written == 0:
            return "it was started after the edit log segment in hand, and takes part when that is rolled"
        return None

    @cached_property
    def unwritten(self) -> frozenset[str]:
        """JournalNodes of the inventory that the active NameNode has not in its settings (shared.edits.dir).

        Where it writes to an address that the inventory does not know, that may be one of them: then only those count
        that have not what was written there.
        """
        if not self.state.journal_streams:
            return frozenset()
        others = frozenset(self.of_role("journalnode")) - self.streams.keys()
        if not self.unknown_streams:
            return others
        written = min(s.written_txid for s in self.unknown_streams)
        return frozenset(
            name
            for name in others
            if (node := self.journalnodes.get(name)) is not None
            and not node.error
            and not node.txns_written
            and node.last_txid is not None
            and node.last_txid < written
        )

    @cached_property
    def unknown_streams(self) -> tuple[JournalStream, ...]:
        """Where the active NameNode writes edits to, and the inventory has no JournalNode."""
        known = {s.address for s in self.streams.values()}
        return tuple(s for s in self.state.journal_streams or () if s.address not in known)

    @cached_property
    def journal_quorum(self) -> Quorum:
        journals = self.of_role("journalnode")
        return Quorum.of(journals, [j for j in journals if self.why_not_in_sync(j) is None])

    @cached_property
    def up_datanodes(self) -> frozenset[str]:
        return frozenset(n for n in self.of_role("datanode") if self.how(n) == "up")

    @cached_property
    def decommissioned(self) -> frozenset[str]:
        """DataNodes whose copies the NameNode counts no more, and that get no new ones."""
        return frozenset(n for n, d in self.datanodes.items() if d.admin_state == "decommissioned")

    @cached_property
    def counted_datanodes(self) -> frozenset[str]:
        """Those that are up, and whose copies count."""
        return self.up_datanodes - self.decommissioned

    @cached_property
    def no_datanode_to_spare(self) -> bool:
        """Whether a writer of three copies finds no other DataNode when one of its own goes."""
        copies = self.state.survey.lowest_copies if self.state.survey else None
        return len(self.counted_datanodes) == 3 and (copies is None or copies > 2)

    @cached_property
    def gone_with_copies(self) -> frozenset[str]:
        """DataNodes that do not serve while the NameNode counts their copies as good ones."""
        return frozenset(
            name
            for name in self.of_role("datanode")
            if self.how(name) != "up" and (record := self.datanodes.get(name)) is not None and record.live
        ).difference(self.decommissioned)


def severity_of(server: NameNodeState | ZkfcState | JournalNodeState, when_down: Severity) -> Severity:
    """How bad the error of a server is: who was not let in does not know whether it is down."""
    return Severity.UNKNOWN if server.error_kind == "refused" else when_down


def _server_stands(server: NameNodeState | ZkfcState | JournalNodeState | None) -> Stands:
    if server is None:
        return Stands("silent", "nothing is known of it")
    if server.error is None or server.error_kind == "answered":
        return UP
    return Stands("down" if server.error_kind == "not_running" else "silent", server.error)


def unresponsive_datanodes(state: HdfsState) -> dict[str, str]:
    """Return the error of each DataNode that was queried and did not answer in time, by instance."""
    return {p.instance: p.error for p in state.datanode_probes or () if p.error and p.error_kind == "silent"}
