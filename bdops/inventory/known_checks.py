"""Verifies that the checks in an inventory exist, because a misspelled code would silently have no effect."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from fnmatch import fnmatchcase

from bdops.core.model import CheckOverride, Mute
from bdops.errors import ConfigError
from bdops.inventory.origins import LoadedInventory
from bdops.inventory.problems import Problems, raise_all, spelling_hint
from bdops.user_files.yaml_data import Key

Codes = Mapping[str, Mapping[str, str]]
"""The unit of each threshold of each check, by code and name."""

_FITTING = {"%": ("%",), "s": ("s", "ms"), "bytes": ("bytes",)}


def require_known_checks(
    inventory: LoadedInventory, known: Mapping[str, Codes], only: str | None = None, *, others: tuple[str, ...] = ()
) -> None:
    """Compare `checks` and `mutes` with the existing checks, and raise ConfigError or ConfigErrors for a mismatch.

    `known` has the checks of each component and of "host". With `only`, the sections of other components are skipped,
    and so are cluster-level codes that begin with one of `others`.
    """
    everything = {code: limits for codes in known.values() for code, limits in codes.items()}
    errors: list[ConfigError] = []
    for cluster in inventory.clusters:
        root = inventory.origins.roots[cluster.name]
        problems = Problems(root, inventory.source)
        path: tuple[Key, ...] = ("clusters", cluster.name)
        _check_section(path, cluster.checks, cluster.mutes, everything, problems, but=others)
        for deployment in cluster.deployments:
            if only not in (None, deployment.component):
                continue
            own = {c: o for c, o in deployment.checks.items() if cluster.checks.get(c) is not o}
            mutes = deployment.mutes[len(cluster.mutes) :]
            codes = known.get(deployment.component, {})
            _check_section((*path, "components", deployment.component), own, mutes, codes, problems)
        errors += problems.errors()
    raise_all(errors)


def _check_section(
    path: tuple[Key, ...],
    checks: Mapping[str, CheckOverride],
    mutes: tuple[Mute, ...],
    codes: Codes,
    problems: Problems,
    but: tuple[str, ...] = (),
) -> None:
    for code, override in checks.items():
        if code.startswith(but):
            continue
        at = (*path, "checks", code)
        if code not in codes:
            problems.add(at, "there is no such check", hint=spelling_hint(code, codes, "checks"))
            continue
        for name, message in _wrong_limits(override, codes[code]):
            problems.add(
                (*at, "limits", name) if name else at, message, hint=spelling_hint(name, codes[code], "limits")
            )
    for index, mute in enumerate(mutes):
        if not mute.check.startswith(but) and not any(fnmatchcase(code, mute.check) for code in codes):
            patterns = {f"{code.partition('_')[0]}_*" for code in codes}
            hint = spelling_hint(mute.check, (*codes, *patterns), "checks")
            problems.add((*path, "mutes", index, "check"), f"no check is called {mute.check!r}", hint=hint)


def _wrong_limits(override: CheckOverride, units: Mapping[str, str]) -> Iterator[tuple[str, str]]:
    for name in override.limits:
        if name == "" and len(units) != 1:
            count = f"{len(units)} limits" if units else "no limits"
            yield "", f"the check has {count}: expected `limits` by name"
        elif name and name not in units:
            yield name, "the check has no such limit"
        else:
            wanted = units[name] if name else next(iter(units.values()))
            written = override.units.get(name)
            if written and wanted not in _FITTING[written]:
                yield name, f"the limit is in {wanted or 'plain numbers'}, and was written in {written}"
