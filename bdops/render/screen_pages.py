"""Builds the pages of `bdops watch` from a location and the latest view.

This module knows no system. The components supply the lists, and findings name their own objects and servers.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import islice
from typing import Any, Literal

from bdops.checks.model import CheckResult, Finding, Severity, worst
from bdops.core.report import Table
from bdops.core.shell import quote
from bdops.diagnosis.causes import Causation, CauseGraph, Explanation, find_problems
from bdops.errors import BdopsError
from bdops.plugin.listing import Listing, Values
from bdops.render.cells import format_cell
from bdops.render.watch import View

MAX_ROWS = 500
"""The number of rows per page. The filter still searches all rows."""
SHOWN_CHECKS = 8

Kind = Literal["clusters", "components", "checks", "check", "object", "servers", "list", "jobs", "log"]


@dataclass(frozen=True, slots=True)
class Place:
    """A page's address. `subject` is a cluster, a `cluster/component`, or empty for all.

    `name` is a check code, an object, a list or a server. `within` is the parent row of a nested list.
    """

    kind: Kind
    subject: str = ""
    name: str = ""
    within: str = ""

    @property
    def title(self) -> str:
        if self.kind in ("components", "checks") and self.subject:
            return self.subject.rpartition("/")[2]
        return self.within or ("" if self.kind == "log" else self.name) or self.kind


@dataclass(frozen=True, slots=True, kw_only=True)
class Row:
    """A table row. Enter leads to `opens`, and `detail` is shown while the row is selected.

    `server` is the instance or `cluster/host` for the log and shell keys.
    """

    key: str
    cells: tuple[str, ...]
    severity: Severity | None = None
    opens: Place | None = None
    server: str | None = None
    detail: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Page:
    """A table with `lines` above it. `empty` explains why there are no rows, and `has_more` that some were cut."""

    columns: tuple[str, ...] = ()
    rows: Iterable[Row] = ()
    lines: tuple[str, ...] = ()
    empty: str = "none"
    has_more: bool = False


def build_page(place: Place, view: View, causation: Causation, *, wanted: str = "", only_bad: bool = False) -> Page:
    """Build the page for a place, with the rows that match the filter and, with `only_bad`, have a problem."""
    if view.survey is None and place.kind != "jobs":
        return Page(empty="checking for the first time...")
    try:
        page = _object(place, view, causation) if place.kind == "object" else _PAGES[place.kind](place, view)
        is_wanted = matcher(wanted)
        chosen = (r for r in page.rows if not (only_bad and r.severity in (None, Severity.OK)) and is_wanted(r))
        rows = tuple(islice(chosen, MAX_ROWS + 1))
    except BdopsError as e:
        return Page(empty=f"unknown: {e.message}")
    empty = f"nothing matches {wanted}" if wanted else "no row has a problem" if only_bad else page.empty
    return replace(page, rows=rows[:MAX_ROWS], has_more=len(rows) > MAX_ROWS, empty=empty)


def text_matcher(wanted: str) -> Callable[[str], bool]:
    """Return a filter as in k9s: plain text or a regular expression, ignoring case, and inverted by `!`."""
    inverse, text = wanted.startswith("!"), wanted.removeprefix("!")
    try:
        pattern = re.compile(text, re.IGNORECASE)
    except (re.error, OverflowError):
        pattern = re.compile(re.escape(text), re.IGNORECASE)
    return lambda line: not text or (text.lower() in line.lower() or bool(pattern.search(line))) != inverse


def matcher(wanted: str) -> Callable[[Row], bool]:
    """Return a filter that matches a row by any of its cells."""
    if wanted in ("", "!"):
        return lambda row: True
    matches = text_matcher(wanted.removeprefix("!"))
    return lambda row: any(map(matches, row.cells)) != wanted.startswith("!")


def tabs(subject: str, view: View) -> list[Place]:
    """Return a component's pages in the order of their number keys. A cluster has none."""
    if "/" not in subject:
        return []
    component, state = view.states.get(subject, (None, None))
    places = [Place("checks", subject)]
    if component:
        places += [Place("servers", subject)] if component.serving(state) else []
        places += [Place("list", subject, listing.name) for listing in component.lists]
    return places


def destinations(here: Place, view: View) -> dict[str, Place]:
    """Return the pages that `:` can jump to, by name. An ambiguous name means the nearest component."""
    subjects = sorted(_grouped(view, ""), key=lambda s: (s != here.subject, _cluster(s) != _cluster(here.subject)))
    places = {"clusters": Place("clusters"), "checks": Place("checks"), "jobs": Place("jobs")}
    for subject in subjects:
        places.setdefault(_cluster(subject), Place("components", _cluster(subject)))
        for word in (subject, subject.partition("/")[2]):
            places.setdefault(word, Place("checks", subject))
        for tab in tabs(subject, view)[1:]:
            places.setdefault(tab.title, tab)
    return places


def ancestors(place: Place) -> list[Place]:
    """Return the ancestors of a page, which Esc returns to after a jump."""
    above = [Place("clusters"), Place("components", _cluster(place.subject)), Place("checks", place.subject)]
    if place in above:
        return above[: above.index(place)] if place.subject or place.kind == "clusters" else above[:1]
    return above if "/" in place.subject else above[:1]


