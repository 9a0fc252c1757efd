"""Going to the doors of all servers at once: which is open, who answers there, and what to change in the inventory."""

from __future__ import annotations

import getpass
import os
import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial

from bdops.collect.parallel import addresses_of, read_all
from bdops.core.model import Host, is_ip
from bdops.errors import BdopsError, ConfigError, NotAuthorised, OperationFailed
from bdops.plugin.endpoints import Certificate, Endpoint, ProbeResult, Signature
from bdops.transport import port_probe
from bdops.transport.http_errors import NO_POD, NoConnection, is_dns_down, pod_is_gone
from bdops.transport.ssh.pool import SshPool

AT_ONCE = 256
CONNECT_S = 3.0
"""How long a host may take to accept a connection, or to refuse it."""
ENTER_SHARE = 0.6
"""Of a door's time, what going in may take: the rest is for finding out why it did not work."""
NAMES_S = 3.0
"""How long the lookup of a host's name may take: the library that does it has no deadline."""
LOOK_S = 1.5
"""How long a port may take for each question of who it is."""
SSHD = "an sshd"
PROXIES = ("https_proxy", "http_proxy", "HTTPS_PROXY", "HTTP_PROXY")
"""Browsers and curl go through them: who sees a page there may not reach the server itself."""
NO_DNS = "DNS does not answer"
NO_NAME_HINTS = {
    NO_POD: "`kubectl get pods` shows whether it runs. A pod that is not ready has no name",
    NO_DNS: "this machine finds no names: see /etc/resolv.conf, and try `getent hosts NAME`",
}
"""What to do where a name leads nowhere, and the inventory is not to blame."""


@dataclass(frozen=True, slots=True)
class ProbeTarget:
    """A door, and whose it is: `prod/kafka`, `node1`."""

    subject: str
    server: str
    door: Endpoint


def probe_all(
    callers: Sequence[ProbeTarget], signatures: Sequence[Signature], *, timeout_s: float, waiting_s: float
) -> list[ProbeResult]:
    """What came of each door, in their order.

    Each has `timeout_s` from its turn on; `waiting_s` is what turns of SSH take.
    """
    names = _names({c.door.address for c in callers if c.door.address}, min(NAMES_S, timeout_s))
    every = (*signatures, *port_probe.SIGNS)
    tasks = {str(n): partial(_visit, c, names, every, timeout_s) for n, c in enumerate(callers)}
    all_s = timeout_s * (1 + len(callers) / AT_ONCE) + waiting_s + 1
    found = read_all(tasks, timeout_s=all_s, at_once=AT_ONCE)
    visits = [
        found.values.get(str(n)) or replace(_blank(c, names), said=found.unread[str(n)]) for n, c in enumerate(callers)
    ]
    return _with_those_down(callers, visits)


def _with_those_down(callers: Sequence[ProbeTarget], visits: Sequence[ProbeResult]) -> list[ProbeResult]:
    """Where no door of a server is open it is down: the inventory need not say that one is off on purpose."""
    up = {(v.subject, v.server) for v in visits if v.state == "open"}
    off = [
        v.change is not None and v.change == c.door.disable_setting and (v.subject, v.server) not in up
        for c, v in zip(callers, visits, strict=True)
    ]
    return [replace(v, change=None) if is_off else v for v, is_off in zip(visits, off, strict=True)]


def ssh_endpoint(host: Host, pool: SshPool, *, waiting_s: float) -> Endpoint:
    """The way to run commands on a host. Behind a jump host its port is nothing that this machine could look at."""

    def enter(timeout_s: float) -> str:
        try:
            done = pool.run(host, ["true"], timeout_s=timeout_s + waiting_s)
        finally:
            pool.release(host)
        if done.exit_status:
            said = (done.stderr or done.stdout).strip().splitlines()
            raise OperationFailed(f"let in, and the shell runs nothing: {said[-1] if said else 'silent'}")
        return f"through {host.ssh.jump}" if host.ssh.jump else ""

    return Endpoint(
        name="SSH",
        probe=enter,
        address=None if host.ssh.jump else host.address,
        port=host.ssh.port,
        port_key="ssh.port",
        usual_ports=(22, 2222),
        system=SSHD,
        login=host.ssh.user or getpass.getuser(),
    )


