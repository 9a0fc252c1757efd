"""Probes the endpoints of all servers at once, identifies what responds, and suggests inventory changes."""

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
"""The time for a host to accept or refuse a connection."""
PROBE_SHARE = 0.6
"""The share of an endpoint's timeout for its probe. The rest is for diagnosing a failure."""
DNS_S = 3.0
"""The time for a DNS lookup, which has no deadline of its own."""
SIGNATURE_S = 1.5
"""The time for a port to respond to each signature request."""
SSHD = "an sshd"
PROXIES = ("https_proxy", "http_proxy", "HTTPS_PROXY", "HTTP_PROXY")
"""Browsers and curl use these proxies, so a page that loads there may not be reachable directly."""
NO_DNS = "DNS does not respond"
NO_NAME_HINTS = {
    NO_POD: "Check the pod with `kubectl get pods`. A pod that is not ready has no DNS name.",
    NO_DNS: "This machine resolves no names. Check /etc/resolv.conf, and try `getent hosts NAME`.",
}
"""Hints for DNS failures that the inventory does not cause."""


@dataclass(frozen=True, slots=True)
class ProbeTarget:
    """An endpoint and its owner, such as `prod/kafka` and `node1`."""

    subject: str
    server: str
    endpoint: Endpoint


def probe_all(
    targets: Sequence[ProbeTarget], signatures: Sequence[Signature], *, timeout_s: float, waiting_s: float
) -> list[ProbeResult]:
    """Probe the endpoints, and return the results in the same order.

    Each probe gets `timeout_s` from its start. `waiting_s` is the time that SSH connections may queue.
    """
    names = _resolve({c.endpoint.address for c in targets if c.endpoint.address}, min(DNS_S, timeout_s))
    all_signatures = (*signatures, *port_probe.SIGNS)
    tasks = {str(n): partial(_probe, c, names, all_signatures, timeout_s) for n, c in enumerate(targets)}
    all_s = timeout_s * (1 + len(targets) / AT_ONCE) + waiting_s + 1
    collected = read_all(tasks, timeout_s=all_s, at_once=AT_ONCE)
    results = [
        collected.values.get(str(n)) or replace(_initial_result(c, names), said=collected.unread[str(n)])
        for n, c in enumerate(targets)
    ]
    return _without_needless_changes(targets, results)


def _without_needless_changes(targets: Sequence[ProbeTarget], results: Sequence[ProbeResult]) -> list[ProbeResult]:
    """Drop the suggestion to disable an endpoint if its whole server is down."""
    up = {(v.subject, v.server) for v in results if v.state == "open"}
    off = [
        v.change is not None and v.change == c.endpoint.disable_setting and (v.subject, v.server) not in up
        for c, v in zip(targets, results, strict=True)
    ]
    return [replace(v, change=None) if is_off else v for v, is_off in zip(results, off, strict=True)]


def ssh_endpoint(host: Host, pool: SshPool, *, waiting_s: float) -> Endpoint:
    """Return a host's SSH endpoint. Behind a jump host, its port cannot be probed directly."""

    def probe(timeout_s: float) -> str:
        try:
            done = pool.run(host, ["true"], timeout_s=timeout_s + waiting_s)
        finally:
            pool.release(host)
        if done.exit_status:
            output = (done.stderr or done.stdout).strip().splitlines()
            raise OperationFailed(f"logged in, but the shell runs no command: {output[-1] if output else 'no output'}")
        return f"through {host.ssh.jump}" if host.ssh.jump else ""

    return Endpoint(
        name="SSH",
        probe=probe,
        address=None if host.ssh.jump else host.address,
        port=host.ssh.port,
        port_key="ssh.port",
        usual_ports=(22, 2222),
        system=SSHD,
        login=host.ssh.user or getpass.getuser(),
    )


def port_endpoints(ports: Mapping[str, int | None], address: str) -> list[Endpoint]:
    """Return listen-only endpoints for a component that declares none."""
    return [Endpoint(name=key, address=address, port=port, port_key=key) for key, port in ports.items() if port]


