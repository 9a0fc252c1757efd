"""Parses ZooKeeper's responses into fields of `Server`.

The metric names come from ZooKeeperServer.dumpMonitorValues, LeaderZooKeeperServer and QuorumPeer. `mntr` prefixes them
with `zk_`, and the AdminServer does not.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import Any

from bdops.components.zk.state import Member

Fields = dict[str, Any]

WRITE_LIMIT_BYTES = 0xFFFFF
"""The default of `jute.maxbuffer` on a server (BinaryInputArchive)."""
LARGE_WRITE_BYTES = WRITE_LIMIT_BYTES * 8 // 10

_METRICS: Mapping[str, tuple[str, type]] = {
    # ours: (ZooKeeper's, type)
    "synced_followers": ("synced_followers", int),
    "synced_non_voters": ("synced_non_voting_followers", int),
    "synced_observers": ("synced_observers", int),
    "pending_syncs": ("pending_syncs", int),
    "requests_received": ("packets_received", int),
    "outstanding_requests": ("outstanding_requests", int),
    "connections": ("num_alive_connections", int),
    "connections_refused": ("connection_rejected", int),
    "latency_avg_ms": ("avg_latency", float),
    "latency_max_ms": ("max_latency", float),
    "read_latency_p99_ms": ("p99_readlatency", float),
    "update_latency_p99_ms": ("p99_updatelatency", float),
    "slow_syncs": ("fsync_threshold_exceed_count", int),
    "open_files": ("open_file_descriptor_count", int),
    "max_open_files": ("max_file_descriptor_count", int),
    "znodes": ("znode_count", int),
    "ephemerals": ("ephemerals_count", int),
    "watches": ("watch_count", int),
    "data_size_bytes": ("approximate_data_size", int),
    "largest_write_bytes": ("max_proposal_size", int),
    "elections": ("looking_count", int),
    "digest_mismatches": ("digest_mismatches_count", int),
}

_MODES = {
    "leader": "leader",
    "leading": "leader",
    "follower": "follower",
    "following": "follower",
    "observer": "observer",
    "observing": "observer",
    "standalone": "standalone",
    "read-only": "read-only",
}


def monitor_fields(monitor: Mapping[str, Any]) -> Fields:
    """Parse the AdminServer's `monitor`. A metric that is absent, or no number, is left out: unknown, not zero."""
    fields: Fields = {}
    for name, (metric, kind) in _METRICS.items():
        number = _number(monitor.get(metric), kind)
        # The JVM reports -1 for an unknown value (file descriptors on some systems).
        if number is not None and number >= 0:
            fields[name] = number
    if mode := _MODES.get(str(monitor.get("server_state"))):
        fields["mode"] = mode
    if isinstance(monitor.get("peer_state"), str):
        fields["peer_state"] = monitor["peer_state"]
    if (uptime_ms := _number(monitor.get("uptime"), float)) is not None:
        fields["uptime_s"] = uptime_ms / 1000
    if isinstance(monitor.get("version"), str):
        fields["version"] = short_version(monitor["version"])
    return fields


def mntr_fields(text: str) -> Fields:
    """Parse `mntr`: lines of `zk_name<TAB>value`. Lines of another shape are skipped."""
    pairs = (line.split("\t", 1) for line in text.splitlines() if line.startswith("zk_") and "\t" in line)
    return monitor_fields({name.removeprefix("zk_"): value.strip() for name, value in pairs})


def stats_fields(stats: Mapping[str, Any]) -> Fields:
    """Parse the AdminServer's `server_stats`. Since 3.6 it is the only source of the slow fsync count."""
    fields: Fields = {}
    if (znodes := _number(stats.get("node_count"), int)) is not None:
        fields["znodes"] = znodes
    counts = stats.get("server_stats") or {}
    if (slow := _number(counts.get("fsync_threshold_exceed_count"), int)) is not None:
        fields["slow_syncs"] = slow
    zxid = counts.get("last_processed_zxid")
    if isinstance(zxid, int):
        fields["zxid"] = hex(zxid)
    if isinstance(stats.get("read_only"), bool):
        fields["read_only"] = stats["read_only"]
    return fields


def srvr_fields(text: str) -> Fields:
    """Parse `srvr`, the only one that is whitelisted by default."""
    values = dict(line.split(": ", 1) for line in text.splitlines() if ": " in line)
    fields: Fields = {}
    if mode := _MODES.get(values.get("Mode", "")):
        fields["mode"] = mode
        fields["read_only"] = mode == "read-only"
    if re.fullmatch(r"0x[0-9a-f]+", zxid := values.get("Zxid", "")):
        fields["zxid"] = zxid
    if version := values.get("Zookeeper version"):
        fields["version"] = short_version(version)
    if latency := re.fullmatch(r"([\d.]+)/([\d.]+)/([\d.]+)", values.get("Latency min/avg/max", "")):
        fields["latency_avg_ms"], fields["latency_max_ms"] = float(latency[2]), float(latency[3])
    for name, label in (
        ("requests_received", "Received"),
        ("outstanding_requests", "Outstanding"),
        ("connections", "Connections"),
        ("znodes", "Node count"),
    ):
        if (number := _number(values.get(label), int)) is not None:
            fields[name] = number
    if sizes := re.fullmatch(r"-?\d+/-?\d+/(\d+)", values.get("Proposal sizes last/min/max", "")):
        fields["largest_write_bytes"] = int(sizes[1])
    return fields


