"""The status of each instance: whether it is up, could take over, or receives edits.

Gates, restart order and verification share this view, so they cannot disagree about which servers are up.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from datetime import timedelta
from functools import cached_property
from typing import Literal

from bdops.checks.model import Severity
from bdops.components.hdfs.facts.placement import datanodes_on_other_ports
from bdops.components.hdfs.settings import HdfsRules
from bdops.components.hdfs.state import (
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

Availability = Literal["up", "down", "silent", "unheard"]
"""`down` is known not to run.

`silent` does not respond, which may mean anything. `unheard` is a running DataNode whose heartbeats do not reach the
NameNode.
"""
STALE_S = 30
"""The default of dfs.namenode.stale.datanode.interval."""
FRESH_HEARTBEAT_S = 4.0
"""A DataNode may be down if its last heartbeat is older. One is due every 3 s (dfs.heartbeat.interval)."""
NEXT_EDITS = timedelta(minutes=5)
"""A standby has read edits of a newly active NameNode within this time (dfs.ha.log-roll.period is two minutes)."""
FAILOVER = timedelta(minutes=1)
"""Another NameNode may be about to become active for this long after one became a standby."""


@dataclass(frozen=True, slots=True)
class InstanceStatus:
    """An instance's status, and the reason unless it is up. `passing` means that more may be known in a few seconds."""

    availability: Availability
    why: str = ""
    transient: bool = False


UP = InstanceStatus("up")


