"""Reads known_hosts once, and decodes only the lines that can concern a host.

The format is in sshd(8), "SSH_KNOWN_HOSTS FILE FORMAT". paramiko's loader is quadratic, and takes 7 s for 4,000 lines.
"""

from __future__ import annotations

import base64
import binascii
import hashlib
import hmac
import shlex
import threading
from dataclasses import dataclass
from fnmatch import fnmatchcase
from functools import lru_cache
from pathlib import Path

from bdops.core.shell import command
from bdops.errors import ConfigError


@dataclass(frozen=True, slots=True)
class KnownKey:
    """A host key in wire format, which may be marked as revoked."""

    type: str
    blob: bytes
    revoked: bool = False


def entry_name(address: str, port: int) -> str:
    """Return a server's name in known_hosts: the address, or `[address]:port` for another port than 22."""
    return address if port == 22 else f"[{address}]:{port}"


def known_keys(path: Path, address: str, port: int) -> tuple[KnownKey, ...]:
    """Return the keys of a server. A missing file has none, and an unreadable one raises ConfigError.

    Invalid lines are skipped. `@cert-authority` lines are not supported, and are skipped too.
    """
    keys = (_parse_key(line) for line in _lines_for_host(path, address, port))
    return tuple(k for k in keys if k)


def has_authority(path: Path, address: str, port: int) -> bool:
    """Return whether the file has a CA for this server, with which ssh can connect where bdops cannot."""
    return any(line.startswith(b"@cert-authority") for line in _lines_for_host(path, address, port))


def _lines_for_host(path: Path, address: str, port: int) -> list[bytes]:
    name = entry_name(address, port).lower()
    raw = name.encode()
    # One thread reads the file for all that connect at the same time.
    with _READING:
        file = _read(path, _version_stamp(path))
        _unhash(file, raw)
    lines = [*file.by_name.get(raw, ()), *(each for each in file.others if _applies_to(each[1], name))]
    return [line for _, line in sorted(lines)]


def fingerprint(blob: bytes) -> str:
    """Return `SHA256:...`, as OpenSSH prints it."""
    return "SHA256:" + base64.b64encode(hashlib.sha256(blob).digest()).decode().rstrip("=")


def accepting_command(path: Path, address: str, port: int) -> str:
    """Return the command that adds the server's current keys."""
    option = "" if port == 22 else f"-p {port} "
    return f"ssh-keyscan {option}{shlex.quote(address)} >> {shlex.quote(str(path))}"


def forgetting_command(path: Path, address: str, port: int) -> str:
    """Return the command that removes the server's known keys."""
    return command("ssh-keygen -R", entry_name(address, port), "-f", path)


def _version_stamp(path: Path) -> tuple[int, int] | None:
    try:
        stat = path.stat()
    except FileNotFoundError:
        return None
    except OSError as e:
        raise ConfigError(f"cannot read known_hosts: {e.strerror}", where=str(path)) from None
    return (stat.st_mtime_ns, stat.st_size)


Line = tuple[int, bytes]
"""A line with its number."""


@dataclass(frozen=True, slots=True)
class _File:
    """The lines of a file, indexed by plain name or by hash. `others` have patterns or markers."""

    by_name: dict[bytes, list[Line]]
    hashed: list[tuple[bytes, bytes, Line]]
    others: list[Line]


_READING = threading.Lock()


@lru_cache(maxsize=16)
def _read(path: Path, stamp: tuple[int, int] | None) -> _File:
    """Return the indexed file. It is read again only when `stamp` changes."""
    if stamp is None:
        return _File({}, [], [])
    try:
        content = path.read_bytes()
    except OSError as e:
        raise ConfigError(f"cannot read known_hosts: {e.strerror}", where=str(path)) from None
    by_name: dict[bytes, list[Line]] = {}
    hashed: list[tuple[bytes, bytes, Line]] = []
    others: list[Line] = []
    for number, line in enumerate(content.splitlines()):
        names = line.split(None, 1)[0] if line.strip() else b"#"
        if names.startswith(b"#"):
            continue
        if names.startswith(b"|1|"):
            if parts := _salt_and_digest(names):
                hashed.append((*parts, (number, line)))
        elif names.startswith(b"@") or any(c in names for c in b"*?!"):
            others.append((number, line))
        else:
            for name in names.lower().split(b","):
                by_name.setdefault(name, []).append((number, line))
    return _File(by_name, hashed, others)


def _unhash(file: _File, name: bytes) -> None:
    """Move a host's hashed lines into the index by name, so that they are not compared again."""
    matching = [entry for entry in file.hashed if hmac.digest(entry[0], name, "sha1") == entry[1]]
    for entry in matching:
        file.hashed.remove(entry)
        file.by_name.setdefault(name, []).append(entry[2])


def _salt_and_digest(names: bytes) -> tuple[bytes, bytes] | None:
    """Parse `|1|salt|digest`, where the digest is the HMAC-SHA1 of the name."""
    try:
        _, _, salt, digest = names.split(b"|")
        return base64.b64decode(salt), base64.b64decode(digest)
    except ValueError:
        return None


def _applies_to(line: bytes, name: str) -> bool:
    """Return whether a line with patterns or a marker applies to a host."""
    fields = line.decode("utf-8", "replace").split()
    names = fields[1] if fields[0].startswith("@") and len(fields) > 1 else fields[0]
    if names.startswith("|1|"):
        parts = _salt_and_digest(names.encode())
        return parts is not None and hmac.digest(parts[0], name.encode(), "sha1") == parts[1]
    return _names_match(names.lower(), name)


def _parse_key(line: bytes) -> KnownKey | None:
    """Return the key of a line, or None for an invalid line or a CA."""
    fields = line.decode("utf-8", "replace").split()
    marker = fields.pop(0) if fields[0].startswith("@") else None
    if len(fields) < 3 or marker not in (None, "@revoked"):
        return None
    _, kind, encoded = fields[:3]
    try:
        return KnownKey(kind, base64.b64decode(encoded, validate=True), revoked=marker == "@revoked")
    except binascii.Error:
        return None


def _names_match(names: str, name: str) -> bool:
    """Match patterns with `*` and `?`. A matching negated pattern excludes the line."""
    is_match = False
    for pattern in names.split(","):
        negated = pattern.startswith("!")
        # fnmatch would take the brackets of [address]:port for a set of characters.
        literal = pattern.removeprefix("!").replace("[", "[[]")
        if fnmatchcase(name, literal):
            if negated:
                return False
            is_match = True
    return is_match
