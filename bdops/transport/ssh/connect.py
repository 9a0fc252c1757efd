"""Opens an SSH connection: socket, key exchange and strict host key check. Each phase has a deadline."""

from __future__ import annotations

import logging
import re
import socket
import time
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any

from bdops.core.model import Host, Ssh
from bdops.errors import ConfigError, NotAuthorised, Unreachable
from bdops.transport.ssh import known_hosts
from bdops.transport.ssh.auth import authenticate
from bdops.transport.ssh.channel import stop_sending_after_close
from bdops.transport.ssh.results import PhaseTimeout, describe_host

if TYPE_CHECKING:
    import paramiko

SYSTEM_KNOWN_HOSTS = Path("/etc/ssh/ssh_known_hosts")

# Signature algorithms by the type of key that known_hosts has.
_RSA_ALGORITHMS = ("rsa-sha2-512", "rsa-sha2-256")


def open_socket(host: Host, timeout_s: float) -> socket.socket:
    """Open a TCP connection to the host's sshd. Raises Unreachable."""
    try:
        sock = socket.create_connection((host.address, host.ssh.port), timeout=timeout_s)
        # A command is several small packets, and Nagle's algorithm would delay each by 40 ms (RFC 896, RFC 1122).
        sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        return sock
    except TimeoutError:
        raise PhaseTimeout(host, "connect", timeout_s) from None
    except ConnectionRefusedError:
        raise Unreachable(
            "connection refused: no sshd listens there", where=describe_host(host), code="SSH_REFUSED"
        ) from None
    except socket.gaierror as e:
        raise Unreachable(
            f"the name does not resolve: {e.strerror}", where=describe_host(host), code="SSH_NO_NAME"
        ) from None
    except OSError as e:
        raise Unreachable(f"no connection: {e.strerror or e}", where=describe_host(host), code="SSH_NO_ROUTE") from None


def open_channel(host: Host, jump: Host, through: paramiko.Transport, timeout_s: float) -> paramiko.Channel:
    """Open a channel to the host's sshd through a jump host. Raises Unreachable (SSH_JUMP)."""
    import paramiko

    try:
        target = (host.address, host.ssh.port)
        return stop_sending_after_close(
            through.open_channel("direct-tcpip", target, ("127.0.0.1", 0), timeout=timeout_s)
        )
    except paramiko.ChannelException as e:
        raise Unreachable(
            f"the jump host {jump.name} cannot connect to it: {e.text}",
            where=describe_host(host),
            hint=f"Set `AllowTcpForwarding yes` in the sshd_config of {jump.name}. Bastions that record sessions often "
            "disable it, and then no tool can connect through them."
            if e.code == paramiko.common.OPEN_FAILED_ADMINISTRATIVELY_PROHIBITED
            else None,
            code="SSH_JUMP",
        ) from None
    except (paramiko.SSHException, OSError, EOFError) as e:
        raise Unreachable(
            f"no connection through the jump host {jump.name}: {e}", where=describe_host(host), code="SSH_JUMP"
        ) from None


def connect(host: Host, sock: Any, timeout_s: float) -> paramiko.Transport:
    """Exchange keys, verify the host key and authenticate. Raises Unreachable or NotAuthorised."""
    import paramiko

    disable_paramiko_logging()
    path = Path(host.ssh.known_hosts).expanduser()
    known = known_hosts.known_keys(path, host.address, host.ssh.port)
    if host.ssh.known_hosts == Ssh().known_hosts:
        # Like ssh, use the system's file too unless a file is configured, and ignore it if it is unreadable.
        with suppress(ConfigError):
            known += known_hosts.known_keys(SYSTEM_KNOWN_HOSTS, host.address, host.ssh.port)
    transport = paramiko.Transport(sock)
    try:
        transport.daemon = True
        wait_s = min(host.ssh.connect_timeout_s, timeout_s)
        transport.banner_timeout = transport.handshake_timeout = transport.auth_timeout = wait_s
        _prefer_known_key_types(transport, known)
        _negotiate(transport, host, wait_s)
        _check_host_key(transport.get_remote_server_key(), known, host, path)
        authenticate(transport, host, wait_s)
    except BaseException:
        hang_up(transport)
        raise
    return transport


def hang_up(transport: paramiko.Transport) -> None:
    """Close without waiting for the transport's thread, which takes up to 0.1 s to see it."""
    import paramiko

    # Through a jump host, closing sends a message, and that connection may be gone.
    with suppress(paramiko.SSHException, OSError, EOFError):
        transport.packetizer.close()
        transport.sock.close()


