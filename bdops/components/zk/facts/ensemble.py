"""Facts about the whole ensemble: who leads, who votes, and whether the servers agree on that."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from bdops.components.zk.facts.votes import Votes
from bdops.components.zk.state import Member, Server, ZkState, Zxid
from bdops.core.model import is_ip

ANY_ADDRESS = frozenset({"0.0.0.0", "::", "0:0:0:0:0:0:0:0"})
"""The wildcard addresses that a server may use for itself in its own zoo.cfg."""


def short_name(name: str) -> str:
    """Return `node2` for `prod/zk/node2`."""
    return name.rsplit("/", 1)[-1]


def all_servers(state: ZkState) -> tuple[Server, ...]:
    """Return the observed servers, plus a placeholder with an error for each one that the state lacks."""
    seen = state.servers or ()
    names = {s.name for s in seen}
    absent = (e for e in state.expected or () if e.name not in names)
    return seen + tuple(Server(name=e.name, error="not in the state") for e in absent)


def reports_only_srvr(server: Server) -> bool:
    """Return whether the server is configured to report no more than the `srvr` command does."""
    return server.apart or {"admin", "words"} <= set(server.closed)


def leaders(state: ZkState) -> tuple[Server, ...]:
    """Return the servers that claim to lead, including standalone ones."""
    return tuple(s for s in state.servers or () if s.mode in ("leader", "standalone"))


def leader(state: ZkState) -> Server | None:
    """Return the leader. Of two, it is the one with the higher zxid, as the other has not noticed its loss."""
    return max(leaders(state), key=lambda s: Zxid.of(s.zxid or "0"), default=None)


def possible_unread_leaders(state: ZkState) -> frozenset[str]:
    """Return the unread voters among which the leader must be, because a follower serves only with a leader."""
    if leaders(state) or not any(s.serving and s.mode == "follower" for s in state.servers or ()):
        return frozenset()
    return (configured_members(state) or frozenset()) - {s.name for s in state.servers or () if s.serving is not None}


def config_source(state: ZkState) -> Server | None:
    """Return the server whose configuration is authoritative: the leader, or else the one with the newest."""
    current = leader(state)
    if current and current.members:
        return current
    known = (s for s in state.servers or () if s.members)
    return max(known, key=lambda s: (s.serving is True, int(s.config_version or "0", 16)), default=None)


def names_by_id(state: ZkState) -> Mapping[int, str]:
    """Map server IDs to instance names, using the servers' own IDs, then the inventory's, then addresses."""
    names = _inventory_ids(state)
    claims = Counter(s.myid for s in state.servers or ())
    # A server's own ID overrides the inventory, unless another server claims it too.
    own = {s.name: s.myid for s in state.servers or () if s.myid is not None and claims[s.myid] == 1}
    return {id: name for id, name in names.items() if name not in own} | {id: name for name, id in own.items()}


def _inventory_ids(state: ZkState) -> dict[int, str]:
    expected, source = state.expected or (), config_source(state)
    names = {e.myid: e.name for e in expected if e.myid is not None}
    unnamed = [member for member in (source.members if source else None) or () if member.id not in names]
    if not unnamed:
        return names
    wildcard_ids, taken = _wildcard_ids(state), set(names.values())
    # The positions in the inventory, by ID and by `_host_key`, so that a member is compared only with likely servers.
    positions: dict[object, list[int]] = {}
    for position, e in enumerate(expected):
        for key in {wildcard_ids.get(e.name), _host_key(e.address), _host_key(e.host)}:
            positions.setdefault(key, []).append(position)
    for member in unnamed:
        likely = {n for key in (member.id, *map(_host_key, _hosts(member))) for n in positions.get(key, ())}
        for e in (expected[n] for n in sorted(likely)):
            if e.name not in taken and (wildcard_ids.get(e.name) == member.id or is_at(member, e.address, e.host)):
                names[member.id] = e.name
                taken.add(e.name)
                break
    return names


def _host_key(host: str) -> str:
    """Return a text that is equal for all names that `is_same_host` accepts."""
    host = host.lower().rstrip(".")
    return host if is_ip(host) else host.partition(".")[0]


def voter_ids(server: Server) -> set[int]:
    """Return the IDs of the voters in this server's configuration."""
    return {m.id for m in server.members or () if m.role == "participant"}


