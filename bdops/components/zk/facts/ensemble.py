"""Questions about a whole ensemble, answered from its state: who leads, who votes, who is caught up. Pure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import replace

from bdops.components.zk.facts.votes import Votes
from bdops.components.zk.state import Member, Server, ZkState, Zxid
from bdops.core.model import is_ip

ANY_ADDRESS = frozenset({"0.0.0.0", "::", "0:0:0:0:0:0:0:0"})
"""What a server may have for itself in its own zoo.cfg: it listens on all of its addresses."""


def short(name: str) -> str:
    """`node2` of the instance name `prod/zk/node2`."""
    return name.rsplit("/", 1)[-1]


def servers(state: ZkState) -> tuple[Server, ...]:
    """All servers that were looked at, with one that says so for each that should have been and was not."""
    seen = state.servers or ()
    names = {s.name for s in seen}
    absent = (e for e in state.expected or () if e.name not in names)
    return seen + tuple(Server(name=e.name, error="not in the state") for e in absent)


def tells_little(server: Server) -> bool:
    """Whether it tells no more than the word `srvr`, as it is configured: most of its metrics do not exist for us."""
    return server.apart or {"admin", "words"} <= set(server.closed)


def leaders(state: ZkState) -> tuple[Server, ...]:
    """The servers that say that they lead, or stand alone."""
    return tuple(s for s in state.servers or () if s.mode in ("leader", "standalone"))


def leader(state: ZkState) -> Server | None:
    """The one leader; of two (an old one that has not noticed yet) the one of the newer epoch; None for none."""
    return max(leaders(state), key=lambda s: Zxid.of(s.zxid or "0"), default=None)


def may_lead_unseen(state: ZkState) -> frozenset[str]:
    """Voters that were not read, one of which leads: a follower serves only while somebody does."""
    if leaders(state) or not any(s.serving and s.mode == "follower" for s in state.servers or ()):
        return frozenset()
    return (configured(state) or frozenset()) - {s.name for s in state.servers or () if s.serving is not None}


def reference(state: ZkState) -> Server | None:
    """The server whose copy of the configuration counts: the leader, else the one with the newest copy."""
    first = leader(state)
    if first and first.members:
        return first
    known = (s for s in state.servers or () if s.members)
    return max(known, key=lambda s: (s.serving is True, int(s.config_version or "0", 16)), default=None)


def ids(state: ZkState) -> Mapping[int, str]:
    """Instance names by server id: as the servers say themselves, else as the inventory, an address or a name says."""
    found = {e.myid: e.name for e in state.expected or () if e.myid is not None}
    copy = reference(state)
    own_lines = _by_own_line(state)
    for member in (copy.members if copy else None) or ():
        for e in state.expected or ():
            if member.id in found or e.name in found.values():
                continue
            if own_lines.get(e.name) == member.id or any(
                alike(h, k) for h in _hosts(member) for k in (e.address, e.host)
            ):
                found[member.id] = e.name
    claims = Counter(s.myid for s in state.servers or ())
    for server in state.servers or ():
        if server.myid is not None and claims[server.myid] == 1:
            # What a server says of itself beats the inventory, which may be wrong; not where another says the same.
            found = {i: n for i, n in found.items() if n != server.name}
            found[server.myid] = server.name
    return found


def _by_own_line(state: ZkState) -> Mapping[str, int]:
    """Ids of those that have `0.0.0.0` for themselves in their own file (the Docker image); disputed ones left out."""
    claims = {}
    for server in state.servers or ():
        own = [m.id for m in server.members or () if _hosts(m) & ANY_ADDRESS]
        if len(own) == 1:
            claims[server.name] = own[0]
    return {name: i for name, i in claims.items() if list(claims.values()).count(i) == 1}


def unplaced(state: ZkState) -> tuple[str, ...]:
    """Instances that take part, and of which nothing tells which member they are, while members are left over."""
    copy, names = reference(state), ids(state)
    if copy is None or all(m.id in names for m in copy.members or ()):
        return ()
    part = (s for s in state.servers or () if s.serving and s.mode in ("leader", "follower", "observer"))
    return tuple(s.name for s in part if s.myid is None and s.name not in names.values())


def voteless(state: ZkState) -> tuple[str, ...]:
    """Instances that are to vote by the inventory, and that the ensemble's configuration does not have.

    One that it has as an observer was meant to be that: there the inventory may be wrong.
    """
    voters, first = configured(state), leader(state)
    if voters is None or first is None or first.mode == "standalone" or reference(state) is None:
        return ()
    known = voters.union(configured(state, "observer") or (), unplaced(state))
    return tuple(e.name for e in state.expected or () if e.role != "observer" and e.name not in known)


def misplaced(state: ZkState) -> Mapping[str, str]:
    """Servers that run with the id of another one, which is named: that line of their own file has its address.

    Several may be behind one address, each with ports of its own: that tells nothing.
    """
    expected = {e.name: {e.address, e.host} for e in state.expected or ()}
    shared = on_one_host(state)
    found = {}
    for server in state.servers or ():
        line = next((m for m in server.members or () if m.id == server.myid), None)
        hosts = _hosts(line) - shared.keys() if line else set()
        there = [name for name, known in expected.items() if any(alike(h, k) for h in hosts for k in known)]
        if there and server.name in expected and server.name not in there:
            found[server.name] = there[0]
    return found


def alike(one: str, other: str) -> bool:
    """Whether two spellings mean the same host: `node1` and `Node1.example.com` do, `10.0.0.1` and `10.0.0.10` not."""
    one, other = one.lower().rstrip("."), other.lower().rstrip(".")
    if one == other or is_ip(one) or is_ip(other):
        return one == other
    return one.partition(".")[0] == other.partition(".")[0] and not ("." in one and "." in other)


def same_voters(one: Server, other: Server) -> bool:
    """Whether two servers have the same voters in their configurations, however each spells the addresses.

    A server may have itself as `0.0.0.0`, and the others by name or by number. A name and a number are taken for the
    same host: only the servers' own resolver could tell.
    """
    mine, theirs = ({m.id: m for m in s.members or () if m.role == "participant"} for s in (one, other))
    return mine.keys() == theirs.keys() and all(_same_place(mine[i], theirs[i]) for i in mine)


def share_a_host(one: Server, other: Server) -> bool:
    """Whether a host is in the configurations of both servers, as far as they spell it alike."""
    mine, theirs = ({h for m in s.members or () for h in _quorum_hosts(m) - ANY_ADDRESS} for s in (one, other))
    return any(alike(a, b) for a in mine for b in theirs)


def resized(one: Server, other: Server) -> bool:
    """Whether one of two servers has all the voters of the other, and some more: somebody changes their files.

    A reconfiguration has a version of its own, and arrives by itself.
    """
    if not one.members or not other.members or one.config_version != other.config_version:
        return False
    mine, theirs = ({m.id: m for m in s.members or () if m.role == "participant"} for s in (one, other))
    contained = mine.keys() < theirs.keys() or theirs.keys() < mine.keys()
    return contained and all(_same_place(mine[i], theirs[i]) for i in mine.keys() & theirs.keys())


def may_take_over(state: ZkState, newer: Server, older: Server) -> frozenset[str]:
    """Servers that may be restarted with the voters of `newer` while the others have those of `older`.

    All, where the lists differ by one voter: two majorities always share a server then. Where they differ by more, each
    list could elect a leader after some more restarts. So none may begin that; the rest may follow once the older list
    has no majority among the servers that have it.
    """
    if newer.weighted or older.weighted or not resized(newer, older):
        return frozenset()
    everyone = frozenset(s.name for s in state.servers or ())
    new, old = ({m.id for m in s.members or () if m.role == "participant"} for s in (newer, older))
    if len(new ^ old) == 1:
        return everyone
    names = ids(state)
    have_new, have_old = (
        {s.name for s in state.servers or () if s.members and same_voters(s, like)} for like in (newer, older)
    )

    def elects(voters: set[int], having: set[str]) -> bool:
        return len({names.get(i) for i in voters} & having) > len(voters) // 2

    # Those that have the newer list already change nothing, as long as it elects nobody.
    unchanged = set() if elects(new, have_new) else have_new
    return frozenset(n for n in everyone if n in unchanged or not elects(old, have_old - {n}))


def _same_place(one: Member, other: Member) -> bool:
    if one.address is None or other.address is None or one.address == other.address:
        return True
    if _ports(one) != _ports(other):
        return False
    mine, theirs = _quorum_hosts(one), _quorum_hosts(other)
    if (mine | theirs) & ANY_ADDRESS:
        return True
    return any(alike(a, b) or is_ip(a) != is_ip(b) for a in mine for b in theirs)


def spelled(state: ZkState) -> str | None:
    """The voters by id and address, the same whoever leads: each as the others have it, who need its real address."""
    copy, names = reference(state), ids(state)
    if copy is None or not copy.members:
        return None
    listed = []
    for member in (m for m in copy.members if m.role == "participant"):
        others = (s for s in state.servers or () if s.members and s.name != names.get(member.id))
        known = (m for s in others for m in s.members or () if m.id == member.id and m.address)
        real = {m.address or "" for m in known if not _quorum_hosts(m) & ANY_ADDRESS}
        listed.append(f"{member.id}={min(real, default=member.address)}")
    return " ".join(listed)


def strangers(state: ZkState) -> list[str]:
    """Members of the ensemble that the inventory does not have: a restore would not reach them."""
    copy, known = reference(state), ids(state)
    return [f"server.{m.id}" for m in (copy.members if copy else None) or () if m.id not in known]


def is_at(member: Member, *hosts: str) -> bool:
    """Whether the configuration has a member on a host that is spelt like one of these."""
    return any(alike(own, host) for own in _hosts(member) for host in hosts)


def _hosts(member: Member) -> set[str]:
    client = (member.client or "").rsplit(":", 1)[0].strip("[]")
    # The client's part is `0.0.0.0` on all of them, where it names the port alone.
    return _quorum_hosts(member) | ({client} - ANY_ADDRESS - {""})


def _quorum_hosts(member: Member) -> set[str]:
    return {h for part in (member.address or "").split("|") if (h := part.rsplit(":", 2)[0].strip("[]"))}


def is_loopback(address: str) -> bool:
    """Whether it is an address of this machine for itself, as all servers of a lab have."""
    return address in ("localhost", "::1") or address.startswith("127.")


def by_proxy(members: Iterable[Member]) -> bool:
    """Whether each is called at the server's own host: all are there, or a proxy beside each passes it on."""
    return all(is_loopback(host) for m in members for host in _quorum_hosts(m))