class HdfsView:
    """A state with cached derived facts.

    `answered` are the DataNodes that have responded on their RPC port before. If one of these refuses connections, it
    has exited.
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

    def names_by_role(self, role: RoleName) -> tuple[str, ...]:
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
        """Return the NameNode's records by instance name. Of two records for one instance, the live one wins."""
        by_instance: dict[str, DataNodeState] = {}
        for d in self.state.datanodes or ():
            expected = instance_of(self.state, d)
            if expected and not (expected.name in by_instance and by_instance[expected.name].live):
                by_instance[expected.name] = d
        return by_instance

    @cached_property
    def unknown_datanodes(self) -> tuple[str, ...]:
        """Return the live DataNodes that are not in the inventory."""
        return tuple(d.name for d in self.state.datanodes or () if d.live and not instance_of(self.state, d))

    @cached_property
    def unknown_servers(self) -> tuple[str, ...]:
        """Return the live DataNodes and the JournalNodes in use that are not in the inventory."""
        return (*self.unknown_datanodes, *(s.address for s in self.unknown_streams))

    @cached_property
    def streams(self) -> Mapping[str, JournalStream]:
        """Return the active NameNode's stream to each JournalNode of the inventory."""
        by_instance = {}
        for stream in self.state.journal_streams or ():
            host, _, port = stream.address.rpartition(":")
            if expected := instance_at(self.state, host, port, "journalnode"):
                by_instance[expected.name] = stream
        return by_instance

    @cached_property
    def statuses(self) -> Mapping[str, InstanceStatus]:
        """Return the status of every instance, except for roles that could not be collected at all."""
        return dict(self._statuses())

    def _statuses(self) -> Iterator[tuple[str, InstanceStatus]]:
        roles: tuple[tuple[RoleName, object, Mapping[str, NameNodeState | ZkfcState | JournalNodeState]], ...] = (
            ("namenode", self.state.namenodes, self.namenodes),
            ("zkfc", self.state.zkfcs, self.zkfcs),
            ("journalnode", self.state.journalnodes, self.journalnodes),
        )
        for role, collected, records in roles:
            if collected is not None:
                for name in self.names_by_role(role):
                    yield name, self._at_wrong_port(name) or _server_status(records.get(name))
        if self.state.datanodes is not None:
            for name in self.names_by_role("datanode"):
                yield name, self._datanode_status(name)

    def _at_wrong_port(self, name: str) -> InstanceStatus | None:
        """Recognize a JournalNode that refuses connections while edits go to another port of its host."""
        node, expected = self.journalnodes.get(name), self.by_name[name]
        if node is None or node.error_kind != "not_running":
            return None
        known, own = set(self.streams.values()), {expected.address.lower(), expected.host.lower(), *expected.ips}
        for stream in self.state.journal_streams or ():
            host = stream.address.rpartition(":")[0].lower()
            if stream not in known and own & {host, host.partition(".")[0]}:
                return InstanceStatus(
                    "silent", f"{node.error}, but edits go to {stream.address}. Check `rpc_port` in the inventory"
                )
        return None

    @cached_property
    def on_other_port(self) -> Mapping[str, DataNodeState]:
        return datanodes_on_other_ports(self.state)

    def _refused(self, name: str, error: str) -> InstanceStatus:
        """Classify a DataNode whose RPC port is closed. If its heartbeats still arrive, the port may be wrong."""
        seen = None if name in self.answered else self.datanodes.get(name) or self.on_other_port.get(name)
        if seen is None or not seen.live or (seen.contact_age_s is not None and seen.contact_age_s > FRESH_HEARTBEAT_S):
            return InstanceStatus("down", error)
        why = "its heartbeat is recent, so it has just exited or `ipc_port` is wrong in the inventory"
        return InstanceStatus("silent", f"{error}, but {why}", transient=True)

    def _datanode_status(self, name: str) -> InstanceStatus:
        record, probe = self.datanodes.get(name), self.probes.get(name)
        if probe is not None and probe.error:
            if probe.error_kind == "not_running":
                return self._refused(name, probe.error)
            if probe.error_kind != "answered":
                return InstanceStatus("silent", probe.error)
        runs = probe is not None
        if record is None:
            unknown = "the NameNode does not know it"
            return InstanceStatus("unheard", f"it runs, but {unknown}") if runs else InstanceStatus("silent", unknown)
        if not record.live:
            return (
                InstanceStatus("unheard", "it runs, but the NameNode lists it as dead")
                if runs
                else InstanceStatus("down", "dead")
            )
        if record.contact_age_s is None:
            return InstanceStatus("silent", "the time of its last heartbeat is unknown")
        if record.contact_age_s > self.rules.contact_age_s:
            return InstanceStatus("unheard", f"last heartbeat {format_duration(record.contact_age_s)} ago")
        return UP

    def why_unknown(self, datanode: str) -> str:
        """Describe a DataNode that the NameNode does not know, or knows on another port."""
        if record := self.on_other_port.get(datanode):
            return f"registered on port {record.port}, but the inventory has {self.by_name[datanode].port}"
        unknown, probe = "the NameNode does not know it", self.probes.get(datanode)
        if probe is None or probe.error:
            return f"in the inventory, but {unknown}" + (f"; {probe.error}" if probe else "")
        since = f" (up for {format_duration(probe.uptime_s)})" if probe.uptime_s is not None else ""
        return f"it runs{since}, but {unknown}"

    def availability(self, name: str) -> Availability | None:
        """Return an instance's status, or None if its role could not be collected."""
        status = self.statuses.get(name)
        return status.availability if status else None

    @cached_property
    def down(self) -> frozenset[str]:
        return frozenset(name for name, s in self.statuses.items() if s.availability == "down")

    @cached_property
    def needing_logs(self) -> frozenset[str]:
        """Return the servers whose logs may show why they are down: those that exited, and unregistered DataNodes.

        DataNodes that are out of service are meant to be down. The host of a silent server may be off, and waiting for
        SSH would delay every check.
        """
        left = {n for n, d in self.datanodes.items() if d.admin_state not in ("normal", "decommissioning")}
        unknown = set() if self.state.datanodes is None else set(self.names_by_role("datanode")) - self.datanodes.keys()
        silent = {n for n, p in self.probes.items() if p.error_kind == "silent"}
        return (self.down - left) | (unknown - self.on_other_port.keys() - silent)

    @cached_property
    def active(self) -> tuple[str, ...]:
        return tuple(n.instance for n in self.state.namenodes or () if n.state == "active")

    @cached_property
    def has_no_active(self) -> bool:
        """Return whether it is certain that no NameNode is active, and that no failover is in progress."""
        nodes = [self.namenodes.get(name) for name in self.names_by_role("namenode")]
        return bool(nodes) and all(n is not None and self._is_idle(n) for n in nodes)

    def _is_idle(self, node: NameNodeState) -> bool:
        if node.error or node.state not in ("standby", "observer"):
            return node.error_kind == "not_running"
        if node.http_error:  # The time of its last transition is unknown.
            return False
        return node.state_since is None or abs(self.state.taken_at - node.state_since) > FAILOVER

    @cached_property
    def last_txid(self) -> int | None:
        """Return the last transaction that an active NameNode wrote."""
        return max((t for a in self.active if (t := self.namenodes[a].last_txid) is not None), default=None)

    def lag_txns(self, namenode: str) -> int | None:
        """Return how many transactions a standby has left to apply, or None if that is unknown."""
        own = self.namenodes[namenode].last_txid
        return None if own is None or self.last_txid is None else max(0, self.last_txid - own)

    def why_not_ready(self, namenode: str) -> str | None:
        """Explain why a NameNode could not serve or take over at once, or return None if it could.

        Unknown is a reason too.
        """
        node = self.namenodes.get(namenode)
        if node is None or node.error:
            return node.error if node else "its status is unknown"
        if node.state == "observer":
            return "an observer does not take over"
        if node.state not in ("active", "standby"):
            doing = f": {node.not_ready_reason}" if node.state == "initializing" and node.not_ready_reason else ""
            return f"it is {node.state or 'in no known state'}{doing}"
        if node.safe_mode is not False:
            return "it is in safe mode" if node.safe_mode else "its safe mode status is unknown"
        if node.state == "active":
            return None
        if foreign := self.why_foreign(namenode):
            return foreign
        if node.ready is False:
            return f"it could not become active: {node.not_ready_reason or 'no reason reported'}"
        lag = self.lag_txns(namenode)
        if lag is None:
            return "its lag is unknown"
        if lag > self.rules.standby_lag_txns:
            return f"{plural(lag, 'transaction')} behind, of {self.rules.standby_lag_txns} allowed"
        if stuck := self.why_not_tailing(namenode):
            return stuck
        return self.why_not_reported(namenode)

    def why_foreign(self, namenode: str) -> str | None:
        """Recognize a NameNode that was formatted instead of bootstrapped, and so has another namespace."""
        own = self.namenodes[namenode].block_pool
        active_pools = {self.namenodes[a].block_pool for a in self.active} - {None}
        if own is None or not active_pools or own in active_pools:
            return None
        return f"it has another namespace ({own}) than the active NameNode, so all files would be gone after a failover"

    def why_not_tailing(self, namenode: str) -> str | None:
        """Recognize a standby that is behind and has read no edits for a long time."""
        age_s = self.namenodes[namenode].edits_age_s
        if not age_s or age_s <= self.rules.standby_edits_age_s or not self.lag_txns(namenode):
            return None
        return f"it has read no edits for {format_duration(age_s)}, and could not become active without them"

    @cached_property
    def failed_over_recently(self) -> bool:
        """Return whether the last failover is so recent that standbys may have had no edits to read yet."""
        since = [self.namenodes[a].state_since for a in self.active]
        return any(s is not None and self.state.taken_at - s < NEXT_EDITS for s in since)

    def why_not_reported(self, namenode: str) -> str | None:
        """Describe how many DataNodes have not sent their block reports to a NameNode, if any."""
        reported = self.namenodes[namenode].reported_datanodes
        live = max((n.live_datanodes or 0 for n in self.namenodes.values()), default=0)
        if reported is None:
            return "it is unknown whether the DataNodes have reported their blocks to it"
        if reported < live:
            return f"{reported} of {plural(live, 'live DataNode')} have reported their blocks to it"
        return None

    @cached_property
    def ready_standbys(self) -> tuple[str, ...]:
        return tuple(n for n in self.namenodes if n not in self.active and self.why_not_ready(n) is None)

    def partner(self, name: str, role: RoleName) -> str | None:
        """Return the instance with this role on the same host, such as a NameNode's failover controller."""
        host = self.by_name[name].host if name in self.by_name else None
        return next((e.name for e in self.state.expected_of(role) if e.host == host), None)

    def why_not_in_sync(self, journalnode: str) -> str | None:
        """Explain why a JournalNode does not receive every edit, or return None if it does."""
        node, stream = self.journalnodes.get(journalnode), self.streams.get(journalnode)
        if node is None or node.error:
            return node.error if node else "its status is unknown"
        if stream is None:
            return "the active NameNode does not write to it"
        if stream.out_of_sync:
            return f"out of sync since transaction {stream.written_txid} until the edit log is rolled"
        if stream.behind_txns > self.rules.journal_lag_txns:
            return f"{plural(stream.behind_txns, 'transaction')} behind, of {self.rules.journal_lag_txns} allowed"
        # The active NameNode notices a restart in the middle of a segment only with its next edit.
        if node.txns_written == 0:
            return "it started during the current edit log segment, and rejoins when the log is rolled"
        return None

    @cached_property
    def unused_journalnodes(self) -> frozenset[str]:
        """Return the inventory's JournalNodes that are missing from the active NameNode's shared.edits.dir.

        An unknown address that receives edits may be one of them. Then only those count that lack these edits.
        """
        if not self.state.journal_streams:
            return frozenset()
        others = frozenset(self.names_by_role("journalnode")).difference(self.streams)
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
        """Return the active NameNode's streams to JournalNodes that are not in the inventory."""
        known = {s.address for s in self.streams.values()}
        return tuple(s for s in self.state.journal_streams or () if s.address not in known)

    @cached_property
    def journal_quorum(self) -> Quorum:
        journals = self.names_by_role("journalnode")
        return Quorum.of(journals, [j for j in journals if self.why_not_in_sync(j) is None])

    @cached_property
    def up_datanodes(self) -> frozenset[str]:
        return frozenset(n for n in self.names_by_role("datanode") if self.availability(n) == "up")

    @cached_property
    def decommissioned(self) -> frozenset[str]:
        """Return the DataNodes whose replicas no longer count, and which receive no new ones."""
        return frozenset(n for n, d in self.datanodes.items() if d.admin_state == "decommissioned")

    @cached_property
    def dead_datanodes(self) -> frozenset[str]:
        """Return the inventory's DataNodes that the NameNode lists as dead, or does not know."""
        live = {name for name, record in self.datanodes.items() if record.live}
        return frozenset() if self.state.datanodes is None else frozenset(self.names_by_role("datanode")) - live

    @cached_property
    def counted_datanodes(self) -> frozenset[str]:
        """Return the DataNodes that are up and whose replicas count."""
        return self.up_datanodes - self.decommissioned

    @cached_property
    def no_datanode_to_spare(self) -> bool:
        """Return whether a pipeline of three replicas would find no replacement for a stopped DataNode."""
        copies = self.state.survey.lowest_copies if self.state.survey else None
        return len(self.counted_datanodes) == 3 and (copies is None or copies > 2)

    @cached_property
    def down_but_counted(self) -> frozenset[str]:
        """Return the DataNodes that are not up, although the NameNode still counts their replicas."""
        return frozenset(
            name
            for name in self.names_by_role("datanode")
            if self.availability(name) != "up" and (record := self.datanodes.get(name)) is not None and record.live
        ).difference(self.decommissioned)


def severity_of(server: NameNodeState | ZkfcState | JournalNodeState, when_down: Severity) -> Severity:
    """Return the severity of a server's error. A rejected login does not show whether the server is down."""
    return Severity.UNKNOWN if server.error_kind == "refused" else when_down


def _server_status(server: NameNodeState | ZkfcState | JournalNodeState | None) -> InstanceStatus:
    if server is None:
        return InstanceStatus("silent", "its status is unknown")
    if server.error is None or server.error_kind == "answered":
        return UP
    return InstanceStatus("down" if server.error_kind == "not_running" else "silent", server.error)


def unresponsive_datanodes(state: HdfsState) -> dict[str, str]:
    """Return the error of each DataNode that was queried and did not answer in time, by instance."""
    return {p.instance: p.error for p in state.datanode_probes or () if p.error and p.error_kind == "silent"}