def unreachable_ports(places: Iterable[tuple[str, int]]) -> list[tuple[str, int]]:
    """Return, sorted, the (host, port) pairs that accept no connection from this machine."""

    def reach(address: str, port: int) -> None:
        port_probe.connected(address, port, timeout_s=CONNECT_S).close()

    tasks = {f"{address} {port}": partial(reach, address, port) for address, port in sorted(places)}
    turns = 1 + len(tasks) / AT_ONCE
    unread = read_all(tasks, timeout_s=(CONNECT_S + 0.5) * turns, at_once=AT_ONCE).unread
    return [(key.split()[0], int(key.split()[1])) for key in tasks if key in unread]


_FULL_NAME = "address: the host's full name, or its IP address"

Names = Mapping[str, tuple[str, ...] | str]
"""Each host name's addresses, or why it does not resolve."""


def _resolve(names: Iterable[str], timeout_s: float) -> Names:
    tasks: dict[str, Callable[[], object]] = {n: partial(addresses_of, n) for n in names if not is_ip(n)}
    collected = read_all(tasks, timeout_s=timeout_s, at_once=AT_ONCE)
    errors = {
        n: "the name does not resolve in time" if n in collected.late else _dns_error(n, s)
        for n, s in collected.unread.items()
    }
    return {**{n: tuple(sorted(each)) for n, each in collected.values.items()}, **errors}


def _dns_error(name: str, error: str) -> str:
    if is_dns_down(error):
        return NO_DNS
    return NO_POD if pod_is_gone(name, error) else "the name does not resolve"


def _initial_result(target: ProbeTarget, names: Names) -> ProbeResult:
    endpoint = target.endpoint
    known = names.get(endpoint.address or "", ())
    return ProbeResult(
        subject=target.subject,
        server=target.server,
        door=endpoint.name,
        address=endpoint.address,
        port=endpoint.port,
        login=endpoint.login,
        resolves_to=() if isinstance(known, str) else known,
    )


def _probe(target: ProbeTarget, names: Names, signatures: Sequence[Signature], timeout_s: float) -> ProbeResult:
    endpoint, result, until = target.endpoint, _initial_result(target, names), time.monotonic() + timeout_s
    if isinstance(why := names.get(endpoint.address or ""), str):
        hint = NO_NAME_HINTS.get(why)
        return replace(result, said=why, hint=hint, change=None if hint else _FULL_NAME)
    if endpoint.address and endpoint.port:
        try:
            port_probe.connected(endpoint.address, endpoint.port, timeout_s=min(CONNECT_S, timeout_s / 2)).close()
        except NoConnection as e:
            return _diagnose_no_connection(result, endpoint, e, signatures, until)
        result = replace(result, listens=True)
    try:
        description = endpoint.probe(_left_s(until) * PROBE_SHARE) if endpoint.probe else ""
    except BdopsError as e:
        result = replace(result, said=e.message, hint=e.hint, code=e.code)
        # An invalid file or setting says nothing about the port.
        if not isinstance(e, ConfigError) and (endpoint.suggest_fix or not isinstance(e, NotAuthorised)):
            return (
                _diagnose_failure(result, endpoint, e, signatures, until)
                if endpoint.address and endpoint.port
                else result
            )
        # The port is right, and the server's message explains the failed login.
        return replace(result, certificate=_certificate(endpoint, until))
    return replace(result, state="open", said=description, certificate=_certificate(endpoint, until))


def _certificate(endpoint: Endpoint, until: float) -> Certificate | None:
    if not endpoint.tls or not endpoint.address or not endpoint.port:
        return None
    try:
        return port_probe.shown_certificate(endpoint.address, endpoint.port, endpoint.tls, timeout_s=_left_s(until))
    except NoConnection:
        return None


def _diagnose_no_connection(
    result: ProbeResult, endpoint: Endpoint, error: NoConnection, signatures: Sequence[Signature], until: float
) -> ProbeResult:
    """Diagnose a port that accepts no connection. Another port on the host may be the right one."""
    if not isinstance(error.cause, ConnectionRefusedError):
        return replace(result, listens=False, said=error.message, hint=_timeout_hint(endpoint))
    change = _other_port(endpoint, signatures, until) or endpoint.disable_setting
    return replace(
        result,
        listens=False,
        said=error.message,
        change=change,
        hint="Check that the server is running, and that this is its port.",
    )