def on_one_host(state: ZkState) -> Mapping[str, frozenset[str]]:
    """Hosts that have several members, by the ensemble's configuration, with their names.

    At `localhost` is a proxy beside each, or a lab.
    """
    copy, names = reference(state), ids(state)
    members = (copy.members if copy else None) or ()
    found = {
        host: frozenset(names.get(m.id, f"server.{m.id}") for m in members if host in _quorum_hosts(m))
        for host in {h for m in members for h in _quorum_hosts(m)} - ANY_ADDRESS
        if not is_loopback(host)
    }
    return {host: found[host] for host in sorted(found) if len(found[host]) > 1}


def anywhere(member: Member) -> bool:
    """Whether it has `0.0.0.0` for an address at which the others should reach it."""
    return bool(_quorum_hosts(member) & ANY_ADDRESS)


def _ports(member: Member) -> set[str]:
    return {":".join(part.rsplit(":", 2)[1:]) for part in (member.address or "").split("|")}


def configured(state: ZkState, role: str = "participant") -> frozenset[str] | None:
    """The names of the configured voters (or observers); None when nothing tells who they are.

    The ensemble's own configuration counts, not the inventory, unless no server could be asked. A voter
    that the inventory does not know is `server.5`.
    """
    first = leader(state)
    if first and first.mode == "standalone":
        return frozenset({first.name} if role == "participant" else ())
    copy = reference(state)
    if copy and copy.members:
        names = ids(state)
        return frozenset(names.get(m.id, f"server.{m.id}") for m in copy.members if m.role == role)
    if state.expected is not None:
        return frozenset(e.name for e in state.expected if e.role == role)
    return None