def describe_members(members: Iterable[Member], role: str = "participant") -> str:
    return " ".join(f"{m.id}={m.address}" for m in members if m.role == role)


def _wildcard_ids(state: ZkState) -> Mapping[str, int]:
    """Return the IDs of servers that list themselves as `0.0.0.0`, as the Docker image does, if unambiguous."""
    claims = {}
    for server in state.servers or ():
        own = [m.id for m in server.members or () if has_wildcard_address(m)]
        if len(own) == 1:
            claims[server.name] = own[0]
    counts = Counter(claims.values())
    return {name: i for name, i in claims.items() if counts[i] == 1}


def unidentified_servers(state: ZkState) -> tuple[str, ...]:
    """Return the serving instances that cannot be matched to a member, while some members are unmatched too."""
    source, names = config_source(state), names_by_id(state)
    if source is None or all(m.id in names for m in source.members or ()):
        return ()
    item = (s for s in state.servers or () if s.serving and s.mode in ("leader", "follower", "observer"))
    return tuple(s.name for s in item if s.myid is None and s.name not in names.values())


def servers_without_vote(state: ZkState) -> tuple[str, ...]:
    """Return the inventory's voters that the configuration lacks. A configured observer was meant to be one."""
    voters, current = configured_members(state), leader(state)
    if voters is None or current is None or current.mode == "standalone" or config_source(state) is None:
        return ()
    known = voters.union(configured_members(state, "observer") or (), unidentified_servers(state))
    return tuple(e.name for e in state.expected or () if e.role != "observer" and e.name not in known)


def servers_with_wrong_id(state: ZkState) -> Mapping[str, str]:
    """Map each server that runs with another server's ID to that server, going by its own `server.N` line.

    An address that several members share proves nothing.
    """
    expected = {e.name: {e.address, e.host} for e in state.expected or ()}
    shared = shared_hosts(state)
    result = {}
    for server in state.servers or ():
        line = next((m for m in server.members or () if m.id == server.myid), None)
        hosts = _hosts(line) - shared.keys() if line else set()
        owners = [name for name, known in expected.items() if any(is_same_host(h, k) for h in hosts for k in known)]
        if owners and server.name in expected and server.name not in owners:
            result[server.name] = owners[0]
    return result


def is_same_host(first: str, second: str) -> bool:
    """Return whether two names mean the same host, as `node1` and `Node1.example.com` do."""
    first, second = first.lower().rstrip("."), second.lower().rstrip(".")
    if first == second or is_ip(first) or is_ip(second):
        return first == second
    return first.partition(".")[0] == second.partition(".")[0] and not ("." in first and "." in second)


def same_voters(first: Server, second: Server) -> bool:
    """Return whether two servers have the same voters, however they spell the addresses.

    A wildcard matches any address. So does a name compared with an IP address, as only the servers could resolve it.
    """
    if first.members == second.members:
        return True
    ours, theirs = ({m.id: m for m in s.members or () if m.role == "participant"} for s in (first, second))
    return ours.keys() == theirs.keys() and all(_same_place(ours[i], theirs[i]) for i in ours)


def share_a_host(first: Server, second: Server) -> bool:
    """Return whether the configurations of two servers have a host in common."""
    ours, theirs = ({h for m in s.members or () for h in _quorum_hosts(m) - ANY_ADDRESS} for s in (first, second))
    return any(is_same_host(a, b) for a in ours for b in theirs)


def is_resized(first: Server, second: Server) -> bool:
    """Return whether one server's voters are a proper subset of the other's, as after a manual edit.

    A reconfiguration has its own version, and propagates automatically.
    """
    if not first.members or not second.members or first.config_version != second.config_version:
        return False
    ours, theirs = ({m.id: m for m in s.members or () if m.role == "participant"} for s in (first, second))
    contained = ours.keys() < theirs.keys() or theirs.keys() < ours.keys()
    return contained and all(_same_place(ours[i], theirs[i]) for i in ours.keys() & theirs.keys())


