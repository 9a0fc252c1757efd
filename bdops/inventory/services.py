"""Builds an instance's service from its levels, and rejects keys that do not fit its manager."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from bdops.core.model import Host, Instance, Service
from bdops.core.redaction import redact
from bdops.inventory.origins import Layer
from bdops.inventory.problems import Problems

HERE = "`manager: commands` and `run_on: here`"
DOCKER, KUBERNETES = "`manager: docker`", "`manager: kubernetes`"
_COMMANDS = ("restart", "stop", "start", "identity", "logs")
_KEYS: Mapping[str, tuple[str, ...]] = {
    HERE: _COMMANDS,
    DOCKER: ("container", "context"),
    KUBERNETES: ("pod", "namespace", "context", "container"),
}
"""The keys of each kind of service that is controlled from this machine."""
_ONLY_HERE = frozenset(key for keys in _KEYS.values() for key in keys) - {"start", "stop"}
_REQUIRED: Mapping[str, Mapping[str, str]] = {
    HERE: {"identity": "Add a command that prints something new after each start, such as the start time."},
    DOCKER: {"container": 'Add the container\'s name, as in container: "{host}".'},
    KUBERNETES: {
        "pod": 'Add the pod\'s name, as in pod: "{host}".',
        "namespace": "Add the pod's namespace.",
        "context": "Add a name from `kubectl config get-contexts`. The current context may be another cluster.",
    },
}
# None of these can be taken for an option, or leave its part of an API path.
_NAMES = {
    "container": re.compile(r"[A-Za-z0-9][A-Za-z0-9_.-]*"),
    "pod": re.compile(r"[a-z0-9][a-z0-9.-]*"),
    "namespace": re.compile(r"[a-z0-9][a-z0-9-]*"),
    "context": re.compile(r"[^\s\x00-\x1f-][^\x00-\x1f]*"),
}

Problem = tuple[str, str, str]
"""A key, a message and a hint."""


def resolve_service(layers: Sequence[Layer], host: Host, problems: Problems) -> Service | None:
    """Merge the levels, widest first, and add errors to `problems`. Return None if no level has a service.

    A level that changes the kind of service drops the inherited keys of the other kind. In particular, a `stop` that
    was written for a host never runs on this machine.
    """
    values: dict[str, Any] = {}
    paths: dict[str, Any] = {}
    for layer in (layer for layer in layers if layer.values):
        kind = _kind({**values, **layer.values})
        if kind != _kind(values):
            values = {key: value for key, value in values.items() if _is_inherited(key, kind, host)}
        elif "manager" in layer.values and kind is None:
            values = {key: value for key, value in values.items() if key not in _ONLY_HERE}
        values |= layer.values
        paths |= dict.fromkeys(layer.values, layer.path)
    if not values:
        return None
    for key, message, hint in _problems(values, host):
        problems.add((*paths[key], key), message, hint=hint)
    return Service(**values)


def _kind(values: Mapping[str, Any]) -> str | None:
    """Return a key of `_KEYS`, or None for a service that is controlled over SSH."""
    if values.get("manager") == "commands" and values.get("run_on") == "here":
        return HERE
    return {"docker": DOCKER, "kubernetes": KUBERNETES}.get(values.get("manager", ""))


def _is_inherited(key: str, kind: str | None, host: Host) -> bool:
    if key == "sudo":
        return not host.ssh.none
    if key == "run_on":
        return kind == HERE
    if kind is None:
        return key not in _ONLY_HERE and key not in _COMMANDS
    return key == "manager" or (key in _KEYS[kind] and key not in ("start", "stop"))


def _problems(values: Mapping[str, Any], host: Host) -> Iterator[Problem]:
    kind = _kind(values)
    if values.get("run_on") == "here" and kind is None:
        yield "run_on", "only plain commands can run on this machine", "Add `manager: commands`, or remove `run_on`."
    elif values.get("run_on") == "host" and kind is not None:
        yield "run_on", f"{kind} runs its commands on this machine", "Remove `run_on`."
    elif kind is None:
        for key in sorted(_ONLY_HERE.intersection(values)):
            kinds = " or ".join(name for name, keys in _KEYS.items() if key in keys)
            yield key, f"this key needs {kinds}", "Set that, or remove the key."
    else:
        yield from _local_problems(values, kind, host)


def _local_problems(values: Mapping[str, Any], kind: str, host: Host) -> Iterator[Problem]:
    for key, value in values.items():
        if key == "sudo" and value and host.ssh.none:
            yield key, "sudo applies only to commands over SSH", "Remove it. bdops runs local commands as its own user."
        elif key not in (*_KEYS[kind], "manager", "run_on", "sudo"):
            yield key, f"this key does not apply to {kind}", f"Its keys are {', '.join(_KEYS[kind])}."
        elif key in _NAMES and not _NAMES[key].fullmatch(value):
            yield key, f"{value!r} is not a valid {key} name", "Use the name alone, without a prefix or an option."
        elif key in _COMMANDS and value:
            yield from _command_problems(key, value)
    for key, hint in _REQUIRED[kind].items():
        if key not in values or values[key] == ():
            yield "manager", f"a service with {kind} needs `{key}`", hint
    if kind == HERE and bool(values.get("stop")) != bool(values.get("start")):
        yield "run_on", "`stop` and `start` belong together", "Add the other one, or use only `restart`."
    elif kind == HERE and not (values.get("restart") or values.get("stop")):
        yield "run_on", "there is no command that restarts the server", "Add `restart`, or `stop` and `start`."


def _command_problems(key: str, argv: Sequence[str]) -> Iterator[Problem]:
    program, line = argv[0], " ".join(argv)
    if not program or program.startswith("-") or "\x00" in line or (" " in program and program[0] != "/"):
        yield (
            key,
            "expected a program and its arguments",
            "Write one item for each word, as in [podman, restart, kafka].",
        )
    elif "/" in program and program[0] != "/":
        yield key, f"{program} depends on the working directory", "Use an absolute path, or a program on the PATH."
    elif redact(line) != line:
        yield key, "the command contains a secret, and plans store it", "Let the program read the secret from a file."


def shared_services(instances: Iterable[Instance]) -> Iterator[tuple[Instance, Instance]]:
    """Yield the pairs of instances that one local command would stop together, or could not tell apart.

    With a shared `identity`, the restart of one server would count as the restart of all.
    """
    seen: dict[tuple[object, ...], Instance] = {}
    for instance in instances:
        if (service := instance.service) and service.runs_here:
            names = filter(None, (service.pod or service.container, service.restart, service.stop, service.identity))
            firsts = [
                seen.setdefault((service.manager, service.context, service.namespace, n), instance) for n in names
            ]
            if first := next((first for first in firsts if first is not instance), None):
                yield first, instance