def observing(state: ZkState) -> frozenset[str]:
    """Those that serve as observers. The leader takes them in whether or not its own file has them."""
    return frozenset(s.name for s in state.servers or () if s.serving and s.mode == "observer")


def lag(server: Server, first: Server) -> int | None:
    """The leader's transactions that this server has not applied; None when either zxid is unknown."""
    if server.zxid is None or first.zxid is None:
        return None
    return Zxid.of(server.zxid).behind(Zxid.of(first.zxid))


def newest(state: ZkState) -> Server | None:
    """The server to compare with: the leader; where it cannot be read, the follower that has most of its writes.

    A follower in the broadcast phase has a leader, whoever that is: it stops serving when it loses it.
    """
    following = (s for s in state.servers or () if s.serving and s.mode == "follower" and s.zxid)
    return leader(state) or max(following, key=lambda s: Zxid.of(s.zxid or "0"), default=None)


def with_leader_apart(state: ZkState) -> ZkState:
    """With what a leader that serves no clients (`leaderServes=no`) does not tell, as its followers show it.

    Its client port answers like that of a server without a quorum. But followers serve only while somebody leads: where
    all voters but one follow, and that one runs, it leads, with their configuration and no less than their writes.
    """
    following = [s for s in state.servers or () if s.serving and s.mode == "follower" and s.zxid and s.config_version]
    if not following:
        return state
    copy = max(following, key=lambda s: int(s.config_version or "0", 16))
    first = leader(state)
    if first is None:
        left = (configured(state) or frozenset()) - {s.name for s in following}
        first = next((s for s in state.servers or () if {s.name} == left and s.error_code == "ZK_NOT_SERVING"), None)
        if first is None:
            return state
        zxid = max((s.zxid or "0" for s in following), key=Zxid.of)
        found = Server(
            name=first.name,
            serving=True,
            mode="leader",
            apart=True,
            closed=copy.closed,
            zxid=zxid,
            synced_followers=len(following),
        )
    elif first.mode == "leader" and first.config_version is None and first.members and same_voters(first, copy):
        found = first
    else:
        return state
    found = replace(
        found,
        members=copy.members,
        observers_known=copy.observers_known,
        config_version=copy.config_version,
        weighted=copy.weighted,
    )
    return replace(state, servers=tuple(found if s is first else s for s in state.servers or ()))


