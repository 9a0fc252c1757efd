"""Translates how Ansible reaches a host into `address`, `ssh` and `service.sudo`."""

from __future__ import annotations

import getopt
import re
import shlex
from collections.abc import Callable, Mapping
from typing import Any

Note = Callable[[str], None]

_FIELDS = {
    "ansible_user": "user", "ansible_ssh_user": "user", "ansible_port": "port", "ansible_ssh_port": "port",
    "ansible_ssh_private_key_file": "keys", "ansible_private_key_file": "keys",
}  # fmt: skip
_ADDRESS = ("ansible_ssh_host", "ansible_host")
_ARGUMENTS = ("ansible_ssh_args", "ansible_ssh_common_args", "ansible_ssh_extra_args")
_BECOME = ("ansible_sudo", "ansible_become")
_WITHOUT_EFFECT = {"ansible_group_priority": None, "ansible_connection": ("ssh", "smart", "paramiko"),
                   "ansible_become_method": ("sudo",), "ansible_become_user": ("root",)}  # fmt: skip
"""Variables, and their values, that change nothing for bdops. None stands for any value."""

_SSH_FLAGS = "46AaCfGgKkMNnqsTtVvXxYyB:b:c:D:E:e:F:I:i:J:L:l:m:O:o:P:p:Q:R:S:W:w:"
_LONG_NAMES = {"-J": "ProxyJump", "-l": "User", "-p": "Port", "-i": "IdentityFile"}
_OPTIONS = {"user": "user", "port": "port", "identityfile": "keys", "-f": "config"}
_JUMP = re.compile(r"(?:[\w.-]+@)?[\w.-]+(?::\d+)?")
_QUIET = frozenset({"-q", "-w", "-a", "-t", "-c", "controlmaster", "controlpersist", "controlpath"})
"""Options, in lower case, that make no difference to which host is reached, or as whom."""


def connection_of(host: str, variables: Mapping[str, Any], note: Note) -> tuple[dict[str, Any], set[str]]:
    """Return the host's `address`, `ssh` and `service`, and the names of the variables that these replace."""
    given = {key: value for key, value in variables.items() if key.startswith("ansible_")}
    plain = {key: value for key, value in given.items() if "{{" not in str(value) and value is not None}
    address = next((str(plain[key]) for key in reversed(_ADDRESS) if key in plain), None)
    ssh, service = _ssh_section(plain, (host, address), note), _service_section(plain, note)
    used = {key for key, value in plain.items() if _is_translated(key, value)}
    for key in sorted(given.keys() - used):
        why = "is a Jinja template" if "{{" in str(given[key]) else "has no equivalent in bdops"
        note(f"{key} {why}; it is kept as text under vars")
    return {key: value for key, value in (("address", address), ("ssh", ssh), ("service", service)) if value}, used


def _ssh_section(variables: Mapping[str, Any], own_names: tuple[str | None, ...], note: Note) -> dict[str, Any]:
    ssh: dict[str, Any] = {}
    for key in _ARGUMENTS:
        ssh |= _parse_ssh_arguments(key, str(variables.get(key, "")), note)
    ssh |= {field: _typed(field, variables[key]) for key, field in _FIELDS.items() if key in variables}
    if ssh.get("jump", "").rpartition("@")[2].partition(":")[0] in own_names:
        del ssh["jump"]  # This host is the bastion.
    return ssh


def _service_section(variables: Mapping[str, Any], note: Note) -> dict[str, Any] | None:
    becomes = next((is_true(variables[key]) for key in reversed(_BECOME) if key in variables), False)
    if not becomes or variables.get("ansible_become_method", "sudo") != "sudo":
        return None
    note("ansible_become is imported as service.sudo; add service.unit to each component")
    return {"sudo": True}


def is_true(value: Any) -> bool:
    """Read a switch as Ansible does. In an INI file `true` and `yes` are text, with any comment after them."""
    return re.split(r"\s[#;]", str(value))[0].strip().lower() in ("true", "yes", "on", "1", "y", "t")


def _is_translated(key: str, value: Any) -> bool:
    if key in _WITHOUT_EFFECT:
        return value in (_WITHOUT_EFFECT[key] or (value,))
    return key in (*_FIELDS, *_ADDRESS, *_ARGUMENTS, *_BECOME)


def _typed(field: str, value: Any) -> Any:
    text = str(value)
    return [text] if field == "keys" else int(text) if field == "port" and re.fullmatch(r"\d{1,5}", text) else text


def _parsed(arguments: str) -> tuple[list[tuple[str, str]], list[str]]:
    """Return the options of an ssh command line by their long names, and its other words. Raises ValueError."""
    try:
        flags, words = getopt.gnu_getopt(shlex.split(arguments), _SSH_FLAGS)
    except getopt.GetoptError as e:
        raise ValueError(e.msg) from None
    options = []
    for flag, value in flags:
        option = re.fullmatch(r"\s*(\w*)[\s=]*(.*)", value, re.DOTALL)
        options.append((option[1], option[2]) if flag == "-o" and option else (_LONG_NAMES.get(flag, flag), value))
    return options, words


def _parse_ssh_arguments(key: str, arguments: str, note: Note) -> dict[str, Any]:
    try:
        options, _ = _parsed(arguments)
    except ValueError:
        note(f"{key} is not imported: it is not a list of ssh options")
        return {}
    ssh: dict[str, Any] = {}
    for name, value in options:
        lower = name.lower()
        jump = value if lower == "proxyjump" else _bastion(value, note) if lower == "proxycommand" else ""
        if lower in _OPTIONS and name != "-f":
            ssh[_OPTIONS[lower]] = _typed(_OPTIONS[lower], value)
        elif _JUMP.fullmatch(jump) and jump != "none":
            ssh["jump"] = jump
        elif lower.startswith("proxy") and value != "none":
            note(f"{name} in {key} is not imported; set ssh.jump to one bastion, as user@host:port")
        elif lower not in _QUIET:
            note(f"the option {name} in {key} is not imported")
    return ssh


def _bastion(command: str, note: Note) -> str:
    """Return `user@host:port` of `ssh -W %h:%p HOST` or `ssh HOST nc %h %p`, and "" for any other command."""
    try:
        options, words = _parsed(command.removeprefix("exec "))
    except ValueError:
        return ""
    given = {name.lower(): value for name, value in options}
    forwards = "%h" in given.get("-w", "") or words[2:3] in (["nc"], ["ncat"], ["netcat"])
    if len(words) < 2 or words[0].rpartition("/")[2] != "ssh" or not forwards or any("proxy" in n for n in given):
        return ""
    for name, _ in options:
        if name.lower() not in (*_QUIET, "user", "port"):
            note(f"the option {name} of the ProxyCommand is not imported; the bastion gets the host's ssh settings")
    user = f"{given['user']}@" if "user" in given and "@" not in words[1] else ""
    return user + words[1] + (f":{given['port']}" if "port" in given else "")