def first_place(view: View) -> Place | None:
    """Return the initial page if there is only one cluster."""
    clusters = {_cluster(subject) for subject in _grouped(view, "")}
    return Place("components", clusters.pop()) if len(clusters) == 1 else None


def _cluster(name: str) -> str:
    return name.partition("/")[0]


def _grouped(view: View, within: str) -> dict[str, list[CheckResult]]:
    """Return the results by subject, for one cluster, one subject, or all."""
    results: dict[str, list[CheckResult]] = {}
    for result in view.survey.results if view.survey else ():
        if within in ("", result.subject, _cluster(result.subject)):
            results.setdefault(result.subject, []).append(result)
    return results


def _results(view: View, within: str) -> list[CheckResult]:
    """Return the results, worst first."""
    return sorted((r for each in _grouped(view, within).values() for r in each), key=lambda r: -r.severity.rank)


def _findings(view: View, within: str) -> Iterator[tuple[CheckResult, Finding]]:
    return ((r, f) for r in _results(view, within) for f in r.objects if f.severity is not Severity.OK)


def _line(severity: Severity, text: str) -> str:
    return f"{severity.value.upper()} {text}"


_COUNTED = (Severity.CRITICAL, Severity.UNKNOWN, Severity.WARNING, Severity.OK)


def _totals_page(title: str, places: Iterable[Place], view: View) -> Page:
    rows = []
    for place in places:
        results = _results(view, place.subject)
        counts, severity = Counter(r.severity for r in results), worst(r.severity for r in results)
        bad = [_line(r.severity, f"{r.code}: {r.summary}") for r in results if r.severity is not Severity.OK]
        cells = (place.subject, severity.value, *(str(counts[s] or "-") for s in _COUNTED))
        detail = tuple(bad[:SHOWN_CHECKS]) or ("nothing is wrong",)
        rows.append(Row(key=place.subject, cells=cells, severity=severity, opens=place, detail=detail))
    rows.sort(key=lambda row: -row.severity.rank if row.severity else 0)
    return Page(columns=(title, "state", *(s.value for s in _COUNTED)), rows=rows, empty="nothing was checked")


def _clusters(place: Place, view: View) -> Page:
    names = dict.fromkeys(map(_cluster, _grouped(view, "")))
    return _totals_page("cluster", (Place("components", name) for name in names), view)


def _components(place: Place, view: View) -> Page:
    return _totals_page("component", (Place("checks", subject) for subject in _grouped(view, place.subject)), view)


def _checks(place: Place, view: View) -> Page:
    rows = (
        Row(
            key=f"{r.subject} {r.code}",
            cells=(r.code, r.severity.value, *(() if place.subject else (_cluster(r.subject),)), r.summary),
            severity=r.severity,
            opens=Place("check", r.subject, r.code),
            server=next((name for f in r.objects for name in f.blames), None),
            detail=(r.summary, *((f"hint: {r.hint}",) if r.hint else ())),
        )
        for r in _results(view, place.subject)
    )
    return Page(columns=("check", "state", *(() if place.subject else ("cluster",)), "summary"), rows=rows)


def _check(place: Place, view: View) -> Page:
    result = next((r for r in _results(view, place.subject) if r.code == place.name), None)
    if result is None:
        return Page(empty="this check no longer applies")
    component, _ = view.states.get(place.subject, (None, None))
    meaning = next((c.text().meaning for c in component.checks if c.code == result.code), "") if component else ""
    lines = (_line(result.severity, result.summary), meaning.partition("\n")[0], result.hint and f"hint: {result.hint}")
    findings = [
        *((f, f.severity, f.detail) for f in sorted(result.objects, key=lambda f: -f.severity.rank)),
        *((m.finding, None, f"{m.finding.detail}; muted: {m.reason}") for m in result.muted),
    ]
    rows = (
        Row(
            key=f.object,
            cells=(f.object, severity.value if severity else "muted", detail),
            severity=severity,
            opens=Place("object", place.subject, f.object),
            server=next(iter(f.blames), None),
            detail=(detail,),
        )
        for f, severity, detail in findings
    )
    columns = ("object", "state", "detail")
    return Page(columns=columns, rows=rows, lines=tuple(filter(None, lines)), empty="this check names no objects")


def _object(place: Place, view: View, causation: Causation) -> Page:
    """Build the page of one object, such as a partition: its list rows, findings, causes and servers."""
    lines, holders = _listed_object(place, view)
    findings = [(r, f) for r, f in _findings(view, place.subject) if f.object == place.name]
    lines += [_line(f.severity, f"{r.code}: {f.detail}") for r, f in findings] or [
        "No check reports a problem with it."
    ]
    lines += _cause_lines(place, view, causation)
    names = dict.fromkeys((*(name for _, f in findings for name in f.blames), *holders))
    return replace(_server_page(names, view), lines=tuple(lines), empty="no server is named for it")


