"""Lists, registers and cleans up repositories. A registration that does not work is rolled back.

Secrets belong in the nodes' keystores (`s3.client.default.secret_key`), never in a repository's settings, which
everybody can read.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from bdops.components.es.client.http import Node
from bdops.components.es.client.snapshot_errors import snapshot_error_hint
from bdops.core.plan import Target
from bdops.core.redaction import redact_setting
from bdops.core.report import Column, Report, Table
from bdops.core.step_arguments import as_json, step_arguments
from bdops.core.units import format_size, plural
from bdops.errors import BdopsError, OperationFailed, UsageError
from bdops.plugin.driver import DONE, Action, ActionContext, Progress, pending

REGISTER, CLEAN_UP_REPOSITORY = "repository-register", "repository-clean-up"
ACTIONS = (REGISTER, CLEAN_UP_REPOSITORY)
CALL_S = 60.0
CLEAN_UP_S = 1800.0
_SECRET = re.compile(r"secret|password|access_key|session_token|credential|sas_token|^key$", re.IGNORECASE)

CORRUPTED = -3
"""The generation of a repository that Elasticsearch has disabled: RepositoryData.CORRUPTED_REPO_GEN."""

WHY_DISABLED = "another cluster writes to it, or somebody changed its files; stop that first"

Definition = Mapping[str, Any]
"""For example `{"type": "fs", "settings": {"location": "/backups"}}`. The settings are strings."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Registration:
    """The arguments of a step that registers the repository `destination`. `before` is None if it is new."""

    destination: str
    wanted: Definition
    before: Definition | None


@dataclass(frozen=True, slots=True, kw_only=True)
class CleanUp:
    """The arguments of a step that cleans up the repository `destination`."""

    destination: str


def registered(node: Node) -> dict[str, Definition]:
    """Return every repository by name."""
    response = node.get("_snapshot", timeout_s=CALL_S)
    return {name: definition(body["type"], body.get("settings", {})) for name, body in sorted(response.items())}


def disabled(node: Node) -> frozenset[str]:
    """Return the repositories that Elasticsearch has disabled, because their content is not what it last wrote.

    Registering one again with the same settings makes Elasticsearch reread it.
    """
    wanted = {"filter_path": "metadata.repositories.*.generation"}
    return parse_disabled(node.get("_cluster/state/metadata", wanted, timeout_s=CALL_S))


def parse_disabled(response: Mapping[str, Any]) -> frozenset[str]:
    result = response.get("metadata", {}).get("repositories", {})
    return frozenset(name for name, body in result.items() if body.get("generation") == CORRUPTED)


def definition(type: str, settings: Mapping[str, Any]) -> Definition:
    """Build a definition. Raises UsageError for a setting that looks like a secret."""
    if secret := next((key for key in settings if _SECRET.search(key)), None):
        raise UsageError(
            f"{secret} is a secret, and everybody can read a repository's settings",
            hint="Add it with elasticsearch-keystore on every node, then send `POST _nodes/reload_secure_settings`.",
        )
    return {"type": type, "settings": {key: str(value) for key, value in sorted(settings.items())}}


def parse_settings(words: Sequence[str]) -> dict[str, str]:
    """Parse KEY=VALUE arguments. Raises UsageError."""
    pairs = [word.partition("=") for word in words]
    if wrong := next((key for key, equals, _ in pairs if not key or not equals), None):
        raise UsageError(f"--setting {wrong}", hint="Use KEY=VALUE, such as location=/backups/es.")
    return {key: value for key, _, value in pairs}


def repositories_report(result: Mapping[str, Definition], unusable: Collection[str]) -> Report:
    """Report the repositories, and whether Elasticsearch has disabled them."""
    rows = [
        {
            "repository": name,
            "type": body["type"],
            "settings": ", ".join(f"{k}={v}" for k, v in body["settings"].items()),
            "disabled": name in unusable,
        }
        for name, body in result.items()
    ]
    columns = (Column("repository"), Column("type"), Column("settings"), Column("disabled"))
    table = Table(name="repositories", columns=columns, rows=rows, empty="no repository is registered")
    return Report(summary=plural(len(rows), "repository", "repositories"), tables=(table,))


def plan_registration(node: Node, name: str, wanted: Definition) -> tuple[Target, ...]:
    """Return the step that registers the repository, or none if it is already registered that way."""
    target = register_target(name, wanted, registered(node).get(name), is_disabled=name in disabled(node))
    return (target,) if target else ()


