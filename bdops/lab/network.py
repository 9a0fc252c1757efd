"""Loopback addresses and ports. Each lab has its own 127.L.0.0/16, with one address per host."""

from __future__ import annotations

import atexit
import errno
import hashlib
import os
import socket
import time
from collections.abc import Collection, Iterable
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path

from bdops.errors import ConfigError
from bdops.lab.processes import describe

SSH_PORT = 22022
ANY = "0.0.0.0"
FREED_S = 5.0
"""How long the ports of servers that were killed may take to be free."""
_CLAIM = ExitStack()
atexit.register(_CLAIM.close)


@dataclass(frozen=True, slots=True)
class Listener:
    """A listening TCP socket. The address `0.0.0.0` stands for any IPv4 or IPv6 address."""

    address: str
    port: int
    inode: int


def address(network: int, host_number: int) -> str:
    return f"127.{network}.{host_number}.1"


def parse_proc_net_tcp(text: str) -> list[Listener]:
    """The listening sockets of /proc/net/tcp or tcp6 (state 0A). Addresses are words in the machine's byte order."""
    listeners = []
    for line in text.splitlines()[1:]:
        fields = line.split()
        if len(fields) < 10 or fields[3] != "0A":
            continue
        host, _, port = fields[1].partition(":")
        if len(host) == 32 and host[:24] == "0000000000000000FFFF0000":  # IPv4 in IPv6
            host = host[24:]
        if len(host) == 32:
            if int(host, 16) != 0:
                continue
            host = "00000000"
        listeners.append(Listener(socket.inet_ntoa(int(host, 16).to_bytes(4, "little")), int(port, 16), int(fields[9])))
    return listeners


def listeners() -> list[Listener]:
    """Return this machine's listening TCP sockets that can occupy a loopback address."""
    sockets = []
    for path in (Path("/proc/net/tcp"), Path("/proc/net/tcp6")):
        if path.exists():
            sockets += parse_proc_net_tcp(path.read_text())
    return sockets


def choose_network(folder: Path, taken: Iterable[int], hosts: int) -> int:
    """Return a free L for a new lab, derived from its directory.

    `taken` has the networks of the other labs in the state directory. Other users' labs are detected by their listeners
    and claims.
    """
    _CLAIM.close()
    used = set(taken) | {
        int(listener.address.split(".")[1]) for listener in listeners() if listener.address.startswith("127.")
    }
    start = int.from_bytes(hashlib.sha256(f"{os.getuid()}:{folder}".encode()).digest()[:4], "big")
    for i in range(254):
        network = (start + i) % 254 + 1
        if network in used or not _claim(network):
            continue
        if all(_can_bind(address(network, n + 1), SSH_PORT) for n in range(hosts)):
            return network
    raise ConfigError(
        "no loopback network 127.1.0.0/16 to 127.254.0.0/16 is free", hint="take a lab down: bdops lab down"
    )


def _claim(network: int) -> bool:
    """Reserve a network until this process exits or chooses again. An abstract socket leaves no file."""
    try:
        _CLAIM.enter_context(socket.socket(socket.AF_UNIX)).bind(f"\0bdops-lab-network-{network}")
    except OSError as e:
        return e.errno != errno.EADDRINUSE
    return True


def busy_ports(wanted: Iterable[tuple[str, int]], *, ours: Collection[int] = ()) -> list[str]:
    """Describe each unavailable port, with its owner if known. Ports of the pids in `ours` count as available."""
    in_use = listeners()
    freed_by = time.monotonic() + FREED_S
    lines = []
    for host_address, port in wanted:
        taken = next(
            (listener for listener in in_use if listener.port == port and listener.address in (host_address, ANY)), None
        )
        if taken is None:
            # The connections of a killed server disappear after a moment.
            while not (free := _can_bind(host_address, port)) and time.monotonic() < freed_by:
                time.sleep(0.1)
            if not free:
                lines.append(f"port {port} of {host_address} is not available")
            continue
        pid = owner(taken)
        if pid is None or pid not in ours:
            who = describe(pid) if pid else "a process of another user"
            everywhere = ", which listens on every address" if taken.address == ANY else ""
            lines.append(f"port {port} of {host_address} is taken by {who}{everywhere}")
    return lines


def owner(listener: Listener) -> int | None:
    """Return the pid that owns a socket, or None if it belongs to another user."""
    target = f"socket:[{listener.inode}]"
    for entry in os.scandir("/proc"):
        if not entry.name.isdigit():
            continue
        try:
            if any(os.readlink(fd.path) == target for fd in os.scandir(f"{entry.path}/fd")):  # noqa: PTH115
                return int(entry.name)
        except OSError:  # gone, or another user's
            continue
    return None


def _can_bind(host_address: str, port: int) -> bool:
    with socket.socket() as probe:
        # As the servers do: a closed connection that lingers in TIME_WAIT must not count as busy.
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind((host_address, port))
        except OSError as e:
            if e.errno in (errno.EADDRINUSE, errno.EADDRNOTAVAIL, errno.EACCES):
                return False
            raise
    return True