def _prefer_known_key_types(transport: paramiko.Transport, known: Sequence[known_hosts.KnownKey]) -> None:
    """Prefer the key types that known_hosts has, as OpenSSH does."""
    options = transport.get_security_options()
    types = {t for k in known for t in (_RSA_ALGORITHMS if k.type == "ssh-rsa" else (k.type,))}
    options.key_types = tuple(sorted(options.key_types, key=lambda t: t not in types))


def _negotiate(transport: paramiko.Transport, host: Host, timeout_s: float) -> None:
    import paramiko

    started = time.monotonic()
    try:
        transport.start_client(timeout=timeout_s)
    except (paramiko.SSHException, OSError, EOFError) as e:
        if not transport.remote_version:
            if "banner" in str(e) and isinstance(e.__cause__ or e.__context__, TimeoutError):
                raise PhaseTimeout(host, "ssh banner", timeout_s) from None
            raise Unreachable(
                f"what listens there is not an sshd, or it closed the connection: {e}",
                where=describe_host(host),
                hint="Check the port. sshd also closes connections when it reaches MaxStartups.",
                code="SSH_BANNER",
            ) from None
        if time.monotonic() - started >= 0.9 * timeout_s:
            raise PhaseTimeout(host, "key exchange", timeout_s) from None
        why = str(e) or "the server closed the connection"
        raise Unreachable(
            f"the key exchange failed: {why}",
            where=describe_host(host),
            hint=_algorithm_hint(why, transport.remote_version),
            code="SSH_KEX",
        ) from None
    if not transport.initial_kex_done:
        raise PhaseTimeout(host, "key exchange" if transport.remote_version else "ssh banner", timeout_s)


# By paramiko's name for a kind of algorithm: the sshd_config option, and a value that bdops supports.
_ALGORITHMS = {
    "kex": ("KexAlgorithms", "curve25519-sha256@libssh.org"),
    "ciphers": ("Ciphers", "aes256-gcm@openssh.com"),
    "macs": ("MACs", "hmac-sha2-256-etm@openssh.com"),
    "host key": ("HostKeyAlgorithms", "ssh-ed25519"),
}


def _algorithm_hint(error: str, server: str) -> str | None:
    """Return advice for an old or hardened server that has no algorithm in common with bdops."""
    option = next((setting for word, setting in _ALGORITHMS.items() if f"no acceptable {word}" in error), None)
    version = re.search(r"OpenSSH_(\d+)\.(\d+)", server)
    if option is None:
        return None
    if version and (int(version[1]), int(version[2])) >= (7, 2):
        return (
            f"The server allows no algorithm that bdops supports, so add {option[1]} to `{option[0]}` in its "
            f"sshd_config."
        )
    return (
        "OpenSSH before 7.2 and Dropbear before 2020.79 sign only with SHA-1, which bdops rejects. Update "
        "openssh-server there. Until then, `ssh: none` for this host skips everything that needs a login."
    )


def _check_host_key(key: paramiko.PKey, known: Sequence[known_hosts.KnownKey], host: Host, path: Path) -> None:
    blob = key.asbytes()
    kind = key.get_name()
    address, port = host.address, host.ssh.port
    shown = f"{kind} {known_hosts.fingerprint(blob)}"
    add = known_hosts.accepting_command(path, address, port)
    if any(k.revoked and k.blob == blob for k in known):
        raise NotAuthorised(
            f"the host key {shown} is revoked in {path}",
            where=describe_host(host),
            hint="Give the host a new host key.",
            code="HOST_KEY_REVOKED",
        )
    if any(k.blob == blob for k in known):
        return
    if any(k.type == kind and not k.revoked for k in known):
        forget = known_hosts.forgetting_command(path, address, port)
        raise NotAuthorised(
            f"the host key has changed: it is now {shown}; the host was reinstalled, or somebody is "
            f"intercepting the connection",
            where=describe_host(host),
            hint=f"only if you know why: {forget} && {add}",
            code="HOST_KEY_CHANGED",
        )
    others = ", ".join(sorted({k.type for k in known}))
    raise NotAuthorised(
        f"the host key is not known: {shown}" + (f" (known are: {others})" if others else ""),
        where=describe_host(host),
        hint=(
            "bdops does not use the @cert-authority in known_hosts, and needs the host's own key: "
            if known_hosts.has_authority(path, address, port)
            else ""
        )
        + f"compare the fingerprint on the host, then accept it: {add}",
        code="HOST_KEY_UNKNOWN",
    )


def disable_paramiko_logging() -> None:
    """Disable paramiko's logging. It logs errors that it also raises, and errors of abandoned threads."""
    logger = logging.getLogger("paramiko")
    logger.setLevel(logging.CRITICAL + 1)
    logger.propagate = False
    if not logger.handlers:
        logger.addHandler(logging.NullHandler())