def plan_clean_up(node: Node, name: str) -> tuple[Target, ...]:
    """Return the step that removes unreferenced files. Raises UsageError if there is no such repository."""
    if name not in (known := registered(node)):
        raise UsageError(f"no repository {name!r}", hint=f"Registered: {', '.join(known) or 'none'}")
    return (clean_up_target(name),)


def register_target(
    name: str, wanted: Definition, before: Definition | None, *, is_disabled: bool = False
) -> Target | None:
    """Return the step that registers, changes or re-enables a repository, or None if there is nothing to do."""
    if before == wanted and not is_disabled:
        return None
    for repository in filter(None, (wanted, before)):
        _require_no_secret(repository)
    settings = ", ".join(f"{key}={value}" for key, value in wanted["settings"].items())
    was = f"; it was {before['type']}, {before['settings']}" if before and before != wanted else ""
    if is_disabled:
        was += f"; Elasticsearch has disabled it: {WHY_DISABLED}"
    args = as_json(Registration(destination=name, wanted=wanted, before=before))
    return Target(name=name, acts=(REGISTER,), role="repository", note=f"{wanted['type']}, {settings}{was}", args=args)


def _require_no_secret(repository: Definition) -> None:
    """The plan stores both registrations in full. A URL may have a password in it."""
    for name, value in repository["settings"].items():
        if "://" in value and redact_setting(name, value) != value:
            raise UsageError(
                f"the repository setting {name} contains a secret, which the plan would store",
                hint="Change this registration with `PUT _snapshot/NAME`.",
            )


def clean_up_target(name: str) -> Target:

    note = "removes files that no snapshot in it needs"
    args = as_json(CleanUp(destination=name))
    return Target(name=name, acts=(CLEAN_UP_REPOSITORY,), role="repository", note=note, args=args)


def action(entry: Callable[[], Node], name: str) -> Action:
    """Return one of ACTIONS. `entry` returns a responding node that knows a master."""
    actions = {
        REGISTER: Action(
            lambda step, _: _register(entry(), step_arguments(step, Registration)),
            lambda state, step, baseline: _is_registered(entry(), step_arguments(step, Registration)),
            abandon=lambda step: roll_back(entry(), step_arguments(step, Registration)),
        ),
        CLEAN_UP_REPOSITORY: Action(lambda step, context: _clean_up(entry(), step_arguments(step, CleanUp), context)),
    }
    return actions[name]


def _is_registered(node: Node, args: Registration) -> Progress:
    """Return whether the repository is registered as planned, and all nodes can use it."""
    name = args.destination
    if registered(node).get(name) != args.wanted or name in disabled(node):
        return pending("the repository to be registered")
    verify(node, name)
    return DONE


def _clean_up(node: Node, args: CleanUp, context: ActionContext) -> None:
    name = args.destination
    result = node.calls(timeout_s=CLEAN_UP_S).snapshot.cleanup_repository(name=name).get("results", {})
    size, count = format_size(result.get("deleted_bytes", 0)), plural(result.get("deleted_blobs", 0), "file")
    context.say(f"{name}: {count} removed, {size}")


def _register(node: Node, args: Registration) -> None:
    """Register the repository. If a node cannot use it, restore the old registration and raise OperationFailed."""
    _put(node, args.destination, args.wanted)
    try:
        verify(node, args.destination)
    except BdopsError:
        roll_back(node, args)
        raise


def roll_back(node: Node, args: Registration) -> None:
    """Restore the registration from before the step. The repository's files are not touched."""
    if registered(node).get(args.destination) != args.wanted:
        return
    if args.before is None:
        node.calls(timeout_s=CALL_S).snapshot.delete_repository(name=args.destination)
    else:
        _put(node, args.destination, args.before)


def _put(node: Node, name: str, wanted: Mapping[str, Any]) -> None:
    node.calls(timeout_s=CALL_S).snapshot.create_repository(name=name, repository=wanted, verify=False)


def verify(node: Node, name: str) -> tuple[str, ...]:
    """Return the nodes that can read and write the repository. Raises OperationFailed with a hint if one cannot."""
    try:
        response = node.calls(timeout_s=CALL_S).snapshot.verify_repository(name=name)
    except OperationFailed as e:
        e.hint = snapshot_error_hint(e.message) or (
            "For the fs type, the directory must be shared, writable by Elasticsearch on all nodes, and "
            "inside path.repo."
        )
        raise
    return tuple(sorted(n["name"] for n in response.get("nodes", {}).values()))
