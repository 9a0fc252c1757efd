"""What to do about servers that do not serve, or should be one ensemble and are not. Pure."""

from __future__ import annotations

from collections.abc import Collection
from itertools import combinations

from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.servers import NEW_TREE, in_step, server_of
from bdops.components.zk.state import Server, ZkState
from bdops.core.quorum import majority
from bdops.core.shell import command
from bdops.core.units import format_list

KEEP_TREES = (
    "copy the dataDir of each server that stands alone before you correct its zoo.cfg: each has data of its own, and "
    "only one tree survives when they join"
)
"""What to do first about servers that should be one ensemble and are not."""

SEARCHING = (
    "The servers named run, and have not found a quorum. If they do not join within a minute, look for `Cannot open "
    "channel` in their logs (`bdops zk log FILE` says what it means), and compare their `server.N` lines and ids: "
    "`bdops zk config`"
)
"""What to do about servers without a quorum: they need no start."""

ALL_AGAIN = (
    "Do the logs tell nothing? Restart their services, one after the other: nothing is served now. Restart no pod "
    "without a PersistentVolume: it would lose its data. Releases before 3.5.8, and 3.6.0, may do so after any "
    "restart: upgrade them"
)
"""What helps where all run, and none finds the others: they remember old addresses, as after a power cut."""

ONE_AGAIN = "Do the logs tell nothing? Restart the servers named: they serve nobody"
"""What helps where the others serve: it remembers old addresses, or listens to them no more (ZOOKEEPER-3769)."""

MUCH_TO_COPY = (
    "There is much data to copy: do they begin again and again? Then raise `initLimit` in the zoo.cfg of all servers, "
    "to twice what it is. It counts once the leader too was restarted: without a spare voter nothing is served until "
    "the data are loaded, so choose the time. ZK_DATA_SIZE says how to find what grew"
)
"""What may keep a server from joining where there is much data."""

MEMBERS_UNTOLD = (
    "Who votes is told by the word `conf` from 3.5 on, and by zoo.cfg alone before: let bdops log in to the hosts "
    "(`ssh` in the inventory). Until then look yourself whether zoo.cfg has more `server.N` lines than the "
    "inventory has servers"
)
"""What to do where servers answer, and none tells the members."""

NOT_WHITELISTED = (
    "Set `4lw.commands.whitelist=srvr,mntr,conf,cons,isro` in zoo.cfg and restart the servers one after the other, or "
    "open the AdminServer to bdops. Nothing says that they are unwell"
)
"""What to do about servers that answer no word."""

LARGE_TREE_BYTES, LARGE_TREE_ZNODES = 100 << 20, 1_000_000
"""Of so much data a server may need longer than `initLimit` (20 seconds with usual settings) to copy and load it."""

EMPTY_LEADER = (
    "The leader has no data of clients. Did the servers named have some? Then stop them now, and copy their dataDir: "
    "once they join, they have the leader's tree. Stop all, move the `version-2` folders of the new ones away, and "
    "start an old one first, together with one new one"
)
"""What to do where a new ensemble may be about to replace the data of an old one."""
HANGING = (
    "The servers named do not answer, and do not refuse connections. Look at their hosts: swap, memory, a dead disk "
    "(`dmesg -T | tail`). Then end the processes that hang, and start them, one at a time"
)
"""What to do about servers that are silent."""
OVERRUN = (
    "The servers named do not answer, and may all be overloaded. On their hosts count the clients (`ss -Htn sport = "
    ":2181 | wc -l`), and look at garbage collection (`jstat -gcutil PID 1s`). Too much load? Then a restart does not "
    "help: stop clients, and start them again a few at a time. If not, look at swap, memory and disks (`dmesg -T | "
    "tail`). Then end the processes that hang, and start them, one at a time"
)
"""The same for several: their clients come back all at once after each restart (ZOOKEEPER-801)."""
PODS = (
    "See whether the pods run: `kubectl get pods`. Do they run, and none becomes ready? Then they may not find each "
    "other, as a pod that is not ready has no name: set `publishNotReadyAddresses: true` in their headless Service"
)
"""What to do about pods without a name."""

