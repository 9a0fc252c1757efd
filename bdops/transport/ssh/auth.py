"""Being let in: by Kerberos, the keys of the inventory or the usual ones, the agent's, then the password."""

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

# Of the common public keys, those that are tried when the inventory names none.
_DEFAULT_KEYS = ("~/.ssh/id_ed25519", "~/.ssh/id_ecdsa", "~/.ssh/id_rsa")

_CERTIFICATE = "-cert.pub"


def authenticate(transport: paramiko.Transport, host: Host, timeout_s: float) -> None:
    """Try Kerberos, the inventory's keys (or the usual ones), the agent's, then the password, until one is accepted.

    Kerberos is tried where the inventory says so, and a KDC that is silent leaves half of the time to the others.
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
            f"user {user} is not let in; "
            + ("; ".join(tried) if tried else "there is no key, agent or password to try"),
            where=describe_host(host),
            hint=f"try: {attempt}; set ssh.user and ssh.keys in the inventory"
            + ("" if host.ssh.gssapi or not _takes_kerberos(transport, user) else ", or ssh.gssapi: it takes Kerberos"),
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
        tried.append(f"Kerberos: the server takes only {', '.join(e.allowed_types)}")
    except (paramiko.SSHException, OSError, EOFError) as e:
        tried.append(f"Kerberos: the server closed the connection ({e})")
    else:
        if wanted:
            tried.append(f"Kerberos: accepted; {_also(wanted)}")


def _takes_kerberos(transport: paramiko.Transport, user: str) -> bool:
    """Whether a server that did not let us in has that way too. A login by nothing is refused with all that it has."""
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
    """Until the deadline (monotonic), of the phase's `timeout_s`."""
    import paramiko

    for offered, (name, key) in enumerate(_keys(host.ssh, tried, timeout_s / 2), start=1):
        if time.monotonic() > deadline:
            raise PhaseTimeout(host, "authentication", timeout_s)
        try:
            wanted = transport.auth_publickey(user, key)
        except paramiko.BadAuthenticationType as e:
            tried.append(f"{name}: the server takes only {', '.join(e.allowed_types)}")
            break
        except (paramiko.SSHException, OSError, EOFError) as e:
            if not transport.is_active():
                tried.append(
                    f"{name}: the server closed the connection ({e})"
                    if offered == 1
                    else f"{name}: the server closed the connection after {offered} keys, and may take no more "
                    "(MaxAuthTries): name the right one in ssh.keys"
                )
                break
            if "timeout" in str(e).lower():
                raise PhaseTimeout(host, "authentication", timeout_s) from None
            tried.append(f"{name}: not accepted")
        else:
            if transport.is_authenticated():
                return
            tried.append(f"{name}: accepted; {_also(wanted)}")
            if "publickey" not in wanted:
                return


def _also(wanted: Sequence[str]) -> str:
    """What a server wants after a login that it has accepted."""
    code = "keyboard-interactive" in wanted
    return f"the server also wants {' or '.join(wanted)}" + (
        ", and nobody is here to type a code: `AuthenticationMethods publickey` below `Match User` in its sshd_config "
        "lets this user in by the key alone"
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
    """Why a password does not let us in, by paramiko's error. Pure."""
    import paramiko

    if "Illegal info request" in str(error):  # so it takes SSH_MSG_USERAUTH_PASSWD_CHANGEREQ (RFC 4252, 8)
        return "it has expired: log in by hand once, and change it"
    return "not accepted" if isinstance(error, paramiko.AuthenticationException) else str(error)


def _keys(ssh: Ssh, tried: list[str], timeout_s: float) -> Iterable[tuple[str, paramiko.PKey]]:
    """Keys with a name for people. A named key that nobody can use is told in `tried` and passed over.

    As with ssh, the agent signs for the named ones first: a server takes few keys before it hangs up.
    """
    import paramiko

    named = ssh.keys or tuple(k for k in _DEFAULT_KEYS if Path(k).expanduser().exists())
    offered: set[bytes] = set()
    locked: list[tuple[str, bytes, str]] = []
    for path in named:
        try:
            # Who names a certificate means the key that it is for: it is read from beside that.
            file = Path(path.removesuffix(_CERTIFICATE)).expanduser()
            status = file.stat()
            key = _key(file, _stamp(file))  # First: who names a public key is not to be told `chmod`.
            if status.st_uid == os.getuid() and status.st_mode & 0o077:
                mode = stat.S_IMODE(status.st_mode)
                tried.append(
                    f"key {path}: its mode {mode:04o} lets others use it, and ssh refuses it: "
                    + command("chmod 600", path)
                )
                continue
            offered.add(key.asbytes())
            signed = f"{file}{_CERTIFICATE}"
            until = (
                f" with its certificate (`ssh-keygen -Lf {quote(str(signed))}` shows its end)"
                if Path(signed).exists()
                else ""
            )
            yield f"key {path}{until}", key
        except (paramiko.PasswordRequiredException, TypeError):
            locked.append((path, _public_half(file), "has a passphrase, which only an agent can give"))
        except OSError as e:
            tried.append(f"key {path}: {e.strerror}")
        except (paramiko.SSHException, ValueError, paramiko.pkey.UnknownKeyType):
            why = "not a private key that can be used (ed25519, ecdsa, rsa)"
            locked.append((path, _public_half(file), why))
    agent = _agent(tried, timeout_s) if ssh.agent else None
    try:
        held = {key.asbytes(): key for key in agent.get_keys()} if agent else {}
        for path, half, why in locked:
            if half in held:
                offered.add(half)
                yield f"key {path}, by the agent", held[half]
            else:
                tried.append(f"key {path}: {why}")
        for half, key in held.items():
            if half not in offered and not ssh.identities_only:
                yield f"agent key {key.comment or key.fingerprint}", key
    finally:
        if agent:
            agent.close()


def _stamp(file: Path) -> int:
    """Another one when a key or its certificate was renewed: those of an authority often last for minutes."""
    certificate = file.with_name(file.name + _CERTIFICATE)
    return file.stat().st_mtime_ns + (certificate.stat().st_mtime_ns if certificate.exists() else 0)


def _agent(tried: list[str], timeout_s: float) -> paramiko.Agent | None:
    """The running agent, with its keys; None, and why in `tried`, for one that gives none."""
    import paramiko

    try:
        return call_with_deadline(paramiko.Agent, timeout_s)
    except TimeoutError:
        tried.append("the ssh agent: no answer")
    except (paramiko.SSHException, OSError) as e:
        tried.append(f"the ssh agent: {e}")
    return None


def _public_half(file: Path) -> bytes:
    """The public key, as the wire has it, of a private one that we cannot open, or of a file that has it alone.

    OpenSSH's files have it in clear (its PROTOCOL.key), older ones in a file beside them. Nothing for any other file.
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
    """A private key, read once for all hosts, and again when its file has another `stamp`. Raises as paramiko does."""
    import paramiko

    return paramiko.PKey.from_path(file)