def port_endpoints(ports: Mapping[str, int | None], address: str) -> list[Endpoint]:
    """Those of a component that tells of none: its ports, at which something must listen."""
    return [Endpoint(name=key, address=address, port=port, port_key=key) for key, port in ports.items() if port]


def unreachable_ports(places: Iterable[tuple[str, int]]) -> list[tuple[str, int]]:
    """Of these hosts and ports, in order, those that take no connection from here."""

    def reach(address: str, port: int) -> None:
        port_probe.connected(address, port, timeout_s=CONNECT_S).close()

    tasks = {f"{address} {port}": partial(reach, address, port) for address, port in sorted(places)}
    turns = 1 + len(tasks) / AT_ONCE
    unread = read_all(tasks, timeout_s=(CONNECT_S + 0.5) * turns, at_once=AT_ONCE).unread
    return [(key.split()[0], int(key.split()[1])) for key in tasks if key in unread]


_FULL_NAME = "address: the host's full name, or its IP address"

Names = Mapping[str, tuple[str, ...] | str]
"""The addresses of each host's name, or why there are none."""


def _names(names: Iterable[str], timeout_s: float) -> Names:
    tasks: dict[str, Callable[[], object]] = {n: partial(addresses_of, n) for n in names if not is_ip(n)}
    found = read_all(tasks, timeout_s=timeout_s, at_once=AT_ONCE)
    why = {n: "the name does not resolve in time" if n in found.late else _why(n, s) for n, s in found.unread.items()}
    return {**{n: tuple(sorted(each)) for n, each in found.values.items()}, **why}


def _why(name: str, said: str) -> str:
    if is_dns_down(said):
        return NO_DNS
    return NO_POD if pod_is_gone(name, said) else "the name does not resolve"


def _blank(caller: ProbeTarget, names: Names) -> ProbeResult:
    door = caller.door
    known = names.get(door.address or "", ())
    return ProbeResult(
        subject=caller.subject,
        server=caller.server,
        door=door.name,
        address=door.address,
        port=door.port,
        login=door.login,
        resolves_to=() if isinstance(known, str) else known,
    )


def _visit(caller: ProbeTarget, names: Names, signatures: Sequence[Signature], timeout_s: float) -> ProbeResult:
    door, visit, until = caller.door, _blank(caller, names), time.monotonic() + timeout_s
    if isinstance(why := names.get(door.address or ""), str):
        hint = NO_NAME_HINTS.get(why)
        return replace(visit, said=why, hint=hint, change=None if hint else _FULL_NAME)
    if door.address and door.port:
        try:
            port_probe.connected(door.address, door.port, timeout_s=min(CONNECT_S, timeout_s / 2)).close()
        except NoConnection as e:
            return _unheard(visit, door, e, signatures, until)
        visit = replace(visit, listens=True)
    try:
        said = door.probe(_left_s(until) * ENTER_SHARE) if door.probe else ""
    except BdopsError as e:
        visit = replace(visit, said=e.message, hint=e.hint, code=e.code)
        # A file or setting that is wrong by itself says nothing of the port.
        if not isinstance(e, ConfigError) and (door.suggest_fix or not isinstance(e, NotAuthorised)):
            return _explained(visit, door, e, signatures, until) if door.address and door.port else visit
        # It is the right port, and the server's words say what is wrong with the login.
        return replace(visit, certificate=_certificate(door, until))
    return replace(visit, state="open", said=said, certificate=_certificate(door, until))


def _certificate(door: Endpoint, until: float) -> Certificate | None:
    if not door.tls or not door.address or not door.port:
        return None
    try:
        return port_probe.shown_certificate(door.address, door.port, door.tls, timeout_s=_left_s(until))
    except NoConnection:
        return None


