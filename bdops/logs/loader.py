"""Reads log rules from `components/NAME/data/log_rules.yaml` and from the shared files in `logs/data`.

A file maps group names to lists of rules. The first matching rule wins, so specific rules come before general ones.
The groups `fatal`, `generic`, `harmless` and `thread_waits` set the kind of their rules; all other groups hold errors.
A rule has the fields of `LogRule`, and these keys:

- `include: ID` copies a shared rule, or an earlier rule of the same file. Other keys override the copy's fields.
  `also_contains` adds texts, and `{INCLUDED}` in `advice` stands for the included advice.
- `examples` are log excerpts that must select the rule. `source` says where the message is documented.

A list of patterns matches if one of them does. `{NAME}` in a pattern or in advice is replaced with an entry of the
section `fragments`. Sections whose names start with `subsystem` are described in `subsystems.py`.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from pkgutil import get_data
from typing import Any

from bdops.logs.entries import DEEPEST, THROWN

Fields = dict[str, Any]

_PATTERN_KEYS = ("pattern", "within", "crash_frame")
_ADVICE_KEYS = ("advice", "advice_without_quorum")
_DOCUMENTATION_KEYS = ("examples", "source")
_FRAGMENT = re.compile(r"\{([A-Z_]+)\}")
_FAILURE_PHRASE = re.compile(r"(?i)(?:fail(?:ed)? to|unable to|can ?not|could not) \w+ \w")


@cache
def read_system_file(system: str) -> Mapping[str, Any]:
    """Return the sections of a system's rule file."""
    return _read_yaml(f"bdops.components.{system}", "data/log_rules.yaml")


@cache
def read_shared_file(name: str) -> Mapping[str, Any]:
    """Return the sections of a file in `logs/data`."""
    return _read_yaml("bdops.logs", f"data/{name}.yaml")


def read_rule_fields(sections: Mapping[str, Any]) -> Iterator[tuple[str, Fields]]:
    """Yield the group and the fields of each rule, with includes and fragments resolved."""
    shared = read_shared_file("shared_rules")
    fragments = {"THROWN": THROWN, "DEEPEST": DEEPEST, **shared["fragments"], **sections.get("fragments", {})}
    defined = {entry["id"]: entry for entry in shared["rules"]}
    for group, entries in sections.items():
        if group == "fragments" or group.startswith("subsystem"):
            continue
        for entry in entries:
            fields = _merge(defined[entry["include"]], entry) if "include" in entry else entry
            defined.setdefault(fields["id"], fields)
            yield group, _normalize(fields, fragments)


def join_patterns(pattern: str | Sequence[str]) -> str:
    """Return one regular expression that matches wherever one of the given ones does."""
    return pattern if isinstance(pattern, str) else "|".join(pattern)


def _merge(included: Fields, overrides: Fields) -> Fields:
    fields = included | overrides
    del fields["include"]
    fields["contains"] = [*fields["contains"], *fields.pop("also_contains", ())]
    fields["advice"] = fields["advice"].replace("{INCLUDED}", included["advice"])
    return fields


def _normalize(entry: Fields, fragments: Mapping[str, str]) -> Fields:
    fields = {key: value for key, value in entry.items() if key not in _DOCUMENTATION_KEYS}
    for key in fields.keys() & {*_PATTERN_KEYS, *_ADVICE_KEYS}:
        fields[key] = _expand(join_patterns(fields[key]), fragments)
    texts = fields.get("contains", ())
    fields["contains"] = tuple(texts) if fields.get("pattern") else _with_both_capitalizations(texts)
    fields["unless_followed_by"] = tuple(fields.get("unless_followed_by", ()))
    return fields


def _expand(text: str, fragments: Mapping[str, str]) -> str:
    return _FRAGMENT.sub(lambda name: _expand(fragments[name[1]], fragments), text)


def _with_both_capitalizations(texts: Sequence[str]) -> tuple[str, ...]:
    """Add "failed to ..." for "Failed to ...", and the reverse, because releases differ in this."""
    variants = (text[0].swapcase() + text[1:] for text in texts if _FAILURE_PHRASE.match(text))
    return tuple(dict.fromkeys((*texts, *variants)))


def _read_yaml(package: str, resource: str) -> Any:
    import yaml  # A check of healthy servers reads no rules.

    loader = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
    return yaml.load(get_data(package, resource) or b"", Loader=loader)  # noqa: S506 (both loaders are safe)
