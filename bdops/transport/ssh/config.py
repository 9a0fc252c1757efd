"""Reads a host's settings from an ssh_config file, for a declared subset of ssh_config(5).

An unsupported option in a block that applies is an error, because connecting differently from what the file says is
worse than not connecting.
"""

from __future__ import annotations

import getpass
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase
from functools import lru_cache
from pathlib import Path
from typing import Any

from bdops.errors import ConfigError

SUPPORTED = (
    "Host", "HostName", "User", "Port", "IdentityFile", "IdentitiesOnly", "IdentityAgent", "ProxyJump",
    "UserKnownHostsFile", "ConnectTimeout", "GSSAPIAuthentication", "GSSAPIDelegateCredentials",
    "GSSAPIServerIdentity", "GSSAPITrustDns",
)  # fmt: skip

# These options cannot affect a command without a terminal or forwarding on a private connection.
_IGNORED = frozenset({
    "addkeystoagent", "batchmode", "checkhostip", "clearallforwardings", "compression", "connectionattempts",
    "controlmaster", "controlpath", "controlpersist", "dynamicforward", "enableescapecommandline", "escapechar",
    "exitonforwardfailure", "fingerprinthash", "forkafterauthentication", "forwardagent", "forwardx11",
    "forwardx11timeout", "forwardx11trusted", "gatewayports", "hashknownhosts", "ipqos", "localcommand",
    "localforward", "loglevel", "logverbose", "nohostauthenticationforlocalhost", "numberofpasswordprompts",
    "permitlocalcommand", "permitremoteopen", "remoteforward", "requesttty", "sendenv", "serveralivecountmax",
    "serveraliveinterval", "sessiontype", "stdinnull", "streamlocalbindmask", "streamlocalbindunlink",
    "syslogfacility", "tcpkeepalive", "updatehostkeys", "usekeychain", "visualhostkey", "xauthlocation",
})  # fmt: skip
# Without these, ssh looks up the host key in known_hosts, as bdops always does.
_IGNORED |= {"gssapikeyexchange", "gssapikexalgorithms", "gssapirenewalforcesrekey"}
# These options are unsupported, except with values that describe what bdops does anyway.
_COMPATIBLE_VALUES = {
    "stricthostkeychecking": {"yes", "ask"},
    "pubkeyauthentication": {"yes"},
    "proxycommand": {"none"},
    "canonicalizehostname": {"no"},
    "addressfamily": {"any"},
    "globalknownhostsfile": {"none", "/dev/null"},
    "hostbasedauthentication": {"no"},
    "kbdinteractiveauthentication": {"yes", "no"},
    "challengeresponseauthentication": {"yes", "no"},
    "passwordauthentication": {"yes", "no"},
    "verifyhostkeydns": {"no"},
    "tunnel": {"no"},
}
_SWITCHES = {
    "identitiesonly": "identities_only",
    "gssapiauthentication": "gssapi",
    "gssapidelegatecredentials": "gssapi_delegate",
    "gssapitrustdns": "gssapi_trust_dns",
}
_PATH_OPTIONS = ("identityfile", "certificatefile", "userknownhostsfile")
_CERTIFICATE = "-cert.pub"


@dataclass(frozen=True, slots=True)
class _Line:
    number: int
    key: str
    words: tuple[str, ...]

    @property
    def name(self) -> str:
        """The option's name with its usual capitals."""
        return next((each for each in SUPPORTED if each.lower() == self.key), self.key)


@dataclass(frozen=True, slots=True)
class _Block:
    """The lines under one `Host` or `Match` line. `head` is None for the lines before the first block."""

    head: _Line | None
    lines: tuple[_Line, ...]


def settings_of(path: Path, word: str) -> Mapping[str, Any]:
    """Return the settings that the file has for `ssh WORD`: `address`, and fields of `bdops.core.model.Ssh`.

    Raises ConfigError (SSH_CONFIG) with the file and line if the file is unreadable, invalid or unsupported.
    """
    settings: dict[str, Any] = {}
    paths: list[_Line] = []
    for line in _applicable_lines(path, word):
        if line.key in _IGNORED:
            continue
        # As in ssh, the first value of an option counts.
        settings = dict(_parse_option(path, line, word)) | settings
        if line.key in _PATH_OPTIONS:
            paths.append(line)
    if not settings.get("identities_only"):
        settings.pop("identities_only", None)
    tokens = {
        "h": settings.get("address", word),
        "n": word,
        "r": settings.get("user", "") or getpass.getuser(),
        "p": str(settings.get("port", 22)),
    }
    return settings | _path_settings(path, paths, tokens)


