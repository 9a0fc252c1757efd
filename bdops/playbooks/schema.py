"""Generates the JSON Schema of playbooks, for editors, from the models and the operations' options."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from bdops.core.field_docs import field_docstrings
from bdops.playbooks import file_format
from bdops.playbooks.file_format import PlaybookDoc, StepDoc
from bdops.playbooks.model import Operation, Option

_TEMPLATE = {"type": "string", "pattern": r"\{\{"}
_TYPES = {"text": ["string", "number", "boolean"], "int": "integer", "number": "number", "bool": "boolean"}


def playbook_schema(operations: Mapping[str, Operation]) -> dict[str, Any]:
    """Return the schema, in which each step's `with` depends on its operation."""
    schema = PlaybookDoc.model_json_schema(ref_template="#/$defs/{model}")
    for name, definition in ((PlaybookDoc.__name__, schema), *schema["$defs"].items()):
        for field, text in field_docstrings(getattr(file_format, name)).items():
            # A field that is named after a Python keyword has a trailing underscore, as in `with_`.
            definition["properties"][field.rstrip("_")]["description"] = text
    step = schema["$defs"][StepDoc.__name__]
    step["properties"]["do"]["enum"] = sorted(operations)
    step["properties"]["do"].pop("anyOf", None)
    step["oneOf"] = [{"required": [kind]} for kind in ("do", "wait_for", "approve", "say", "archive")]
    step["allOf"] = [_operation_schema(operation) for _, operation in sorted(operations.items())]
    head = {"$schema": "https://json-schema.org/draft/2020-12/schema", "title": "bdops playbook"}
    return {**head, **schema}


def _operation_schema(operation: Operation) -> dict[str, Any]:
    required = [o.key for o in operation.options if o.required]
    given: dict[str, Any] = {
        "type": "object",
        "description": operation.help,
        "properties": {o.key: _option_schema(o) for o in operation.options},
        "additionalProperties": False,
        **({"required": required} if required else {}),
    }
    then: dict[str, Any] = {"properties": {"with": given}, **({"required": ["with"]} if required else {})}
    return {"if": {"properties": {"do": {"const": operation.name}}, "required": ["do"]}, "then": then}


def _option_schema(option: Option) -> dict[str, Any]:
    single: dict[str, Any] = {"type": _TYPES[option.type]}
    forms = [single] if option.type == "text" else [single, _TEMPLATE]
    if option.many:
        forms.append({"type": "array", "items": {"anyOf": list(forms)}, "minItems": 1})
    return {"description": option.help, "anyOf": forms}