def restartable_with_new_voters(state: ZkState, newer: Server, older: Server) -> frozenset[str]:
    """Return the servers that may restart with the voters of `newer` while the others have those of `older`.

    All may if the lists differ by one voter, because any two quorums then overlap. Otherwise each list could elect its
    own leader, so none may begin. The rest may follow once the older list has no quorum left.
    """
    if newer.weighted or older.weighted or not is_resized(newer, older):
        return frozenset()
    everyone = frozenset(s.name for s in state.servers or ())
    new, old = voter_ids(newer), voter_ids(older)
    if len(new ^ old) == 1:
        return everyone
    names = names_by_id(state)
    have_new, have_old = (
        {s.name for s in state.servers or () if s.members and same_voters(s, like)} for like in (newer, older)
    )

    def elects(voters: set[int], having: set[str]) -> bool:
        return len({names.get(i) for i in voters} & having) > len(voters) // 2

    # Restarting a server that already has the newer list changes nothing, as long as that list has no quorum.
    unchanged = set() if elects(new, have_new) else have_new
    return frozenset(n for n in everyone if n in unchanged or not elects(old, have_old - {n}))


def _same_place(first: Member, second: Member) -> bool:
    if first.address is None or second.address is None or first.address == second.address:
        return True
    if _ports(first) != _ports(second):
        return False
    ours, theirs = _quorum_hosts(first), _quorum_hosts(second)
    if (ours | theirs) & ANY_ADDRESS:
        return True
    return any(is_same_host(a, b) or is_ip(a) != is_ip(b) for a in ours for b in theirs)


def voter_fingerprint(state: ZkState) -> str | None:
    """Return the voters' IDs and addresses, independent of who leads. Each address is the one that the others use."""
    source, names = config_source(state), names_by_id(state)
    if source is None or not source.members:
        return None
    listed = []
    for member in (m for m in source.members if m.role == "participant"):
        others = (s for s in state.servers or () if s.members and s.name != names.get(member.id))
        known = (m for s in others for m in s.members or () if m.id == member.id and m.address)
        real = {m.address or "" for m in known if not _quorum_hosts(m) & ANY_ADDRESS}
        listed.append(f"{member.id}={min(real, default=member.address)}")
    return " ".join(listed)


def unlisted_members(state: ZkState) -> list[str]:
    """Return the members that are not in the inventory. A restore would not reach them."""
    source, known = config_source(state), names_by_id(state)
    return [f"server.{m.id}" for m in (source.members if source else None) or () if m.id not in known]


def is_at(member: Member, *hosts: str) -> bool:
    """Return whether a member is on one of these hosts."""
    return any(is_same_host(own, host) for own in _hosts(member) for host in hosts)


def _hosts(member: Member) -> set[str]:
    client = (member.client or "").rsplit(":", 1)[0].strip("[]")
    # A client address that is only a port is reported as `0.0.0.0`.
    return _quorum_hosts(member) | ({client} - ANY_ADDRESS - {""})


def _quorum_hosts(member: Member) -> set[str]:
    return {h for item in (member.address or "").split("|") if (h := item.rsplit(":", 2)[0].strip("[]"))}


def is_loopback(address: str) -> bool:

    return address in ("localhost", "::1") or address.startswith("127.")


def all_on_loopback(members: Iterable[Member]) -> bool:
    """Return whether all members have loopback addresses: they share a host, or each has a local proxy."""
    return all(is_loopback(host) for m in members for host in _quorum_hosts(m))


def shared_hosts(state: ZkState) -> Mapping[str, frozenset[str]]:
    """Return the hosts with several members, and their names. Loopback addresses mean a proxy or a lab."""
    source, names = config_source(state), names_by_id(state)
    members = (source.members if source else None) or ()
    result = {
        host: frozenset(names.get(m.id, f"server.{m.id}") for m in members if host in _quorum_hosts(m))
        for host in {h for m in members for h in _quorum_hosts(m)} - ANY_ADDRESS
        if not is_loopback(host)
    }
    return {host: result[host] for host in sorted(result) if len(result[host]) > 1}


def has_wildcard_address(member: Member) -> bool:
    """Return whether the member's quorum address is a wildcard."""
    return bool(_quorum_hosts(member) & ANY_ADDRESS)


def _ports(member: Member) -> set[str]:
    return {":".join(item.rsplit(":", 2)[1:]) for item in (member.address or "").split("|")}


def configured_members(state: ZkState, role: str = "participant") -> frozenset[str] | None:
    """Return the names of the voters or observers, or None if they are unknown.

    The ensemble's own configuration counts, and the inventory only if no server reports one. A member outside the
    inventory is named like `server.5`.
    """
    current = leader(state)
    if current and current.mode == "standalone":
        return frozenset({current.name} if role == "participant" else ())
    source = config_source(state)
    if source and source.members:
        names = names_by_id(state)
        return frozenset(names.get(m.id, f"server.{m.id}") for m in source.members if m.role == role)
    if state.expected is not None:
        return frozenset(e.name for e in state.expected if e.role == role)
    return None


