"""What a component supplies for `bdops COMPONENT settings`, its two checks, and `settings rollout`."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Literal

from bdops.core.gate import Reason
from bdops.core.loss import Loss
from bdops.core.model import Deployment, Instance
from bdops.core.server_settings import Setting

FileFormat = Literal["properties", "yaml", "xml"]

ROLLOUT_RULES = {
    "SETTING_UNKNOWN": "the servers do not list the key, so it is misspelt or belongs to a plugin",
    "SETTING_PER_SERVER": "a rollout would change an ID, an address, a rack or a directory",
    "SETTING_HIDDEN": "a dynamic value, the command line or another key would outrank the new value in the file",
    "SETTING_SECRET": "the new value is a secret, which the plan would store",
    "SETTINGS_UNREADABLE": "a server does not report its settings, so a rollout could not be verified",
    "SETTINGS_FILE_UNUSABLE": "a server's configuration file cannot be found, read, parsed or replaced",
}
"""The rules of `settings rollout`, for `Component.gate_rules`."""

Running = Mapping[str, Setting]
"""One server's settings by key."""

ReadRunning = Callable[[Deployment, Sequence[Instance], float], Mapping[str, Running | str]]
"""Returns, by instance name and within the timeout, each of these instances' settings or the reason for their absence.

It includes the defaults that the server reports, and may raise BdopsError if no server can be queried.
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class FileLocation:
    """How to find a server's configuration file. The first source that names one is used.

    1. `path(instance)`, for a system whose inventory has a key for it.
    2. The command line of a process with one of the `markers(instance)`. A marker is an argument that the file follows,
       such as a main class. One that ends in `=`, such as `-Des.path.conf=`, precedes the directory that holds `name`.
       Another file name may follow the `=`, as in `-Dopensearch.path.conf=/opensearch.yml`.
    3. An entry of the service's `files` that is called `name`.

    With a `path`, the markers only identify the process, to tell whether the file changed after its start.
    """

    name: str
    format: FileFormat
    markers: Callable[[Instance], tuple[str, ...]] = lambda instance: ()
    path: Callable[[Instance], str | None] = lambda instance: None
    written_with: str = ""
    """The key that names a second file. If both changed at the same moment, the server itself has rewritten them."""


@dataclass(frozen=True, slots=True)
class Rollout:
    """New values for the files of these instances. None removes the key."""

    deployment: Deployment
    instances: Sequence[Instance]
    changes: Mapping[str, str | None]
    timeout_s: float


def trimmed(key: str, value: str) -> str:
    """Return a value without the differences that no system cares about: the case of booleans, and spaces in lists."""
    value = ",".join(part.strip() for part in value.split(","))
    return value.lower() if value.lower() in ("true", "false") else value


@dataclass(frozen=True, slots=True, kw_only=True)
class SettingsSupport:
    """A system's part in reading and rolling out settings. All patterns are shell-style."""

    read_running: ReadRunning
    file: FileLocation
    read_with_defaults: ReadRunning | None = None
    """Replaces `read_running` when the user names keys, for a system whose defaults are too many for every check."""
    reports: Callable[[Instance], bool] = lambda instance: True
    """Returns whether an instance has an API for its settings. Only a rollout covers those that have none."""
    uses: Callable[[Instance, str], bool] = lambda instance, key: True
    """Returns whether a key concerns an instance, for a system whose processes share one file."""
    sample: Callable[[Deployment], Sequence[Instance]] = lambda deployment: deployment.instances
    """Returns the instances that checks and saved states cover. The `settings` commands cover all."""
    reports_every_key: bool = False
    """Whether a server reports each key that it has loaded, so that a key which is only in the file is pending."""
    per_server: tuple[str, ...] = ()
    """Patterns of the keys that differ by nature: IDs, addresses, racks and directories.

    They also tell apart the files of several servers on one machine.
    """
    secrets: tuple[str, ...] = ()
    """Patterns of secret keys that `Setting.secret` and the redactor's names do not cover."""
    canonical: Callable[[str, str], str] = trimmed
    """Returns, for a key and a value, a text that is equal for equivalent values."""
    role: Callable[[Instance, Running], str] = lambda instance, running: "+".join(sorted(instance.roles))
    """Returns the name of the group of servers that should have the same settings."""
    outranked_by: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    """For a key, the other keys that take precedence when they are set, as `log.retention.ms` does over the hours."""
    known_keys: Callable[[Rollout], Collection[str]] = lambda rollout: ()
    """Returns the valid keys, or patterns of them, besides those that `read_running` lists. May raise BdopsError."""
    refusals: Callable[[Rollout], Iterable[Reason]] = lambda rollout: ()
    """Returns the reasons against a rollout. An acceptable rule must be in `Component.gate_rules`."""
    losses: Callable[[Rollout], Iterable[Loss]] = lambda rollout: ()
    """Measures what the servers will delete once they run with the new values."""