def conf_fields(text: str) -> Fields:
    """Parse `conf`: the server's ID, and the members with their version. A standalone server has no `members`.

    QuorumHierarchical prints groups and weights as `group.1=1:2:3` and `weight.1=2`.
    """
    fields: Fields = {}
    members: list[Member] = []
    weights: dict[int, int] = {}
    groups: dict[int, int] = {}
    for line in text.splitlines():
        key, _, value = line.strip().partition("=")
        if key == "serverId" and value.isdigit():
            fields["myid"] = int(value)
        elif key == "maxClientCnxns" and value.isdigit():
            fields["connections_limit"] = int(value)
        elif key == "version" and re.fullmatch(r"[0-9a-f]+", value):
            fields["config_version"] = value
        elif member := _member(key, value):
            members.append(member)
        elif number := re.fullmatch(r"weight\.(\d+)", key):
            weights[int(number[1])] = int(value)
        elif number := re.fullmatch(r"group\.(\d+)", key):
            groups |= dict.fromkeys(map(int, value.split(":")), int(number[1]))
    if members:
        fields["weighted"] = bool(weights or groups)
        fields["members"] = tuple(_weighed(m, weights, groups) for m in sorted(members, key=lambda m: m.id))
    return fields


def _weighed(member: Member, weights: Mapping[int, int], groups: Mapping[int, int]) -> Member:
    """Add a voter's group and weight. The weight defaults to 1 (QuorumHierarchical.parse)."""
    if member.id not in groups or member.role != "participant":
        return member
    return replace(member, group=groups[member.id], weight=weights.get(member.id, 1))


def _member(key: str, value: str) -> Member | None:
    """`server.1=10.0.0.1:2888:3888:participant;10.0.0.1:2181`, the role optional, addresses separated by `|`."""
    name = re.fullmatch(r"server\.(\d+)", key)
    if not name:
        return None
    quorum, _, client = value.partition(";")
    role = "participant"
    for ending in ("participant", "observer"):
        if quorum.endswith(f":{ending}"):
            role, quorum = ending, quorum.removesuffix(f":{ending}")
    return Member(id=int(name[1]), role=role, address=quorum or None, client=client or None)  # type: ignore[arg-type]


def voting_view_fields(view: Mapping[str, Any]) -> Fields:
    """Parse the AdminServer's `voting_view`: the voters alone, so observers are not known."""
    current = view.get("current_config")
    if not isinstance(current, dict) or not current:
        return {}
    members = []
    for number, member in current.items():
        quorum = member.get("server_addresses") or []
        elections = member.get("election_addresses") or []
        joined = "|".join(f"{q}:{e.rsplit(':', 1)[-1]}" for q, e in zip(quorum, elections, strict=False))
        members.append(Member(id=int(number), address=joined or None, client=member.get("client_address") or None))
    return {"members": tuple(sorted(members, key=lambda m: m.id)), "observers_known": False}


def leader_fields(leader: Mapping[str, Any]) -> Fields:
    """Parse the AdminServer's `leader`: the id of the server that this one follows (or its own)."""
    number = _number(leader.get("leader_id"), int)
    return {} if number is None or number < 0 else {"leader_id": number}


def configuration_fields(configuration: Mapping[str, Any]) -> Fields:
    """Parse the AdminServer's `configuration`, which replaces a part of `conf`."""
    numbers = {
        "myid": _number(configuration.get("server_id"), int),
        "connections_limit": _number(configuration.get("max_client_cnxns"), int),
    }
    return {name: number for name, number in numbers.items() if number is not None and number >= 0}


def properties_fields(properties: Mapping[str, Any]) -> Fields:
    """Parse the maximum write size from the AdminServer's `system_properties`."""
    return {"write_limit_bytes": _number(properties.get("jute.maxbuffer"), int) or WRITE_LIMIT_BYTES}


def connections_fields(response: Mapping[str, Any]) -> Fields:
    """Parse the AdminServer's `connections`; the limit counts the secure port separately."""
    ports = (response.get(name) or () for name in ("connections", "secure_connections"))
    return _busiest([_client(c.get("remote_socket_address")) for c in port] for port in ports)


def cons_fields(text: str) -> Fields:
    """Parse `cons`: lines of ` /10.0.0.1:47949[1](queued=0,...)`."""
    return _busiest([[_client(address) for address in re.findall(r"^ *(\S+)\[[0-9a-f]+\]\(", text, re.MULTILINE)]])


def _client(address: object) -> str | None:
    """The host of `10.0.0.1:47949`, `/10.0.0.1:47949` or `name/10.0.0.1:47949`."""
    if not isinstance(address, str) or ":" not in address:
        return None
    return address.strip().rpartition("/")[2].rpartition(":")[0].strip("[]")


def _busiest(ports: Iterable[Iterable[str | None]]) -> Fields:
    most = [Counter(c for c in port if c).most_common(1) for port in ports]
    busiest = max((m[0] for m in most if m), key=lambda m: m[1], default=None)
    return {"busiest_client": busiest[0], "busiest_client_connections": busiest[1]} if busiest else {}


def short_version(text: str) -> str:
    """Return `3.9.5` for `3.9.5-293c895a..., built on 2026-02-11 20:18 UTC`."""
    return text.split(",", 1)[0].split("-", 1)[0].strip()


def _number(value: object, kind: type) -> Any:
    if isinstance(value, bool) or not isinstance(value, int | float | str):
        return None
    try:
        return kind(float(value)) if kind is int else kind(value)
    except ValueError:
        return None
