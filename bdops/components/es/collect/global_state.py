"""Records the cluster's global state next to a snapshot, because no API reads it back from the snapshot.

The record holds short texts by name: the values of settings, and digests of templates, policies and pipelines. Built-in
objects (named with a dot, or marked as managed) share one entry in each part.
"""

from __future__ import annotations

import base64
import binascii
import hashlib
import json
import re
import zlib
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from bdops.components.es.client.names import LEASE_PREFIX
from bdops.core.redaction import redact_setting
from bdops.errors import NotAuthorised, StateUnknown

if TYPE_CHECKING:  # Checks of a saved state do not need the HTTP client.
    from bdops.components.es.client.http import Node

CALL_S = 30.0
BUILT_IN, ALL = "(built in)", "(all)"
CHUNK_CHARS = 640
"""A snapshot's metadata is limited to 1,024 bytes, of which its name may use 255."""
MAX_CHUNKS = 16
"""Each chunk is a marker snapshot. Beyond this many, only a digest of each part is stored."""
MAX_VALUE = 60
DIGEST_CHARS = 12
_SECRETIVE = re.compile(r"passw|secret|token|credential|api_?key|private", re.IGNORECASE)
_TIMES = re.compile(r"^(created|modified)_date(_millis)?$")

Part = Mapping[str, str]


@dataclass(frozen=True, slots=True)
class GlobalState:
    """The objects by part and name. An unreadable part is None, and one that the server lacks is absent."""

    parts: Mapping[str, Part | None]

    @property
    def digest(self) -> str:
        return _digest(self.parts)


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordedState:
    """A recorded global state. `changed` means that it differed when the snapshot began."""

    state: GlobalState
    changed: bool = False


def _named(key: str, content: str) -> Callable[[Any], dict[str, Any]]:
    return lambda response: {e["name"]: e[content] for e in response.get(key, ())}


PARTS: Mapping[str, tuple[str, Callable[[Any], dict[str, Any]]]] = {
    "settings": ("_cluster/settings?flat_settings=true", lambda response: dict(response.get("persistent", {}))),
    "index_templates": ("_index_template", _named("index_templates", "index_template")),
    "component_templates": ("_component_template", _named("component_templates", "component_template")),
    "templates": ("_template", dict),
    "policies": ("_ilm/policy", lambda response: {name: body["policy"] for name, body in response.items()}),
    "pipelines": ("_ingest/pipeline", dict),
}
"""What a restore of the global state replaces: each part's path, and a function that indexes its response by name."""

SNAPSHOT_POLICIES = "snapshot_policies"
_RECORDED = {
    **PARTS,
    SNAPSHOT_POLICIES: ("_slm/policy", lambda response: {name: body["policy"] for name, body in response.items()}),
}
"""SLM policies are recorded for the safety check of a restore. `diff` omits them, as older snapshots lack them."""


def read_global_state(node: Node) -> GlobalState:
    """Collect the current global state. A forbidden part is None. Raises Unreachable or StateUnknown."""
    parts: dict[str, Part | None] = {}
    for part, (path, by_name) in _RECORDED.items():
        try:
            response = node.request("GET", path, timeout_s=CALL_S)
        except NotAuthorised:
            parts[part] = None
            continue
        if response.status in (400, 405):
            continue  # The server does not have this API.
        if response.status not in (200, 404) or not isinstance(response.body, dict):
            raise StateUnknown(f"GET /{path} failed: HTTP {response.status}", where=node.where)
        parts[part] = summarize_part(part, by_name(response.body) if response.status == 200 else {})
    return GlobalState(parts)


def summarize_part(part: str, bodies: Mapping[str, Any]) -> Part:
    """Return the short texts of one part's objects. Job markers are not configuration, so they are left out."""
    bodies = {name: body for name, body in bodies.items() if not name.startswith(LEASE_PREFIX)}
    if part == "settings":
        return {name: _value(name, value) for name, value in sorted(bodies.items())}
    custom = {
        name: _digest(_without_timestamps(body)) for name, body in sorted(bodies.items()) if not _built_in(name, body)
    }
    built_in = {name: _digest(_without_timestamps(body)) for name, body in sorted(bodies.items()) if name not in custom}
    return {**custom, **({BUILT_IN: _digest(built_in)} if built_in else {})}


def encode(state: GlobalState) -> list[str]:
    """Encode the state as chunks that each fit in a snapshot's metadata."""
    chunks = _chunks(state)
    return (
        chunks if len(chunks) <= MAX_CHUNKS else _chunks(GlobalState({p: _folded(x) for p, x in state.parts.items()}))
    )


def decode(chunks: Iterable[str]) -> GlobalState | None:
    """Decode the result of `encode`, or return None if it is corrupt or incomplete."""
    try:
        parts = json.loads(zlib.decompress(base64.b64decode("".join(chunks), validate=True)))
    except (binascii.Error, zlib.error, ValueError):
        return None
    return GlobalState(parts) if isinstance(parts, dict) else None


@dataclass(frozen=True, slots=True, kw_only=True)
class Difference:
    """One object that differs. None means absent, and `what` names the property that differs."""

    part: str
    name: str
    what: str = ""
    before: str | int | None = None
    after: str | int | None = None

    @property
    def change(self) -> str:
        return "added" if self.before is None else "removed" if self.after is None else "changed"


def global_differences(before: GlobalState, after: GlobalState) -> tuple[list[Difference], list[str]]:
    """Return the differences, and the parts that could not be read on either side."""
    differences: list[Difference] = []
    unreadable: list[str] = []
    for part in PARTS:
        old, new = before.parts.get(part, {}), after.parts.get(part, {})
        if old is None or new is None:
            unreadable.append(part)
            continue
        if ALL in old or ALL in new:
            old, new = _folded(old) or {}, _folded(new) or {}
        differences += [
            Difference(part=part, name=name, before=old.get(name), after=new.get(name))
            for name in sorted({*old, *new})
            if old.get(name) != new.get(name)
        ]
    return differences, unreadable


def _folded(part: Part | None) -> Part | None:
    """Reduce a part to one digest."""
    return part if part is None or ALL in part else {ALL: _digest(part)}


def _chunks(state: GlobalState) -> list[str]:
    text = base64.b64encode(zlib.compress(_canonical(state.parts), 9)).decode()
    return [text[i : i + CHUNK_CHARS] for i in range(0, len(text), CHUNK_CHARS)]


def _value(name: str, value: Any) -> str:
    text = value if isinstance(value, str) else json.dumps(value, sort_keys=True)
    is_secret = _SECRETIVE.search(name) or redact_setting(name, text) != text
    return _digest(text) if len(text) > MAX_VALUE or is_secret else text


def _built_in(name: str, body: Any) -> bool:
    return name.startswith(".") or bool(isinstance(body, dict) and (body.get("_meta") or {}).get("managed"))


def _without_timestamps(body: Any) -> Any:
    """Remove the timestamps that the server adds."""
    return {k: v for k, v in body.items() if not _TIMES.match(k)} if isinstance(body, dict) else body


def _canonical(value: Any) -> bytes:
    return json.dumps(value, sort_keys=True, separators=(",", ":")).encode()


def _digest(value: Any) -> str:
    return hashlib.sha256(_canonical(value)).hexdigest()[:DIGEST_CHARS]
