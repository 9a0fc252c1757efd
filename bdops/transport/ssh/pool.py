"""Runs commands over SSH, with one shared connection per host. Only this package uses paramiko.

Host keys are strict. An unknown or changed key is refused, with the command that would accept it. Each phase has a
deadline, and a timeout names its phase.
"""

from __future__ import annotations

import socket
import threading
import time
from collections.abc import Iterable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

from bdops.core.model import Host
from bdops.errors import ConfigError, Unreachable
from bdops.transport.ssh.command import OnOutput, run_command
from bdops.transport.ssh.config import settings_of
from bdops.transport.ssh.connect import connect, hang_up, open_channel, open_socket
from bdops.transport.ssh.results import CommandTimeout, Completed, PhaseTimeout, describe_host

if TYPE_CHECKING:
    import paramiko

__all__ = ["MAX_OUTPUT_BYTES", "CommandTimeout", "Completed", "PhaseTimeout", "SshPool", "queue_time_s"]

MAX_OUTPUT_BYTES = 1 << 20
NONE = "SSH_NONE"
"""The error code of a host with `ssh: none`."""
# sshd's MaxStartups (10:30:100) drops unauthenticated connections. Behind a jump host, that usually also affects
# the connections through it.
MAX_CONNECTS = 32
MAX_CONNECTS_PER_JUMP = 8
# sshd's MaxSessions is 10, and a file transfer may need one beside the commands.
MAX_SESSIONS_PER_HOST = 8
FOLLOW_S = 365 * 86400.0
KEEPALIVE_S = 15
# sshd sends no signal to a command without a terminal when the connection ends. It only closes the command's input.
_UNTIL_HANG_UP = 'exec 3<&0; { cat <&3; kill $$; } >/dev/null 2>&1 & exec "$@" </dev/null 3<&-'


def queue_time_s(hosts: int, timeout_s: float) -> float:
    """Return how long hosts may wait for a connection slot: `timeout_s` per hundred hosts, or 0 for a few."""
    return timeout_s * max(1.0, hosts / 100) if hosts > MAX_CONNECTS else 0.0