def _unheard(
    visit: ProbeResult, door: Endpoint, error: NoConnection, signatures: Sequence[Signature], until: float
) -> ProbeResult:
    """Nothing takes connections there. Another port of that host may be the right one."""
    if not isinstance(error.cause, ConnectionRefusedError):
        return replace(visit, listens=False, said=error.message, hint=_hint_of_silence(door))
    change = _other_port(door, signatures, until) or door.disable_setting
    return replace(visit, listens=False, said=error.message, change=change, hint="does it run? Is this its port?")


def _hint_of_silence(door: Endpoint) -> str:
    hint = "is the host up? Does a firewall let us through?"
    proxy = next((name for name in PROXIES if os.environ.get(name)), None)
    return f"{hint} bdops does not go through the proxy of `{proxy}`" if door.is_http and proxy else hint


def _explained(
    visit: ProbeResult, door: Endpoint, error: BdopsError, signatures: Sequence[Signature], until: float
) -> ProbeResult:
    """Why we are not in, by what listens there, and the line of the inventory that would be right."""
    assert door.address
    assert door.port
    try:
        shown = port_probe.shown_certificate(door.address, door.port, door.tls, timeout_s=_left_s(until, LOOK_S))
    except NoConnection:
        return visit
    system = _system(door.address, door.port, signatures, tls=shown is not None, timeout_s=_left_s(until, LOOK_S))
    # A paused server says nothing at all: neither that it speaks TLS nor that it does not.
    heard = shown is not None or system is not None
    visit = replace(visit, speaks=_spoken(system, shown) if heard else None, certificate=shown)
    if system and door.system and system != door.system and not (door.is_http and system == port_probe.WEB_SERVER):
        change = _other_port(door, signatures, until) or f"{door.port_key}: the port of {door.system}"
        return replace(visit, said=f"this is {system}", change=change)
    if door.suggest_fix and (line := door.suggest_fix(error.code, shown is not None, _left_s(until))):
        return replace(visit, change=line)
    return replace(visit, change=suggest_tls_setting(door, shown)) if heard else visit


def suggest_tls_setting(door: Endpoint, shown: Certificate | None) -> str | None:
    """The inventory's line where it has TLS wrong, or the address that the certificate is not for. Pure."""
    if shown is None:
        return door.without_tls if door.tls else None
    if door.tls is None:
        return door.with_tls.replace("{}", "{ca: FILE}") if shown.trusted is False else door.with_tls
    if "mismatch" in (shown.problem or "") and (names := [n for n in shown.names if "*" not in n]):
        if door.address in names:
            return None  # an IP address that stands there as a name
        return f"address: {names[0]}"
    return None


def _spoken(system: str | None, shown: Certificate | None) -> str:
    return f"{system or 'something unknown'}, {'over TLS' if shown else 'in plain text'}"


def _other_port(door: Endpoint, signatures: Sequence[Signature], until: float) -> str | None:
    """Where else on the host this system answers, of the ports that it often has."""
    assert door.address
    for port in door.usual_ports:
        if port != door.port and door.system and until > time.monotonic():
            try:
                shown = port_probe.shown_certificate(door.address, port, None, timeout_s=_left_s(until, LOOK_S))
            except NoConnection:
                continue
            system = _system(door.address, port, signatures, tls=shown is not None, timeout_s=_left_s(until, LOOK_S))
            if system == door.system:
                return f"{door.port_key}: {port}"
    return None


def _system(address: str, port: int, signatures: Sequence[Signature], *, tls: bool, timeout_s: float) -> str | None:
    """Whose port it is, by what it answers to each question that the signs have, asked at once."""
    questions = {str(n): ask for n, ask in enumerate(dict.fromkeys(s.ask for s in signatures))}
    look = partial(port_probe.answer_to, address=address, port=port, tls=tls, timeout_s=timeout_s)
    found = read_all({n: partial(look, ask) for n, ask in questions.items()}, timeout_s=timeout_s + 0.5)
    answers = {questions[n]: answer for n, answer in found.values.items()}
    return next((s.system for s in signatures if s.is_in(answers.get(s.ask, b""))), None)


def _left_s(until: float, most_s: float = 60.0) -> float:
    return max(0.1, min(most_s, until - time.monotonic()))
