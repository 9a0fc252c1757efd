"""SSH authentication with Kerberos, key files, the agent and a password."""

from __future__ import annotations

import base64
import getpass
import os
import stat
import time
from collections.abc import Iterable, Sequence
from functools import lru_cache
from pathlib import Path
from typing import TYPE_CHECKING

from bdops.core.model import Host, Ssh
from bdops.core.shell import command, quote
from bdops.errors import BdopsError, NotAuthorised
from bdops.transport.dns import call_with_deadline
from bdops.transport.ssh.results import PhaseTimeout, describe_host

if TYPE_CHECKING:
    import paramiko

# These keys are tried if the inventory names none.
_DEFAULT_KEYS = ("~/.ssh/id_ed25519", "~/.ssh/id_ecdsa", "~/.ssh/id_rsa")

_CERTIFICATE = "-cert.pub"
_LockedKey = tuple[str, bytes, str]
"""The path of a key that cannot be opened, its public key, and the reason."""


def authenticate(transport: paramiko.Transport, host: Host, timeout_s: float) -> None:
    """Try Kerberos, the configured or default keys, the agent and the password, until one is accepted.

    Kerberos is tried only if the inventory enables it, and may take half of the timeout.
    """
    user = host.ssh.user or getpass.getuser()
    deadline = time.monotonic() + timeout_s
    tried: list[str] = []
    if host.ssh.gssapi:
        _try_kerberos(transport, host, user, timeout_s / 2, tried)
    if not transport.is_authenticated():
        _try_keys(transport, host, user, deadline, timeout_s, tried)
    if host.ssh.password is not None and transport.is_active() and not transport.is_authenticated():
        _try_password(transport, host, user, tried)
    if not transport.is_authenticated():
        attempt = command("ssh -v -p", host.ssh.port, f"{user}@{host.address}")
        raise NotAuthorised(
            f"authentication failed for user {user}; "
            + ("; ".join(tried) if tried else "there is no key, agent or password to try"),
            where=describe_host(host),
            hint=f"Test it with `{attempt}`. Set ssh.user and ssh.keys in the inventory"
            + (
                ""
                if host.ssh.gssapi or not _offers_kerberos(transport, user)
                else ", or ssh.gssapi, because the server offers Kerberos"
            ),
            code="SSH_AUTH",
        )


def _try_kerberos(transport: paramiko.Transport, host: Host, user: str, timeout_s: float, tried: list[str]) -> None:
    import paramiko

    from bdops.transport.ssh.gssapi_auth import log_in

    try:
        wanted = log_in(transport, host, user, timeout_s)
    except BdopsError as e:
        tried.append(f"Kerberos: {e.message}" + (f": {e.hint}" if e.hint else ""))
    except paramiko.BadAuthenticationType as e:
        tried.append(f"Kerberos: the server accepts only {', '.join(e.allowed_types)}")
    except (paramiko.SSHException, OSError, EOFError) as e:
        tried.append(f"Kerberos: the server closed the connection ({e})")
    else:
        if wanted:
            tried.append(f"Kerberos: accepted; {_describe_further_methods(wanted)}")


def _offers_kerberos(transport: paramiko.Transport, user: str) -> bool:
    """Return whether the server offers Kerberos. It lists its methods when it rejects the method `none`."""
    import paramiko

    try:
        transport.auth_none(user)
    except paramiko.BadAuthenticationType as e:
        return "gssapi-with-mic" in e.allowed_types
    except (paramiko.SSHException, OSError, EOFError):
        pass
    return False


def _try_keys(
    transport: paramiko.Transport, host: Host, user: str, deadline: float, timeout_s: float, tried: list[str]
) -> None:
    """Offer keys until one is accepted or the monotonic deadline passes."""
    import paramiko

    for offered, (name, key) in enumerate(_keys(host.ssh, tried, timeout_s / 2), start=1):
        if time.monotonic() > deadline:
            raise PhaseTimeout(host, "authentication", timeout_s)
        try:
            wanted = transport.auth_publickey(user, key)
        except paramiko.BadAuthenticationType as e:
            tried.append(f"{name}: the server accepts only {', '.join(e.allowed_types)}")
            break
        except (paramiko.SSHException, OSError, EOFError) as e:
            if not transport.is_active():
                tried.append(
                    f"{name}: the server closed the connection ({e})"
                    if offered == 1
                    else f"{name}: the server closed the connection after {offered} keys, and may allow no more "
                    "(MaxAuthTries): name the right one in ssh.keys"
                )
                break
            if "timeout" in str(e).lower():
                raise PhaseTimeout(host, "authentication", timeout_s) from None
            tried.append(f"{name}: not accepted")
        else:
            if transport.is_authenticated():
                return
            tried.append(f"{name}: accepted; {_describe_further_methods(wanted)}")
            if "publickey" not in wanted:
                return


def _describe_further_methods(wanted: Sequence[str]) -> str:
    """Describe the further methods that a server requires after it has accepted one."""
    code = "keyboard-interactive" in wanted
    return f"the server also requires {' or '.join(wanted)}" + (
        ", and bdops cannot type a code: `AuthenticationMethods publickey` under `Match User` in its sshd_config "
        "allows this user to log in with only the key"
        if code
        else ""
    )