def _listed_object(place: Place, view: View) -> tuple[list[str], list[str]]:
    """Return an object's rows in the component's lists as text, and the servers that hold it."""
    component, state = view.states.get(place.subject, (None, None))
    lines: list[str] = []
    holders: list[str] = []
    for listing in component.lists if component else ():
        try:
            table = _table(listing, state)
            rows = [row for row in table.rows if _key(listing, table, row) == place.name]
        except BdopsError:
            continue
        lines += [_facts(table, row) for row in rows]
        holders += [name for row in rows for name in listing.servers(state, row) if name]
    return lines, holders


def _cause_lines(place: Place, view: View, causation: Causation) -> Iterable[str]:
    problems = find_problems(_results(view, _cluster(place.subject)))
    own = (p for p in problems if (p.subject, p.object) == (place.subject, place.name))
    causes = (cause for explanation in CauseGraph(problems, causation).explain(own) for cause in explanation.because)
    return dict.fromkeys(line for cause in causes if cause.objects != (place.name,) for line in _chain(cause, 0))


def _chain(cause: Explanation, depth: int) -> Iterator[str]:
    yield f"{'  ' * depth}because {cause.code} {', '.join(cause.objects[:3])}: {cause.detail}"
    for further in cause.because:
        yield from _chain(further, depth + 1)


def _servers(place: Place, view: View) -> Page:
    if place.subject not in view.states:
        return Page(empty="unknown: its servers could not be read")
    component, state = view.states[place.subject]
    return _server_page(component.serving(state), view)


def _server_page(names: Iterable[str], view: View) -> Page:
    serving = {name: up for component, state in view.states.values() for name, up in component.serving(state).items()}
    blamed: dict[str, dict[str, Finding]] = {}
    for result, finding in _findings(view, ""):
        for name in finding.blames:
            blamed.setdefault(name, {}).setdefault(result.code, finding)
    rows = []
    for name in names:
        findings = blamed.get(name, {})
        serves = {True: "yes", False: "no", None: "unknown"}[serving[name]] if name in serving else "-"
        rows.append(
            Row(
                key=name,
                cells=(name, serves, ", ".join(findings) or "-"),
                severity=worst(f.severity for f in findings.values()) if findings else None,
                opens=log_place(name),
                server=name,
                detail=tuple(_line(f.severity, f"{code} {f.object}: {f.detail}") for code, f in findings.items()),
            )
        )
    return Page(columns=("server", "serves", "blamed by"), rows=rows)


def log_place(server: str) -> Place | None:
    """Return the page of an instance's log, or None for a `cluster/host`."""
    parts = server.split("/")
    return Place("log", "/".join(parts[:2]), server) if len(parts) > 2 else None


def _list(place: Place, view: View) -> Page:
    if place.subject not in view.states:
        return Page(empty="unknown: its servers could not be read")
    component, state = view.states[place.subject]
    listing = next(each for each in component.lists if each.name == place.name)
    table = _table(listing, state)
    columns = [c for c in table.columns if not c.wide]
    severities: dict[str, Severity] = {}
    for _, finding in _findings(view, place.subject):
        severities[finding.object] = worst((finding.severity, severities.get(finding.object, Severity.OK)))

    def rows() -> Iterator[Row]:
        for values in table.rows:
            if place.within and listing.within and listing.within(values) != place.within:
                continue
            key = _key(listing, table, values)
            servers = [name for name in listing.servers(state, values) if name]
            inner = Place("list", place.subject, listing.opens, key) if listing.opens else None
            yield Row(
                key=key,
                cells=tuple(format_cell(values.get(c.key), c.unit) for c in columns),
                severity=severities.get(key),
                opens=inner or Place("object", place.subject, key),
                server=servers[0] if servers else None,
                detail=(_facts(table, values),),
            )

    return Page(columns=tuple(c.title or c.key for c in columns), rows=rows(), empty=table.empty)


def _table(listing: Listing[Any], state: Any) -> Table:
    """Return a list's table. Raises BdopsError if the state lacks the data."""
    report = listing.report(state)
    if not report.tables:
        raise BdopsError(report.summary)
    return report.tables[0]


def _key(listing: Listing[Any], table: Table, row: Values) -> str:
    return listing.key(row) if listing.key else str(row.get(table.columns[0].key))


def _facts(table: Table, row: Values) -> str:
    reported = (c for c in table.columns if row.get(c.key) not in (None, "", [], ()))
    return "; ".join(f"{c.title or c.key}: {format_cell(row[c.key], c.unit)}" for c in reported)


def _jobs(place: Place, view: View) -> Page:
    rows: Sequence[Row] = [
        Row(
            key=j.job,
            cells=(j.job, j.status, j.progress),
            severity=None if j.status == "running" else Severity.WARNING,
            detail=tuple(filter(None, (j.progress, j.current, f"bdops jobs show {quote(j.job)}"))),
        )
        for j in view.jobs
    ]
    return Page(columns=("job", "status", "progress"), rows=rows, empty="no job of this user is open")


_PAGES: dict[str, Callable[[Place, View], Page]] = {
    "clusters": _clusters,
    "components": _components,
    "checks": _checks,
    "check": _check,
    "servers": _servers,
    "list": _list,
    "jobs": _jobs,
}