def serving_observers(state: ZkState) -> frozenset[str]:
    """Return the servers that serve as observers. The leader accepts them even if its configuration lacks them."""
    return frozenset(s.name for s in state.servers or () if s.serving and s.mode == "observer")


def lag(server: Server, leader: Server) -> int | None:
    """Return how many of the leader's transactions the server has not applied, or None if that is unknown."""
    if server.zxid is None or leader.zxid is None:
        return None
    return Zxid.of(server.zxid).behind(Zxid.of(leader.zxid))


def most_advanced_server(state: ZkState) -> Server | None:
    """Return the leader or, if it could not be queried, the most advanced serving follower."""
    following = (s for s in state.servers or () if s.serving and s.mode == "follower" and s.zxid)
    return leader(state) or max(following, key=lambda s: Zxid.of(s.zxid or "0"), default=None)


def with_non_serving_leader(state: ZkState) -> ZkState:
    """Complete a leader that serves no clients (`leaderServes=no`) with what its followers report."""
    followers = [s for s in state.servers or () if s.serving and s.mode == "follower" and s.zxid and s.config_version]
    if not followers:
        return state
    source = max(followers, key=lambda s: int(s.config_version or "0", 16))
    current = leader(state)
    if current is None:
        current = _infer_leader(state, followers, source)
    elif not _lacks_only_config_version(current, source):
        return state
    if current is None:
        return state
    completed = replace(
        current,
        members=source.members,
        observers_known=source.observers_known,
        config_version=source.config_version,
        weighted=source.weighted,
    )
    return replace(state, servers=tuple(completed if s.name == completed.name else s for s in state.servers or ()))


def _lacks_only_config_version(server: Server, source: Server) -> bool:
    return (
        server.mode == "leader"
        and server.config_version is None
        and bool(server.members)
        and same_voters(server, source)
    )


def _infer_leader(state: ZkState, followers: Sequence[Server], source: Server) -> Server | None:
    """Such a leader responds like a server without a quorum. But if all other voters follow, it must be the leader."""
    rest = (configured_members(state) or frozenset()) - {s.name for s in followers}
    name = next((s.name for s in state.servers or () if {s.name} == rest and s.error_code == "ZK_NOT_SERVING"), None)
    if name is None:
        return None
    zxid = max((s.zxid or "0" for s in followers), key=Zxid.of)
    return Server(
        name=name,
        serving=True,
        mode="leader",
        apart=True,
        closed=source.closed,
        zxid=zxid,
        synced_followers=len(followers),
    )


def synced_voters(state: ZkState) -> int | None:
    """Return the leader's count of synced followers, without those that have no vote, or None if unknown."""
    current = leader(state)
    if current is None or current.synced_followers is None:
        return None
    without = current.synced_non_voters
    if without is None and (source := config_source(state)):  # ZooKeeper 3.5 does not report it.
        voters = {None, *(m.id for m in source.members or () if m.role == "participant")}
        without = sum(s.mode == "follower" and s.myid not in voters for s in state.servers or ())
    return max(0, current.synced_followers - (without or 0))


def has_unknown_weights(state: ZkState) -> bool:
    """Return whether the configuration has groups or weights whose values are not reported."""
    source, result = config_source(state), votes(state)
    return bool(source and source.weighted and result and not result.is_known)


def votes(state: ZkState) -> Votes | None:
    """Return the votes according to the ensemble's own configuration, or None if the voters are unknown."""
    voters = configured_members(state)
    if not voters:
        return None
    current, source = leader(state), config_source(state)
    if current and current.mode == "standalone":
        return Votes.equal(voters)
    if source is None or source.members is None or not source.weighted:
        return Votes.equal(voters, is_known=source is not None and source.weighted is False)
    names = names_by_id(state)
    groups: dict[int, dict[str, int]] = {}
    for member in source.members:
        if member.role != "participant":
            continue
        if member.weight is None or member.group is None:
            return Votes.equal(voters, is_known=False)
        groups.setdefault(member.group, {})[names.get(member.id, f"server.{member.id}")] = member.weight
    return Votes(tuple(groups.values()))
