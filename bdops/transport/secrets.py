"""Resolves secret references at the moment of use. Values never appear in errors or logs."""

from __future__ import annotations

import os
import stat
import subprocess
from pathlib import Path

from bdops.core.extras import install_hint
from bdops.core.model import PropertyRef, SecretRef
from bdops.core.redaction import remember_secret
from bdops.core.shell import quote
from bdops.errors import ConfigError

COMMAND_TIMEOUT_S = 30.0
"""A password manager may have to ask a person or a server."""

MAX_SECRET_BYTES = 64 * 1024


def reveal(ref: SecretRef, *, command_timeout_s: float = COMMAND_TIMEOUT_S, public: bool = False) -> str:
    """Return the secret that `ref` refers to, without one trailing newline.

    Raises ConfigError (SECRET_UNAVAILABLE) if it is missing or empty, or if its file is open to other users and the
    secret is not `public`. A command's stderr is passed through and never included in the error.
    """
    if isinstance(ref, PropertyRef):
        value = _from_properties(ref, public)
    elif ref.file is not None:
        value = _decode(*_from_file(ref.file, public))
    elif ref.env is not None:
        value = _from_environment(ref.env)
    elif ref.keyring is not None:
        value = _from_keyring(ref.keyring)
    elif ref.command:
        value = _from_command(ref.command, command_timeout_s)
    else:
        raise _error("a secret's reference names no source", "in the inventory", "give file, env, keyring or command")
    if not value:
        raise _error("the secret is empty", str(ref))
    if not public:
        remember_secret(value)
    return value


def _from_properties(ref: PropertyRef, public: bool) -> str:
    from bdops.transport.java_properties import login_modules, parse_properties

    raw, where = _from_file(ref.file or "", public)
    value = parse_properties(raw, where).get(ref.key, "")
    if ref.option is None:
        return value.strip()  # as Kafka does
    return next((options.get(ref.option, "") for _, options in login_modules(value, where)), "")


def _from_file(name: str, public: bool) -> tuple[bytes, str]:
    """Return a file's content and path."""
    path = Path(name).expanduser()
    try:
        # Non-blocking, so a FIFO in place of the file cannot hang the command.
        descriptor = os.open(path, os.O_RDONLY | os.O_NONBLOCK | os.O_CLOEXEC)
    except OSError as e:
        raise _error(f"cannot read the secret's file: {e.strerror}", str(path)) from None
    try:
        status = os.fstat(descriptor)
        if not stat.S_ISREG(status.st_mode):
            raise _error("the secret's file is not a regular file", str(path))
        if status.st_mode & (stat.S_IRWXO | stat.S_IWGRP) and not public:
            mode = stat.S_IMODE(status.st_mode)
            raise _error(
                f"the secret's file is open to others (mode {mode:04o})", str(path), f"chmod 600 {quote(str(path))}"
            )
        with os.fdopen(descriptor, "rb", closefd=False) as file:
            raw = file.read(MAX_SECRET_BYTES + 1)
    finally:
        os.close(descriptor)
    if len(raw) > MAX_SECRET_BYTES:
        raise _error(f"the secret's file is larger than {MAX_SECRET_BYTES // 1024} KiB", str(path))
    return raw, str(path)


def _from_environment(name: str) -> str:
    if name not in os.environ:
        raise _error("the secret's environment variable is not set", f"env {name}", f"export {name}=...")
    return os.environ[name]


def _from_keyring(name: str) -> str:
    service, slash, user = name.rpartition("/")
    if not slash or not service or not user:
        raise _error("a keyring reference is SERVICE/USER", f"keyring {name}")
    try:
        import keyring
        import keyring.errors
    except ImportError:
        raise _error(
            "the secret is in a keyring, and the keyring library is not installed",
            f"keyring {name}",
            install_hint("keyring"),
        ) from None
    try:
        value = keyring.get_password(service, user)
    except keyring.errors.KeyringError as e:
        raise _error(f"the keyring cannot be used: {type(e).__name__}", f"keyring {name}") from None
    if value is None:
        raise _error(
            "the secret is not in the keyring", f"keyring {name}", f"keyring set {quote(service)} {quote(user)}"
        )
    return str(value)


def _from_command(argv: tuple[str, ...], timeout_s: float) -> str:
    where = f"command {argv[0]}"
    try:
        done = subprocess.run(argv, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, timeout=timeout_s, check=False)
    except FileNotFoundError:
        raise _error("the command that prints the secret does not exist", where) from None
    except OSError as e:
        raise _error(f"the command that prints the secret cannot be run: {e.strerror}", where) from None
    except subprocess.TimeoutExpired:
        raise _error(f"the command that prints the secret did not end within {timeout_s:g} s", where) from None
    if done.returncode != 0:
        end = f"exit code {done.returncode}" if done.returncode > 0 else f"signal {-done.returncode}"
        raise _error(f"the command that prints the secret failed with {end}", where, "run it by hand")
    return _decode(done.stdout, where)


def _decode(raw: bytes, where: str) -> str:
    try:
        text = raw.decode()
    except UnicodeDecodeError:
        raise _error("the secret is not UTF-8 text", where) from None
    return text.removesuffix("\n").removesuffix("\r")


def _error(message: str, where: str, hint: str | None = None) -> ConfigError:
    return ConfigError(message, where=where, hint=hint, code="SECRET_UNAVAILABLE")