def _parse_option(path: Path, line: _Line, word: str) -> Iterator[tuple[str, Any]]:
    """Validate one line, and yield its setting. Paths are left to `_path_settings`, because they can have tokens."""
    if line.key in _COMPATIBLE_VALUES:
        if line.words[0].lower() not in _COMPATIBLE_VALUES[line.key]:
            raise _unsupported(path, line)
        if line.key == "globalknownhostsfile":
            yield "known_hosts", str(Path("~/.ssh/known_hosts").expanduser())
        return
    value = _value(path, line)
    _require_supported(path, line, value)
    match line.key:
        case "hostname":
            yield "address", _expand_tokens(path, line, value, {"h": word}).lower()
        case "user":
            yield "user", value
        case "port":
            yield "port", _number(path, line, value, 65535)
        case "identityagent":
            yield "agent", value != "none"
        case "proxyjump":
            yield "jump", None if value == "none" else value.removeprefix("ssh://")
        case "gssapiserveridentity":
            yield "server_name", value
        case "connecttimeout" if value != "none":
            yield "connect_timeout_s", float(_number(path, line, value, 600))
        case key if key in _SWITCHES:
            yield _SWITCHES[key], _flag(path, line, value)


def _require_supported(path: Path, line: _Line, value: str) -> None:
    if line.name not in SUPPORTED and not (line.key == "certificatefile" and value.endswith(_CERTIFICATE)):
        raise _unsupported(path, line)
    if line.key == "identityagent" and value not in ("none", "SSH_AUTH_SOCK", "$SSH_AUTH_SOCK"):
        raise _unsupported(path, line, "Only none and SSH_AUTH_SOCK are supported, so export SSH_AUTH_SOCK instead.")
    if line.key == "proxyjump" and "," in value:
        raise _unsupported(path, line, "Name only the nearest jump host, and give it a ProxyJump of its own.")
    if line.key == "userknownhostsfile" and len(line.words) > 1:
        raise _unsupported(path, line, "Only one file is supported.")


def _path_settings(path: Path, lines: Sequence[_Line], tokens: Mapping[str, str]) -> dict[str, Any]:
    settings: dict[str, Any] = {}
    if keys := [line for line in lines if line.key != "userknownhostsfile"]:
        # A certificate is read from beside its key.
        files = (
            (line, line.words[0].removesuffix(_CERTIFICATE if line.key == "certificatefile" else "")) for line in keys
        )
        settings["keys"] = tuple(
            dict.fromkeys(_expand_tokens(path, line, file, tokens) for line, file in files if file != "none")
        )
    if known_hosts := next((line for line in lines if line.key == "userknownhostsfile"), None):
        settings["known_hosts"] = _expand_tokens(path, known_hosts, known_hosts.words[0], tokens)
    return settings


def _applicable_lines(path: Path, word: str) -> Iterator[_Line]:
    """Yield the lines of the blocks that apply to a host, in the order of the file."""
    for block in _read(path, _version_stamp(path)):
        if block.head is None or (block.head.key == "host" and _matches(block.head.words, word)):
            yield from block.lines
        elif block.head.key == "match":
            if tuple(w.lower() for w in block.head.words) != ("all",):
                raise _unsupported(path, block.head, "Only `Match all` is supported. Write it as a `Host` block.")
            yield from block.lines


def _matches(patterns: Sequence[str], word: str) -> bool:
    """Match as in the section PATTERNS of ssh_config(5). A matching negated pattern excludes the block."""
    is_match = False
    for pattern in patterns:
        literal = pattern.removeprefix("!").replace("[", "[[]")
        if fnmatchcase(word, literal):
            if pattern.startswith("!"):
                return False
            is_match = True
    return is_match


def _version_stamp(path: Path) -> tuple[int, int]:
    try:
        stat = path.stat()
    except OSError as e:
        raise ConfigError(f"cannot read the ssh_config: {e.strerror}", where=str(path), code="SSH_CONFIG") from None
    return (stat.st_mtime_ns, stat.st_size)


