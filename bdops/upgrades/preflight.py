"""Evaluates whether an upgrade may begin: the version, the path from each server's version, and the rules."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from difflib import get_close_matches
from typing import Any

from bdops.checks.advice import Hint
from bdops.checks.model import CheckResult, Finding, Severity, general_cause, worst
from bdops.core.gate import Permission, Reason, evaluate
from bdops.core.gate import describe as describe_reason
from bdops.core.indexes import group_by
from bdops.core.units import format_list
from bdops.errors import BdopsError, Refused
from bdops.upgrades.catalog import Catalog, Rule, read_catalog
from bdops.upgrades.upgrader import Concern, Upgrade, Upgrader
from bdops.upgrades.versions import is_older, is_valid_target, release_line

UNKNOWN_VERSION = "UPGRADE_UNKNOWN_VERSION"
DOWNGRADE = "UPGRADE_DOWNGRADE"
UNSUPPORTED = "UPGRADE_UNSUPPORTED"
SERVER_VERSIONS = "UPGRADE_SERVER_VERSIONS"
RESTART_BLOCKED = "UPGRADE_RESTART_BLOCKED"

SHARED_RULES: Mapping[str, Rule] = {
    code: Rule(severity="critical", summary=summary, advice=advice, source="bdops docs upgrades")
    for code, summary, advice in (
        (
            UNKNOWN_VERSION,
            "this is not a version that bdops knows",
            "Correct --to. For a release that is newer than bdops, use `restart --run`.",
        ),
        (
            DOWNGRADE,
            "a server already runs a newer version",
            "To roll back an upgrade, run `bdops jobs undo` with the ID of its job.",
        ),
        (UNSUPPORTED, "there is no rolling upgrade between these versions", "Upgrade in several steps."),
        (SERVER_VERSIONS, "the version of a server is unknown", "Start the servers that are down."),
        (RESTART_BLOCKED, "a safety check would refuse to stop a server", "List the reasons with `can-stop`."),
    )
}


def preflight(upgrader: Upgrader[Any], state: Any, upgrade: Upgrade) -> tuple[CheckResult, ...]:
    """Return one result for each rule that applies. The component's rules run only if the path is supported."""
    catalog = upgrader.catalog(state)
    subject = _subject(upgrader, state)
    for code, condition in ((UNKNOWN_VERSION, _unknown_target), (DOWNGRADE, _newer), (UNSUPPORTED, _without_path)):
        if concerns := list(condition(catalog, upgrade)):
            return (_result(code, SHARED_RULES[code], subject, concerns),)
    down = upgrader.driver.down(state)
    unreported = (name for name, version in upgrade.versions.items() if version is None)
    concerns = [Concern(name, down.get(name, "it reports no version"), unknown=True) for name in unreported]
    results = [_result(SERVER_VERSIONS, SHARED_RULES[SERVER_VERSIONS], subject, concerns)]
    conditions = upgrader.conditions(state, upgrade)
    for code, rule in catalog.rules.items():
        if not upgrade.pending or not rule.applies(upgrade.oldest, upgrade.to):
            continue
        if rule.severity != "notice":
            results.append(_result(code, rule, subject, _concerns(conditions[code], subject)))
        elif code not in conditions:
            results.append(_notice(code, rule, subject, ()))
        elif concerns := _concerns(conditions[code], subject):
            results.append(_notice(code, rule, subject, concerns))
    return tuple(results)


def restart_result(upgrader: Upgrader[Any], state: Any, upgrade: Upgrade) -> CheckResult:
    """Return whether each pending server may stop by itself. A job's planner evaluates the gates on its own."""
    facts = upgrader.driver.gate(state, upgrader.driver.baseline(state))
    concerns = [
        Concern(name, describe_reason(reason), unknown=reason.verdict is Permission.UNKNOWN)
        for name in upgrade.pending
        for reason in evaluate(facts, {name}, ()).reasons
        if reason.verdict is not Permission.WAIT
    ]
    return _result(RESTART_BLOCKED, SHARED_RULES[RESTART_BLOCKED], _subject(upgrader, state), concerns)