def _timeout_hint(endpoint: Endpoint) -> str:
    hint = "Check that the host is up, and that no firewall blocks the port."
    proxy = next((name for name in PROXIES if os.environ.get(name)), None)
    return f"{hint} bdops does not use the proxy in `{proxy}`." if endpoint.is_http and proxy else hint


def _diagnose_failure(
    result: ProbeResult, endpoint: Endpoint, error: BdopsError, signatures: Sequence[Signature], until: float
) -> ProbeResult:
    """Identify what listens on a port whose probe failed, and suggest the inventory line that fixes it."""
    assert endpoint.address
    assert endpoint.port
    try:
        certificate = port_probe.shown_certificate(
            endpoint.address, endpoint.port, endpoint.tls, timeout_s=_left_s(until, SIGNATURE_S)
        )
    except NoConnection:
        return result
    system = _identify(
        endpoint.address, endpoint.port, signatures, tls=certificate is not None, timeout_s=_left_s(until, SIGNATURE_S)
    )
    # A paused server sends nothing, so it is unknown whether it uses TLS.
    responded = certificate is not None or system is not None
    result = replace(
        result, speaks=_describe_service(system, certificate) if responded else None, certificate=certificate
    )
    if (
        system
        and endpoint.system
        and system != endpoint.system
        and not (endpoint.is_http and system == port_probe.WEB_SERVER)
    ):
        change = _other_port(endpoint, signatures, until) or f"{endpoint.port_key}: the port of {endpoint.system}"
        return replace(result, said=f"this is {system}", other_service=system, change=change)
    if endpoint.suggest_fix and (line := endpoint.suggest_fix(error.code, certificate is not None, _left_s(until))):
        return replace(result, change=line)
    return replace(result, change=suggest_tls_setting(endpoint, certificate)) if responded else result


def suggest_tls_setting(endpoint: Endpoint, certificate: Certificate | None) -> str | None:
    """Return the inventory line that corrects the TLS setting, or the address that the certificate is valid for."""
    if certificate is None:
        return endpoint.without_tls if endpoint.tls else None
    if endpoint.tls is None:
        return endpoint.with_tls.replace("{}", "{ca: FILE}") if certificate.trusted is False else endpoint.with_tls
    if "mismatch" in (certificate.problem or "") and (names := [n for n in certificate.names if "*" not in n]):
        if endpoint.address in names:
            return None  # The certificate lists the IP address as a DNS name.
        return f"address: {names[0]}"
    return None


def _describe_service(system: str | None, certificate: Certificate | None) -> str:
    return f"{system or 'something unknown'}, {'over TLS' if certificate else 'in plain text'}"


def _other_port(endpoint: Endpoint, signatures: Sequence[Signature], until: float) -> str | None:
    """Return the inventory line for another usual port on which this service responds, or None."""
    assert endpoint.address
    for port in endpoint.usual_ports:
        if port != endpoint.port and endpoint.system and until > time.monotonic():
            try:
                certificate = port_probe.shown_certificate(
                    endpoint.address, port, None, timeout_s=_left_s(until, SIGNATURE_S)
                )
            except NoConnection:
                continue
            system = _identify(
                endpoint.address, port, signatures, tls=certificate is not None, timeout_s=_left_s(until, SIGNATURE_S)
            )
            if system == endpoint.system:
                return f"{endpoint.port_key}: {port}"
    return None


def _identify(address: str, port: int, signatures: Sequence[Signature], *, tls: bool, timeout_s: float) -> str | None:
    """Identify a port by sending all signature requests at once."""
    requests = {str(n): ask for n, ask in enumerate(dict.fromkeys(s.ask for s in signatures))}
    look = partial(port_probe.answer_to, address=address, port=port, tls=tls, timeout_s=timeout_s)
    collected = read_all({n: partial(look, ask) for n, ask in requests.items()}, timeout_s=timeout_s + 0.5)
    responses = {requests[n]: answer for n, answer in collected.values.items()}
    return next((s.system for s in signatures if s.is_in(responses.get(s.ask, b""))), None)


def _left_s(until: float, max_s: float = 60.0) -> float:
    return max(0.1, min(max_s, until - time.monotonic()))
