"""The faults that the lab can inject into ZooKeeper, and their repairs."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bdops.components.zk.lab import servers as zk
from bdops.errors import NotAuthorised, UsageError
from bdops.lab.recipe import Faults

if TYPE_CHECKING:
    from bdops.lab.lab import Lab

FAULTS = Faults()

LINK = "zk-slow-link"
VISIBLE_LAG = 50
OLD_PEER_PORT = 2887
SEEN_TIMES = 5


def followers(lab: Lab) -> list[str]:
    return [host for host in zk.HOSTS if zk.field(lab, host, "Mode") == "follower"]


def restart(lab: Lab, host: str) -> None:
    """Restart one server, and return when it serves again."""
    lab.stop(zk.PROGRAM, host)
    lab.start(zk.PROGRAM, host)
    zk.await_serving(lab, [host])


def lag(lab: Lab, host: str) -> int:
    """Return the number of the leader's transactions that a server has not applied."""
    zxid = int(zk.field(lab, host, "Zxid") or "0", 16)
    leader = next((h for h in zk.HOSTS if zk.field(lab, h, "Mode") == "leader"), None)
    return int(zk.field(lab, leader, "Zxid") or "0", 16) - zxid if leader else 0


def heal_lagging(lab: Lab, target: str | None) -> None:
    lab.stop_helper(LINK)
    for host in zk.HOSTS:
        before = zk.hosts_file(lab, host).read_text()
        zk.write_hosts_file(lab, host)
        if zk.hosts_file(lab, host).read_text() != before:
            restart(lab, host)
            lab.wait(f"ZooKeeper on {host} to catch up", lambda host=host: lag(lab, host) == 0, 30)  # type: ignore[misc]


@FAULTS.add("zk-lagging", shows=("ZK_ZXID_LAG",), heal=heal_lagging)
def break_lagging(lab: Lab, target: str | None) -> None:
    """A follower behind a slow link while clients write (default: the last follower)."""
    victim = lab.host_of(target, followers(lab)[-1])
    if zk.field(lab, victim, "Mode") == "leader":
        raise UsageError(f"{victim} leads, and a leader cannot lag", hint=f"choose from {', '.join(followers(lab))}")
    others = [h for h in zk.HOSTS if h != victim]
    lab.start_helper(LINK, "bdops.components.zk.lab.slow_link", lab.name, victim)
    zk.write_hosts_file(lab, victim, linked=others)
    restart(lab, victim)
    seen = 0

    def lags() -> bool:
        nonlocal seen
        seen = seen + 1 if lag(lab, victim) >= VISIBLE_LAG else 0
        return seen >= SEEN_TIMES

    lab.wait(f"ZooKeeper on {victim} to lag", lags, 40)


def start_all(lab: Lab, target: str | None) -> None:
    zk.start(lab, lab.say)


@FAULTS.add("zk-quorum-lost", shows=("ZK_QUORUM", "ZK_LEADER", "ZK_SERVER_DOWN"), heal=start_all)
def break_quorum(lab: Lab, target: str | None) -> None:
    """Two of three servers killed; TARGET is the one left (default: zk/node1)."""
    left = lab.host_of(target, "node1")
    for host in zk.HOSTS:
        if host != left and lab.pid(zk.PROGRAM, host):
            lab.kill(zk.PROGRAM, host)
    lab.wait(f"ZooKeeper on {left} to lose its quorum", lambda: not zk.serves(lab, left), 30)


def heal_config(lab: Lab, target: str | None) -> None:
    for host in zk.HOSTS:
        file = zk.dynamic_file(lab, host)
        text = file.read_text()
        if f":{OLD_PEER_PORT}:" in text:
            file.write_text(text.replace(f":{OLD_PEER_PORT}:", f":{zk.PEER_PORT}:"))
            restart(lab, host)


@FAULTS.add("zk-config-differs", shows=("ZK_CONFIG",), heal=heal_config)
def break_config(lab: Lab, target: str | None) -> None:
    """A follower whose membership has another server's old port (default: the last follower).

    This imitates an edit on only some hosts. The election ports stay, because
    without them the follower could not find the leader.
    """
    victim = lab.host_of(target, followers(lab)[-1])
    moved = next(h for h in followers(lab) if h != victim)
    lab.stop(zk.PROGRAM, victim)
    file = zk.dynamic_file(lab, victim)
    file.write_text(file.read_text().replace(f"={moved}:{zk.PEER_PORT}:", f"={moved}:{OLD_PEER_PORT}:"))
    lab.start(zk.PROGRAM, victim)
    zk.await_serving(lab, [victim])


def set_option(lab: Lab, host: str, key: str, value: str) -> None:
    """Change one line of a server's zoo.cfg, and restart it."""
    file = zk.config_file(lab, host)
    lines = [f"{key}={value}" if line.startswith(f"{key}=") else line for line in file.read_text().splitlines()]
    if lines != file.read_text().splitlines():
        file.write_text("\n".join(lines) + "\n")
        lab.stop(zk.PROGRAM, host)
        lab.start(zk.PROGRAM, host)


def heal_words(lab: Lab, target: str | None) -> None:
    for host in zk.HOSTS:
        set_option(lab, host, "4lw.commands.whitelist", "*")
    zk.await_serving(lab)


@FAULTS.add("zk-no-4lw", shows=("ZK_INTERFACES",), heal=heal_words)
def break_words(lab: Lab, target: str | None) -> None:
    """A server with nothing but srvr whitelisted (default: zk/node3)."""
    host = lab.host_of(target, "node3")
    set_option(lab, host, "4lw.commands.whitelist", "srvr")
    zk.await_serving(lab, [host])

    def is_refused() -> bool:
        try:
            zk.ask(lab, host, "mntr")
        except NotAuthorised:
            return True
        return False

    lab.wait("four-letter words to be refused", is_refused, 10)


def heal_admin(lab: Lab, target: str | None) -> None:
    for host in zk.HOSTS:
        set_option(lab, host, "admin.enableServer", "true")
    zk.await_serving(lab)


@FAULTS.add("zk-no-admin", shows=("ZK_INTERFACES",), heal=heal_admin)
def break_admin(lab: Lab, target: str | None) -> None:
    """A server without AdminServer (default: zk/node3)."""
    host = lab.host_of(target, "node3")
    set_option(lab, host, "admin.enableServer", "false")
    zk.await_serving(lab, [host])
