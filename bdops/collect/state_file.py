"""Saves and loads states, and generates their JSON Schemas.

A state is a frozen dataclass that pydantic validates. Unknown keys are errors. A missing optional key becomes None,
which checks report as UNKNOWN.
"""

from __future__ import annotations

from collections.abc import Mapping
from datetime import UTC, datetime
from functools import cache
from pathlib import Path
from typing import Any

from bdops.core.redaction import redact_data
from bdops.core.shell import command
from bdops.errors import ConfigError, ConfigErrors
from bdops.storage.atomic import write_output_file
from bdops.user_files.reading import parse_json, read_file, reject_newer_version

VERSION = 1
"""The newest `version` of a state file that this bdops reads, for all components."""


def save_state(state: Any, path: Path) -> None:
    """Write a state as JSON, atomically and readable only by its owner. Raises OperationFailed."""
    data = _adapter(state.__class__).dump_json(redact_data(state), indent=1, exclude_none=True)
    with write_output_file(path, "the state") as file:
        file.write(data + b"\n")


def load_state(path: Path, types: Mapping[str, type]) -> Any:
    """Read a state file. `types` maps the file's `component` to its state type.

    If the file is not JSON, each type's `from_text` gets to parse it as the output of the system's own tool. Raises
    ConfigError with the file, the position in it, and what was expected.
    """
    text = read_file(path, "the state file")
    try:
        head = parse_json(text, str(path), code="STATE_INVALID")
    except ValueError as e:
        for known in types.values():
            if read := getattr(known, "from_text", None):
                taken_at = datetime.fromtimestamp(path.stat().st_mtime, UTC)
                if (state := read(text.decode(errors="replace"), str(path), taken_at)) is not None:
                    return state
        raise ConfigError(f"the state file is not JSON: {e}", where=str(path), code="STATE_INVALID") from None
    return parse_state(head, path, types)


def parse_state(head: Any, path: Path, types: Mapping[str, type]) -> Any:
    """Validate a file's parsed JSON. Raises like `load_state`, and names `path` in the errors."""
    from pydantic import ValidationError

    if isinstance(head, dict):
        reject_newer_version(head.get("version"), VERSION, "the state file", str(path), code="STATE_INVALID")
    name = head.get("component") if isinstance(head, dict) else None
    if not isinstance(name, str) or name not in types:
        raise ConfigError(
            f'the state file must be an object with "component" one of {", ".join(types)}; it has {name!r}',
            where=str(path),
            code="STATE_INVALID",
        )
    try:
        return _adapter(types[name]).validate_python(head, strict=False)
    except ValidationError as e:
        show_schema = command("bdops docs", f"state-{name}.schema.json")
        raise ConfigErrors(
            [
                ConfigError(
                    f"at {_path(error['loc'])}: {error['msg']}",
                    where=str(path),
                    code="STATE_INVALID",
                    hint=f"Compare it with the schema: `{show_schema}`",
                )
                for error in e.errors(include_url=False, include_context=False, include_input=False)
            ]
        ) from None


def state_schema(state_type: type) -> dict[str, Any]:

    return _adapter(state_type).json_schema()


@cache
def _adapter(state_type: type) -> Any:
    """Return a cached adapter. Creating one costs far more than reading a state with it."""
    from pydantic import TypeAdapter

    return TypeAdapter(state_type)


def _path(loc: tuple[int | str, ...]) -> str:
    return "".join(f"[{part}]" if isinstance(part, int) else f".{part}" for part in loc).lstrip(".") or "the top"