def require_passed(results: Sequence[CheckResult], catalog: Catalog, accepted: Collection[str]) -> None:
    """Raise Refused for a critical or unknown result. `--accept-risk` covers unknown ones, and acceptable rules."""
    rules = {**SHARED_RULES, **catalog.rules}
    failed = [
        (result, result.severity is Severity.UNKNOWN or rules[result.code].acceptable)
        for result in sorted(results, key=lambda result: -result.severity.rank)
        if result.severity in (Severity.CRITICAL, Severity.UNKNOWN)
    ]
    failed = [(result, acceptable) for result, acceptable in failed if not (acceptable and result.code in accepted)]
    if not failed:
        return
    first = failed[0][0]
    overrides = " ".join(f"--accept-risk {result.code}" for result, _ in failed)
    error = Refused(
        f"refused, no server was stopped: {'; '.join(describe(result) for result, _ in failed)}",
        hint=f"{first.hint} To continue anyway, add {overrides}" if all(ok for _, ok in failed) else first.hint,
        code=first.code,
    )
    error.data = {"reasons": [_reason(result, acceptable) for result, acceptable in failed]}
    raise error


def acceptable_rules(component: str) -> dict[str, str]:
    """Return the preflight's rules for `--accept-risk`, with their meanings. A component may have no upgrades."""
    try:
        rules = {SERVER_VERSIONS: SHARED_RULES[SERVER_VERSIONS], **read_catalog(component).rules}
    except FileNotFoundError:
        return {}
    return {code: rule.summary for code, rule in rules.items() if rule.severity != "notice"}


def describe(result: CheckResult) -> str:
    """Describe a result in one line, with its first objects."""
    return f"{result.code}: {_with_evidence(result.summary, result.objects)}"


def _with_evidence(summary: str, found: Iterable[Concern | Finding]) -> str:
    by_detail = group_by(found, lambda item: item.detail)
    evidence = [f"{format_list((item.object for item in items), 2)}: {detail}" for detail, items in by_detail.items()]
    return f"{summary} ({format_list(evidence, 3)})" if evidence else summary


def _reason(result: CheckResult, acceptable: bool) -> Reason:
    verdict = Permission.UNKNOWN if result.severity is Severity.UNKNOWN else Permission.REFUSE
    objects = tuple(finding.object for finding in result.objects)
    return Reason(rule=result.code, verdict=verdict, objects=objects, harm=result.summary, acceptable=acceptable)


def _subject(upgrader: Upgrader[Any], state: Any) -> str:
    return f"{state.cluster}/{upgrader.driver.component}"


def _concerns(condition: Callable[[], Iterable[Concern]], subject: str) -> list[Concern]:
    concerns: list[Concern] = []
    try:
        concerns.extend(condition())
    except BdopsError as e:
        concerns.append(Concern(subject, e.message, unknown=True))
    return sorted(concerns, key=lambda concern: concern.object)


def _notice(code: str, rule: Rule, subject: str, concerns: Sequence[Concern]) -> CheckResult:
    summary, notices = _with_evidence(rule.summary, concerns), (Hint(general_cause(code), rule.advice),)
    return CheckResult(code=code, severity=Severity.OK, subject=subject, summary=summary, notices=notices)


def _result(code: str, rule: Rule, subject: str, concerns: Sequence[Concern]) -> CheckResult:
    if not concerns:
        return CheckResult(code=code, severity=Severity.OK, subject=subject, summary="passed")
    findings = tuple(
        Finding(c.object, Severity.UNKNOWN if c.unknown else Severity(rule.severity), c.detail) for c in concerns
    )
    severity = worst(finding.severity for finding in findings)
    is_unchecked = code != SERVER_VERSIONS and all(concern.unknown for concern in concerns)
    summary = f"could not be checked: {rule.summary}" if is_unchecked else rule.summary
    result = CheckResult(code=code, severity=severity, subject=subject, summary=summary, objects=findings)
    return result.with_advice([Hint(general_cause(code), rule.advice)])


def _unknown_target(catalog: Catalog, upgrade: Upgrade) -> Iterator[Concern]:
    if not is_valid_target(upgrade.to) or release_line(upgrade.to) not in catalog.releases:
        near = get_close_matches(upgrade.to, catalog.releases, n=1)
        known = f"the known releases are {catalog.releases[0]} to {catalog.releases[-1]}"
        yield Concern(f"--to {upgrade.to!r}", f"{known}, and the nearest is {near[0]}" if near else known)


def _newer(catalog: Catalog, upgrade: Upgrade) -> Iterator[Concern]:
    for name, version in upgrade.versions.items():
        if version and is_older(upgrade.to, version):
            yield Concern(name, f"runs {version}")


def _without_path(catalog: Catalog, upgrade: Upgrade) -> Iterator[Concern]:
    for name in upgrade.pending:
        if (version := upgrade.versions[name]) and catalog.path(version, upgrade.to) is None:
            reachable = [release for release in catalog.releases if catalog.path(version, release)]
            yield Concern(name, f"runs {version}" + (f", which can go to {reachable[-1]} at most" if reachable else ""))