class SshPool:
    """The connections of one bdops run, by host. The pool is thread-safe, and must be closed.

    `hosts` are the hosts that a `jump` may name. `min_timeout_s` is a lower bound for every command's timeout.
    """

    def __init__(self, hosts: Iterable[Host] = (), *, min_timeout_s: float = 0.0) -> None:
        self._min_timeout_s = min_timeout_s
        self._hosts = {h.name: h for h in hosts}
        self._lock = threading.Lock()
        self._locks: dict[tuple[str, int, str], threading.Lock] = {}
        self._transports: dict[tuple[str, int, str], paramiko.Transport] = {}
        self._connects = threading.BoundedSemaphore(MAX_CONNECTS)
        self._connects_by_jump: dict[tuple[str, int, str], threading.BoundedSemaphore] = {}
        self._sessions: dict[tuple[str, int, str], threading.BoundedSemaphore] = {}
        self._closed = False

    def __enter__(self) -> SshPool:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    @property
    def is_closed(self) -> bool:
        return self._closed

    def close(self) -> None:
        """Close all connections. Their threads then exit by themselves."""
        with self._lock:
            self._closed = True
            # Connections through a jump host are closed before the jump host's own.
            for transport in reversed(self._transports.values()):
                hang_up(transport)
            self._transports.clear()

    def drop(self, host: Host) -> None:
        """Discard a connection that may be dead, so that the next command reconnects."""
        with self._lock:
            transport = self._transports.pop(_key(host), None)
        if transport is not None:
            hang_up(transport)

    def release(self, host: Host) -> None:
        """Close the connection to a finished host, unless it is a jump host.

        An idle connection costs a polling thread and one of usually 1,024 file descriptors.
        """
        with self._lock:
            transport = None if _key(host) in self._connects_by_jump else self._transports.pop(_key(host), None)
        if transport is not None:
            hang_up(transport)

    def run(
        self,
        host: Host,
        argv: Sequence[str],
        *,
        timeout_s: float,
        stdin: bytes = b"",
        max_output_bytes: int = MAX_OUTPUT_BYTES,
        on_output: OnOutput | None = None,
    ) -> Completed:
        """Run a command and wait for it, connecting first if necessary. A non-zero exit status is not an error.

        `on_output` receives all output as it arrives, while the result keeps at most `max_output_bytes`. Raises
        Unreachable (SSH_REFUSED, SSH_NO_ROUTE, SSH_LOST, SSH_TIMEOUT), NotAuthorised (SSH_AUTH, HOST_KEY_UNKNOWN,
        HOST_KEY_CHANGED, HOST_KEY_REVOKED), or CommandTimeout, after which the command may still be running.
        """
        timeout_s = max(timeout_s, self._min_timeout_s)
        end = time.monotonic() + timeout_s
        with self.session(host, timeout_s=timeout_s) as transport:
            return run_command(
                transport,
                host,
                argv,
                stdin,
                end=end,
                timeout_s=timeout_s,
                limit=max_output_bytes,
                on_output=on_output,
            )

    def follow(self, host: Host, argv: Sequence[str], on_output: OnOutput, *, timeout_s: float) -> Completed:
        """Run an endless command until the pool is closed or bdops dies, which also stops the command.

        `timeout_s` applies to connecting. Errors are those of `run`, and closing the pool raises SSH_LOST.
        """
        with self.session(host, timeout_s=timeout_s) as transport:
            # Firewalls drop idle connections, and a dead one would never be noticed.
            transport.set_keepalive(KEEPALIVE_S)
            bound = ("sh", "-c", _UNTIL_HANG_UP, "sh", *argv)
            end = time.monotonic() + FOLLOW_S
            return run_command(transport, host, bound, None, end=end, timeout_s=FOLLOW_S, limit=0, on_output=on_output)

    def way_to(self, host: Host) -> tuple[Host, ...]:
        """Return the host followed by its chain of jump hosts. Raises ConfigError for a cycle."""
        route = [host]
        while jump := self._jump_host(route[-1]):
            route.append(jump)
            if any(jump.name == passed.name for passed in route[:-1]):
                raise ConfigError(f"the jump hosts form a cycle: {' -> '.join(h.name for h in route)}", code="SSH_JUMP")
        return tuple(route)

    @contextmanager
    def session(self, host: Host, *, timeout_s: float) -> Iterator[paramiko.Transport]:
        """Yield the host's connection when it has a free session slot. Connection errors are those of `run`."""
        end = time.monotonic() + timeout_s
        transport = self._transport(host, timeout_s)
        with self._lock:
            slots = self._sessions.setdefault(_key(host), threading.BoundedSemaphore(MAX_SESSIONS_PER_HOST))
        with _acquired(slots, host, "waiting for a session", max(0.0, end - time.monotonic()), timeout_s):
            yield transport

    def _transport(self, host: Host, timeout_s: float) -> paramiko.Transport:
        if host.ssh.none:
            raise Unreachable("the inventory disables SSH for this host (`ssh: none`)", where=host.name, code=NONE)
        key = _key(host)
        with self._lock:
            transport = self._transports.get(key)
            lock = self._locks.setdefault(key, threading.Lock())
        if transport is not None and transport.is_active():
            return transport
        # Another thread may be connecting to the same host; it has deadlines of its own.
        with _acquired(lock, host, "waiting for its connection", timeout_s, timeout_s):
            transport = self._transports.get(key)
            if transport is None or not transport.is_active():
                transport = self._connect(host, time.monotonic() + timeout_s, timeout_s)
                self._keep(key, transport, host)
            return transport

    def _connect(self, host: Host, end: float, timeout_s: float) -> paramiko.Transport:
        """Connect when a slot is free. A jump host is connected first, so that its waiters do not hold its slot."""

        def left_s() -> float:
            return max(0.01, end - time.monotonic())

        jump = next(iter(self.way_to(host)[1:]), None)
        with ExitStack() as slots:
            through = None
            if jump is not None:
                # Register the jump host before connecting to it, so that nobody releases it from now on.
                with self._lock:
                    limit = threading.BoundedSemaphore(MAX_CONNECTS_PER_JUMP)
                    jump_slots = self._connects_by_jump.setdefault(_key(jump), limit)
                through = self._transport(jump, left_s())
                waiting = f"waiting for a slot to connect through {jump.name}"
                slots.enter_context(_acquired(jump_slots, host, waiting, left_s(), timeout_s))
            waiting = "waiting for a slot to connect"
            slots.enter_context(_acquired(self._connects, host, waiting, left_s(), timeout_s))
            sock = self._socket(host, jump, through, left_s())
            return connect(host, sock, left_s())

    def _keep(self, key: tuple[str, int, str], transport: paramiko.Transport, host: Host) -> None:
        with self._lock:
            # The caller may have given up while this thread was connecting.
            if self._closed:
                hang_up(transport)
                raise Unreachable("the connections were closed", where=describe_host(host), code="SSH_LOST")
            self._transports[key] = transport

    def _socket(
        self, host: Host, jump: Host | None, through: paramiko.Transport | None, timeout_s: float
    ) -> socket.socket | paramiko.Channel:
        """Return a socket to the host's sshd, or a channel through its jump host."""
        wait_s = min(host.ssh.connect_timeout_s, timeout_s)
        if jump is None or through is None:
            return open_socket(host, wait_s)
        return open_channel(host, jump, through, wait_s)

    def _jump_host(self, host: Host) -> Host | None:
        """Return the host that `jump` names, either in the inventory or as `[user@]address[:port]`."""
        text = host.ssh.jump
        if not text or text == host.name:
            return None
        if text in self._hosts:
            return self._hosts[text]
        user, _, rest = text.rpartition("@")
        address, _, port = rest.partition(":")
        if not address or (port and not port.isdigit()):
            raise ConfigError(f"the jump host {text!r} of {host.name} is not user@host:port", code="SSH_JUMP")
        explicit: dict[str, Any] = {"user": user or host.ssh.user}
        if port:
            explicit["port"] = int(port)
        # The jump host's own settings override those of the host behind it.
        configured = dict(settings_of(Path(host.ssh.config).expanduser(), address)) if host.ssh.config else {}
        if "user" in configured and not user:
            explicit.pop("user")
        name, address = address, configured.pop("address", address)
        if configured.get("jump") in (name, address):
            configured.pop("jump")
        ssh = replace(
            host.ssh, **{"port": 22, "jump": None, "password": None, "server_name": None, **configured, **explicit}
        )
        return Host(name=name, address=address, ssh=ssh)


def _key(host: Host) -> tuple[str, int, str]:
    return (host.address, host.ssh.port, host.ssh.user or "")


@contextmanager
def _acquired(
    lock: threading.Lock | threading.Semaphore, host: Host, phase: str, wait_s: float, timeout_s: float
) -> Iterator[None]:
    """Hold a lock or a semaphore slot. Raises PhaseTimeout."""
    if not lock.acquire(timeout=wait_s):
        raise PhaseTimeout(host, phase, timeout_s)
    try:
        yield
    finally:
        lock.release()
