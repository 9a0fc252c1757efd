"""Classifies the keys of settings, and keeps the values of secrets out of everything that is collected."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace
from fnmatch import translate
from functools import cache

from bdops.core.redaction import may_name_secret, redact
from bdops.core.server_settings import Setting
from bdops.plugin.server_settings import SettingsSupport


@cache
def any_of(patterns: tuple[str, ...]) -> Callable[[str], bool]:
    """Return a predicate for keys that match one of these shell-style patterns."""
    expression = re.compile("|".join(map(translate, patterns)) or "(?!)")
    return cache(lambda key: expression.match(key) is not None)


def is_secret(support: SettingsSupport, key: str) -> bool:
    return may_name_secret(key) or any_of(support.secrets)(key)


def without_secret(support: SettingsSupport, key: str, setting: Setting) -> Setting:
    """Return a running setting with no value if it is a secret, and else with its values redacted."""
    if setting.secret or is_secret(support, key):
        return replace(setting, value=None, started_with=None, secret=True)
    value, started_with = (text and redact(text) for text in (setting.value, setting.started_with))
    if (value, started_with) == (setting.value, setting.started_with):
        return setting
    return replace(setting, value=value, started_with=started_with)


def comparable_entries(
    support: SettingsSupport, entries: Mapping[str, str], secret_keys: Iterable[str] = ()
) -> dict[str, str | None]:
    """Return a file's entries with None for secrets, and for values that the server expands, such as `${NAME}`."""
    hidden = set(secret_keys)
    return {
        key: None if key in hidden or is_secret(support, key) or "${" in value or redact(value) != value else value
        for key, value in entries.items()
    }