SERVERS_FIRST = "See ZK_SERVER_DOWN first: no server serves"

OBSERVES = (
    "Is it to be an observer? Then write `:observer` at the end of its `server.N` line in the zoo.cfg of all servers, "
    "and restart them one after the other, the leader last. Is it to vote? Then take `peerType=observer` out of its "
    "own zoo.cfg, and restart it"
)
"""What to do about a server that observes, and that the others count as a voter."""

TWO_ENSEMBLES = (
    "Two ensembles run, each with data of its own, and clients write to both. Copy the dataDir of all servers. Which "
    "one has the right data (`bdops zk status`)? Stop the servers of the other one, move their `version-2` folders "
    "away, write the same `server.N` lines into the zoo.cfg of all, and start them"
)
NOT_ONE = (
    "These are two ensembles, and no server is in both. Give each a cluster of its own in the inventory. Do not join "
    "them: one of the two would lose its data"
)
"""What to do where several servers lead, and each has other voters."""


def _started_before(state: ZkState) -> tuple[str, str] | None:
    """Servers that run with an older zoo.cfg than there is now, and the same in words; None where none is known.

    Only of those whose members no other interface tells, as before 3.5.
    """
    old = [s for s in state.servers or () if s.changed_file]
    if not old:
        return None
    names = ", ".join(ensemble.short(s.name) for s in old)
    return names, f"{names} started before {old[0].changed_file} was changed"


def searching(state: ZkState) -> str:
    """What to do about servers without a quorum: they need no start."""
    if old := _started_before(state):
        names, said = old
        return f"{said}. See that the file has the same `server.N` lines on all servers, and restart {names}"
    first = ensemble.leader(state)
    if first and first.mode == "leader" and first.znodes is not None and first.znodes <= NEW_TREE:
        return f"{EMPTY_LEADER}. {SEARCHING}"
    if any(
        (s.data_size_bytes or 0) >= LARGE_TREE_BYTES or (s.znodes or 0) >= LARGE_TREE_ZNODES
        for s in state.servers or ()
    ):
        return f"{SEARCHING}. {MUCH_TO_COPY}"
    running = {s.name for s in state.servers or () if s.error_code == "ZK_NOT_SERVING"}
    # Members that the inventory does not have may serve.
    if running and running >= {s.name for s in ensemble.servers(state)} | (ensemble.configured(state) or set()):
        return f"{SEARCHING}. {ALL_AGAIN}"
    return f"{SEARCHING}. {ONE_AGAIN}" if first else SEARCHING


def members_untold(state: ZkState) -> str:
    """What to do where servers answer, and none tells the members."""
    if old := _started_before(state):
        return (
            f"{old[1]}. If it had more `server.N` lines then, those servers still count: start them before you restart "
            "any other. Are they gone for good? Then restart all that are left together. If it had no more, restart "
            "these one after the other, the leader last"
        )
    if refused := next((s.session_error for s in state.servers or () if s.session_error), None):
        return f"Every client that has logged in may read it, and bdops has not: {refused}. See `sasl` in docs/zk.md"
    if any("words" in s.closed for s in state.servers or ()):
        return f"{NOT_WHITELISTED}. `conf` tells who votes; zoo.cfg does too, where bdops may log in to the hosts"
    return MEMBERS_UNTOLD


def hint_of_silence(state: ZkState, names: Collection[str]) -> str | None:
    """What to do about these servers, where all of them are away in the same way; None where they are to be started."""
    codes = {server.error_code if (server := server_of(state, name)) else None for name in names}
    silent = OVERRUN if len(names) > 1 else HANGING
    return {"ZK_SILENT": silent, "ZK_NO_POD": PODS}.get(codes.pop() or "") if len(codes) == 1 else None