def _try_password(transport: paramiko.Transport, host: Host, user: str, tried: list[str]) -> None:
    import paramiko

    from bdops.transport.secrets import reveal

    assert host.ssh.password is not None
    try:
        transport.auth_password(user, reveal(host.ssh.password))
    except (paramiko.SSHException, OSError, EOFError) as e:
        tried.append(f"the password from {host.ssh.password}: {why_no_password(e)}")


def why_no_password(error: Exception) -> str:
    """Describe why password authentication failed."""
    import paramiko

    if "Illegal info request" in str(error):  # paramiko's reaction to SSH_MSG_USERAUTH_PASSWD_CHANGEREQ (RFC 4252, 8)
        return "it has expired; log in by hand once to change it"
    return "not accepted" if isinstance(error, paramiko.AuthenticationException) else str(error)


def _keys(ssh: Ssh, tried: list[str], timeout_s: float) -> Iterable[tuple[str, paramiko.PKey]]:
    """Yield each usable key with a label. The reasons for skipping others are added to `tried`."""
    import paramiko

    offered: set[bytes] = set()
    locked: list[_LockedKey] = []
    for path in ssh.keys or tuple(path for path in _DEFAULT_KEYS if Path(path).expanduser().exists()):
        # The path of a certificate stands for the key beside it.
        file = Path(path.removesuffix(_CERTIFICATE)).expanduser()
        try:
            # The key is read first, so that a public key file does not get the advice to change its mode.
            key = _key(file, _version_stamp(file))
            if problem := _mode_problem(file, path):
                tried.append(problem)
                continue
        except (paramiko.PasswordRequiredException, TypeError):
            locked.append((path, _public_key(file), "has a passphrase, so it must be loaded into an agent"))
        except OSError as e:
            tried.append(f"key {path}: {e.strerror}")
        except (paramiko.SSHException, ValueError, paramiko.pkey.UnknownKeyType):
            locked.append((path, _public_key(file), "not a private key that can be used (ed25519, ecdsa, rsa)"))
        else:
            offered.add(key.asbytes())
            yield _key_label(file, path), key
    yield from _agent_keys(ssh, locked, offered, tried, timeout_s)


def _mode_problem(file: Path, path: str) -> str | None:
    status = file.stat()
    if status.st_uid != os.getuid() or not status.st_mode & 0o077:
        return None
    mode = stat.S_IMODE(status.st_mode)
    return f"key {path}: its mode {mode:04o} lets others use it, and ssh refuses it: {command('chmod 600', path)}"


def _key_label(file: Path, path: str) -> str:
    certificate = f"{file}{_CERTIFICATE}"
    if not Path(certificate).exists():
        return f"key {path}"
    return f"key {path} with its certificate (`ssh-keygen -Lf {quote(certificate)}` shows its expiry)"


def _agent_keys(
    ssh: Ssh, locked: Sequence[_LockedKey], offered: set[bytes], tried: list[str], timeout_s: float
) -> Iterable[tuple[str, paramiko.PKey]]:
    """Yield the agent's keys. As with ssh, configured ones come first, because a server allows only a few attempts."""
    agent = _agent(tried, timeout_s) if ssh.agent else None
    try:
        held = {key.asbytes(): key for key in agent.get_keys()} if agent else {}
        for path, public_key, reason in locked:
            if public_key in held:
                offered.add(public_key)
                yield f"key {path}, from the agent", held[public_key]
            else:
                tried.append(f"key {path}: {reason}")
        for public_key, key in held.items():
            if public_key not in offered and not ssh.identities_only:
                yield f"agent key {key.comment or key.fingerprint}", key
    finally:
        if agent:
            agent.close()


def _version_stamp(file: Path) -> int:
    """Return a value that changes when a key or its certificate is renewed. Certificates often last only minutes."""
    certificate = file.with_name(file.name + _CERTIFICATE)
    return file.stat().st_mtime_ns + (certificate.stat().st_mtime_ns if certificate.exists() else 0)


def _agent(tried: list[str], timeout_s: float) -> paramiko.Agent | None:
    """Return the running agent. If it is unusable, add the reason to `tried`."""
    import paramiko

    try:
        return call_with_deadline(paramiko.Agent, timeout_s)
    except TimeoutError:
        tried.append("the ssh agent: no answer")
    except (paramiko.SSHException, OSError) as e:
        tried.append(f"the ssh agent: {e}")
    return None


def _public_key(file: Path) -> bytes:
    """Return the public key, in wire format, of a private key that cannot be opened or of a public key file.

    OpenSSH files contain it unencrypted (PROTOCOL.key), and older formats have a `.pub` file. Other files yield
    nothing.
    """
    import paramiko

    try:
        text = file.read_text(errors="replace")
        if "OPENSSH PRIVATE KEY" in text:
            data = base64.b64decode("".join(line for line in text.splitlines() if "-" not in line))
            message = paramiko.Message(data.partition(b"\0")[2])
            for _ in ("cipher", "kdf", "its options"):
                message.get_binary()
            message.get_int()
            return message.get_binary()
        if "PRIVATE KEY" in text:
            text = file.with_name(f"{file.name}.pub").read_text(errors="replace")
        return base64.b64decode(text.split()[1])
    except (OSError, ValueError, LookupError):
        return b""


@lru_cache(maxsize=64)
def _key(file: Path, stamp: int) -> paramiko.PKey:
    """Return a private key. It is read once for all hosts, and again when `stamp` changes."""
    import paramiko

    return paramiko.PKey.from_path(file)