@lru_cache(maxsize=16)
def _read(path: Path, stamp: tuple[int, int]) -> tuple[_Block, ...]:
    """Return the blocks of a file. It is read again only when `stamp` changes."""
    try:
        text = path.read_text()
    except OSError as e:
        raise ConfigError(f"cannot read the ssh_config: {e.strerror}", where=str(path), code="SSH_CONFIG") from None
    except UnicodeDecodeError:
        raise ConfigError("the ssh_config is not UTF-8 text", where=str(path), code="SSH_CONFIG") from None
    blocks: list[tuple[_Line | None, list[_Line]]] = [(None, [])]
    for number, raw in enumerate(text.splitlines(), start=1):
        line = _parse_line(path, number, raw)
        if line is None:
            continue
        if line.key in ("host", "match"):
            blocks.append((line, []))
        else:
            blocks[-1][1].append(line)
    return tuple(_Block(head, tuple(lines)) for head, lines in blocks)


_OPTION = re.compile(r"\s*([A-Za-z0-9]+)(?:\s*=\s*|\s+)(.*)")
_WORD = re.compile(r'"([^"]*)"|([^\s"]+)')


def _parse_line(path: Path, number: int, raw: str) -> _Line | None:
    """Parse `Option value ...` or `Option=value`, with optional quotes. Return None for a blank line or a comment."""
    text = raw.strip()
    if not text or text.startswith("#"):
        return None
    match = _OPTION.fullmatch(text)
    words: list[str] = []
    rest = match[2] if match else ""
    while rest := rest.strip():
        word = _WORD.match(rest)
        if word is None:
            raise ConfigError(f"unterminated quote: {text}", where=f"{path}:{number}", code="SSH_CONFIG")
        if word[2] and word[2].startswith("#"):
            break
        words.append(word[1] if word[2] is None else word[2])
        rest = rest[word.end() :]
    if match is None or not words:
        raise ConfigError(f"expected an option and its value: {text}", where=f"{path}:{number}", code="SSH_CONFIG")
    return _Line(number, match[1].lower(), tuple(words))


def _value(path: Path, line: _Line) -> str:
    if line.key != "userknownhostsfile" and len(line.words) > 1 and line.name in SUPPORTED:
        raise ConfigError(f"{line.name} takes one value", where=f"{path}:{line.number}", code="SSH_CONFIG")
    return line.words[0]


def _number(path: Path, line: _Line, value: str, maximum: int) -> int:
    if not value.isascii() or not value.isdigit() or not 1 <= int(value) <= maximum:
        raise ConfigError(
            f"{line.name} {value}: expected a number from 1 to {maximum}",
            where=f"{path}:{line.number}",
            code="SSH_CONFIG",
        )
    return int(value)


def _flag(path: Path, line: _Line, value: str) -> bool:
    if value.lower() not in ("yes", "no"):
        raise ConfigError(f"{line.name} {value}: expected yes or no", where=f"{path}:{line.number}", code="SSH_CONFIG")
    return value.lower() == "yes"


_TOKEN = re.compile(r"%(.?)|\$\{")


def _expand_tokens(path: Path, line: _Line, value: str, words: Mapping[str, str]) -> str:
    """Expand `~` and the supported tokens of ssh_config(5)."""
    known = {"%": "%", "d": str(Path.home()), "u": getpass.getuser(), **words}

    def token(match: re.Match[str]) -> str:
        if match[1] is None or match[1] not in known:
            where = f"{path}:{line.number}"
            hint = f"known: {' '.join(f'%{each}' for each in sorted(known))}"
            raise ConfigError(f"{line.name}: {match[0]} cannot be expanded", where=where, hint=hint, code="SSH_CONFIG")
        return known[match[1]]

    filled = _TOKEN.sub(token, value)
    return str(Path(filled).expanduser()) if filled.startswith("~") else filled


def _unsupported(path: Path, line: _Line, hint: str | None = None) -> ConfigError:
    if line.name.lower() == "proxycommand" and line.words[0] == "ssh" and "-W" in line.words:
        hint = "Use `ProxyJump USER@HOST:PORT` (OpenSSH 7.3 or later), or `jump` in the inventory."
    return ConfigError(
        f"the ssh_config says {line.name} {' '.join(line.words)}, which bdops does not support",
        where=f"{path}:{line.number}",
        hint=hint or f"supported: {', '.join(SUPPORTED)}",
        code="SSH_CONFIG",
    )