def port_closed(state: ZkState, names: Collection[str]) -> str | None:
    """What to do where all of these refuse clients, and their processes have run for minutes; else None."""
    # A host tells the log and the election port only of a process that is the server's own.
    own = [f for f in state.files or () if f.log is not None or f.election_port]
    running = {f.name for f in own if (f.uptime_s or 0) >= 120}
    refusing = {s.name for s in state.servers or () if s.error_code == "ZK_REFUSED"}
    if not names or not set(names) <= running & refusing:
        return None
    return (
        f"{', '.join(map(ensemble.short, sorted(names)))}: the process runs, and needs no start. See where it listens: "
        "`ss -ltnp` on its host. No client port? Then zoo.cfg needs `clientPort`, or `;2181` at the end of its "
        "`server.N` line, and a restart. Another port or address (`clientPortAddress`)? Then correct that, or the "
        "inventory. The right one? Then look for a firewall, or a port that its container does not publish"
    )


def left_behind(state: ZkState) -> str | None:
    """What to do about voters that the inventory does not have, where the leader counts none of them; else None."""
    copy, synced, names = ensemble.reference(state), ensemble.synced_voters(state), ensemble.ids(state)
    if copy is None or synced is None or ensemble.unplaced(state):
        return None
    gone = [str(m.id) for m in copy.members or () if m.role == "participant" and m.id not in names]
    if not gone or synced >= len(in_step(state).intersection(ensemble.configured(state) or ())):
        return None
    return (
        f"{', '.join(f'server.{n}' for n in gone)}: not in the inventory, not following the leader, and still counted "
        "for the quorum. Still needed? Then start it, and add it to the inventory. Gone for good? Then take it out "
        f"before you add another, one at a time: `{command('bdops zk members remove', gone[0])}`, "
        "where `reconfigEnabled=true`. "
        "Else take its line out of the zoo.cfg of all, and restart them, the leader last: without a spare voter each "
        "restart is a short outage"
    )


def same_id(state: ZkState) -> str | None:
    """What to do where a server that does not serve has the id of another one; None where none has.

    Their logs then speak of addresses and ports, which are not the cause.
    """
    told = [s for s in state.servers or () if s.myid is not None and s.mode != "standalone"]
    for server in told:
        names = [ensemble.short(s.name) for s in told if s.myid == server.myid]
        if len(names) > 1 and server.serving is False:
            return (
                f"{format_list(names)} have the same id, {server.myid}. Write the N of its own `server.N` "
                f"line to `myid` in "
                "the dataDir of each, and restart those whose number changed. Delete nothing"
            )
    return None


def nobody_serves(state: ZkState) -> str | None:
    """What to do first where no server tells a value, as none serves; None where one does, or may."""
    return SERVERS_FIRST if all(s.serving is False for s in ensemble.servers(state)) else None


def apart(state: ZkState) -> str | None:
    """What to do about servers of two ensembles; None where they are one, whose old leader may not know of the new."""
    lists = [s for s in ensemble.leaders(state) if s.members]
    pairs = [(a, b) for a, b in combinations(lists, 2) if not ensemble.same_voters(a, b)]
    related = [pair for pair in pairs if ensemble.share_a_host(*pair)]
    if pairs and not related:
        return NOT_ONE
    return TWO_ENSEMBLES if any(_have_both_a_quorum(state, *pair) for pair in related) else None


def _have_both_a_quorum(state: ZkState, one: Server, other: Server) -> bool:
    """Whether there are servers enough for both to lead on; if not, one of them has not noticed yet that it does not.

    Their lists may differ all the same: while voters are added, or as each server has an address of its own for itself.
    """
    voters = [{m.id for m in s.members or () if m.role == "participant"} for s in (one, other)]
    there = [s for s in ensemble.servers(state) if s.serving is not False and s.mode != "observer"]
    unseen = set.union(*voters) - ensemble.ids(state).keys()
    return len(there) + len(unseen) >= sum(majority(len(v)) for v in voters)
