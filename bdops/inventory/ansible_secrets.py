"""Finds the Ansible variables that hold secrets. An imported inventory gets none of them."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from bdops.core.redaction import may_name_secret, redact_config, redact_data

_TEMPLATE = re.compile(r"\{\{[^{}]*\}\}")
_LITERAL = re.compile(r"""^\{\{\s*['"]|\b(?:d|default|ternary)\s*\(|(?:~|\bor|\belse)\s*['"]""")
"""Matches a literal value inside a template."""
_SHORTEST_COPY = 6


@dataclass(frozen=True, slots=True)
class Vaulted:
    """A value that only Ansible Vault can read."""


def without_secrets(variables: Mapping[str, Any], note: Callable[[str], None]) -> dict[str, Any]:
    """Return the variables that hold no secret, and name each of the others in a note.

    A variable is also secret if a password's template refers to it, or if it repeats a password.
    """
    passwords = [str(value) for name, value in _leaves(variables, "") if _is_secret_name(name)]
    referenced = {word for text in passwords for word in re.findall(r"\{\{\s*(\w+)", text)}
    copies = [text for text in passwords if len(text) >= _SHORTEST_COPY and "{{" not in text]
    kept = {}
    for key, value in variables.items():
        texts = [str(leaf) for _, leaf in _leaves(value, key)]
        if any(isinstance(leaf, Vaulted) or "$ANSIBLE_VAULT" in str(leaf) for _, leaf in _leaves(value, key)):
            note(f"{key} is encrypted by Ansible Vault; left out: refer to the secret instead")
        elif _holds_secret(key, value) or key in referenced or (_is_copied(texts, copies) and not _connects(key)):
            note(f"{key} looks like a secret; left out: refer to it by file, env, keyring or command")
        else:
            kept[key] = value
    return kept


def _leaves(value: Any, path: str) -> Iterator[tuple[str, Any]]:
    """Yield each scalar with its dotted path. Booleans and nulls cannot be secrets."""
    if isinstance(value, Mapping):
        for key, inner in value.items():
            yield from _leaves(inner, f"{path}.{key}" if path else str(key))
    elif isinstance(value, list):
        for inner in value:
            yield from _leaves(inner, path)
    elif value is not None and not isinstance(value, bool):
        yield path, value


def _is_secret_name(path: str) -> bool:
    return may_name_secret(path) or path.startswith("vault_") or bool(re.search(r"[._](?:pw|pin)$", path))


def _holds_secret(key: str, value: Any) -> bool:
    if any(_is_secret_leaf(path, str(leaf)) for path, leaf in _leaves(value, key)):
        return True
    literal = _without_references(value)
    return bool(redact_data(literal) != literal)


def _is_secret_leaf(path: str, text: str) -> bool:
    text = _without_references(text)
    return text not in ("", "***") if _is_secret_name(path) else redact_config(text) != text


def _without_references(value: Any) -> Any:
    """Replace each template that only refers to something else by `***`."""
    if isinstance(value, Mapping):
        return {key: _without_references(inner) for key, inner in value.items()}
    if isinstance(value, list):
        return [_without_references(inner) for inner in value]
    if isinstance(value, str):
        return _TEMPLATE.sub(lambda match: match[0] if _LITERAL.search(match[0]) else "***", value)
    return value


def _is_copied(texts: list[str], passwords: list[str]) -> bool:
    return any(password in text for text in texts for password in passwords)


def _connects(key: str) -> bool:
    """Return whether the variable is needed to connect. On test machines the password often equals the user name."""
    return key.startswith("ansible_") and key.endswith(("_user", "_host", "_file"))