def synced_voters(state: ZkState) -> int | None:
    """How many followers with a vote the leader counts in step; None where it does not tell.

    Its own count has those without one in it too, as servers are that run with a newer file than the others.
    """
    first = leader(state)
    if first is None or first.synced_followers is None:
        return None
    without = first.synced_non_voters
    if without is None and (copy := reference(state)):  # ZooKeeper 3.5 does not tell.
        voters = {None, *(m.id for m in copy.members or () if m.role == "participant")}
        without = sum(s.mode == "follower" and s.myid not in voters for s in state.servers or ())
    return max(0, first.synced_followers - (without or 0))


def weights_untold(state: ZkState) -> bool:
    """Whether the configuration is known to have groups or weights, and not which."""
    copy, found = reference(state), votes(state)
    return bool(copy and copy.weighted and found and not found.told)


def votes(state: ZkState) -> Votes | None:
    """Whose vote counts, and for how much, by the ensemble's own configuration; None when the voters are not known."""
    voters = configured(state)
    if not voters:
        return None
    first, copy = leader(state), reference(state)
    if first and first.mode == "standalone":
        return Votes.equal(voters)
    if copy is None or copy.members is None or not copy.weighted:
        return Votes.equal(voters, told=copy is not None and copy.weighted is False)
    names = ids(state)
    groups: dict[int, dict[str, int]] = {}
    for member in copy.members:
        if member.role != "participant":
            continue
        if member.weight is None or member.group is None:
            return Votes.equal(voters, told=False)
        groups.setdefault(member.group, {})[names.get(member.id, f"server.{member.id}")] = member.weight
    return Votes(tuple(groups.values()))
