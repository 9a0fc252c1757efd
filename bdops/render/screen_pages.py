"""The pages of `bdops watch`: where one is and what was seen go in, rows and lines come out. Pure.

Nothing here knows a system: lists come from each component, and findings name their objects and servers themselves.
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
"""Of a page. A cluster may have a million partitions: the filter finds among all of them."""
SHOWN_CHECKS = 8

Kind = Literal["clusters", "components", "checks", "check", "object", "servers", "list", "jobs", "log"]


@dataclass(frozen=True, slots=True)
class Place:
    """A page's address. `subject` is a cluster, or `cluster/component`; none: all.

    `name` is a check's code, an object, a list or a server. `within`: the row of another list that a list is about.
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
    """`opens` is where Enter leads. `server` is whose log and shell it means: an instance, or `cluster/host`.

    `detail` are lines about it that are shown while it is chosen. `severity` None: it has none.
    """

    key: str
    cells: tuple[str, ...]
    severity: Severity | None = None
    opens: Place | None = None
    server: str | None = None
    detail: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Page:
    """`lines` stand above the table. `empty` says why it has no rows. `has_more`: rows beyond MAX_ROWS are left out."""

    columns: tuple[str, ...] = ()
    rows: Iterable[Row] = ()
    lines: tuple[str, ...] = ()
    empty: str = "none"
    has_more: bool = False


def page_of(place: Place, view: View, causation: Causation, *, wanted: str = "", only_bad: bool = False) -> Page:
    """The page at a place, with its rows as a tuple: those that the filter wants, and `only_bad` ones if asked."""
    if view.survey is None and place.kind != "jobs":
        return Page(empty="checking for the first time...")
    try:
        page = _object(place, view, causation) if place.kind == "object" else _PAGES[place.kind](place, view)
        is_wanted = matcher(wanted)
        chosen = (r for r in page.rows if not (only_bad and r.severity in (None, Severity.OK)) and is_wanted(r))
        rows = tuple(islice(chosen, MAX_ROWS + 1))
    except BdopsError as e:
        return Page(empty=f"not known: {e.message}")
    empty = f"nothing matches {wanted}" if wanted else "no check finds fault with any" if only_bad else page.empty
    return replace(page, rows=rows[:MAX_ROWS], has_more=len(rows) > MAX_ROWS, empty=empty)


def text_matcher(wanted: str) -> Callable[[str], bool]:
    """As in k9s: a regular expression in any case, and `!` turns it round. Plain text matches too: `logs[2]`."""
    inverse, text = wanted.startswith("!"), wanted.removeprefix("!")
    try:
        pattern = re.compile(text, re.IGNORECASE)
    except (re.error, OverflowError):
        pattern = re.compile(re.escape(text), re.IGNORECASE)
    return lambda line: not text or (text.lower() in line.lower() or bool(pattern.search(line))) != inverse


def matcher(wanted: str) -> Callable[[Row], bool]:
    """A row matches by any of its cells."""
    if wanted in ("", "!"):
        return lambda row: True
    matches = text_matcher(wanted.removeprefix("!"))
    return lambda row: any(map(matches, row.cells)) != wanted.startswith("!")


def tabs(subject: str, view: View) -> list[Place]:
    """The pages of one component, in the order of their keys; none of a cluster."""
    if "/" not in subject:
        return []
    component, state = view.states.get(subject, (None, None))
    found = [Place("checks", subject)]
    if component:
        found += [Place("servers", subject)] if component.serving(state) else []
        found += [Place("list", subject, listing.name) for listing in component.lists]
    return found


def destinations(here: Place, view: View) -> dict[str, Place]:
    """Where `:` leads, by each word. A word that several components have means the nearest."""
    subjects = sorted(_grouped(view, ""), key=lambda s: (s != here.subject, _cluster(s) != _cluster(here.subject)))
    found = {"clusters": Place("clusters"), "checks": Place("checks"), "jobs": Place("jobs")}
    for subject in subjects:
        found.setdefault(_cluster(subject), Place("components", _cluster(subject)))
        for word in (subject, subject.partition("/")[2]):
            found.setdefault(word, Place("checks", subject))
        for tab in tabs(subject, view)[1:]:
            found.setdefault(tab.title, tab)
    return found


def way_to(place: Place) -> list[Place]:
    """The pages above one that was jumped to: where Esc leads from there."""
    above = [Place("clusters"), Place("components", _cluster(place.subject)), Place("checks", place.subject)]
    if place in above:
        return above[: above.index(place)] if place.subject or place.kind == "clusters" else above[:1]
    return above if "/" in place.subject else above[:1]


def first_place(view: View) -> Place | None:
    """The page below the clusters that watching begins on, where there is but one cluster."""
    clusters = {_cluster(subject) for subject in _grouped(view, "")}
    return Place("components", clusters.pop()) if len(clusters) == 1 else None


def _cluster(name: str) -> str:
    return name.partition("/")[0]


def _grouped(view: View, within: str) -> dict[str, list[CheckResult]]:
    """The results of each subject of a cluster, or of that subject, or of all."""
    found: dict[str, list[CheckResult]] = {}
    for result in view.survey.results if view.survey else ():
        if within in ("", result.subject, _cluster(result.subject)):
            found.setdefault(result.subject, []).append(result)
    return found


def _results(view: View, within: str) -> list[CheckResult]:
    """The worst first."""
    return sorted((r for each in _grouped(view, within).values() for r in each), key=lambda r: -r.severity.rank)


def _findings(view: View, within: str) -> Iterator[tuple[CheckResult, Finding]]:
    return ((r, f) for r in _results(view, within) for f in r.objects if f.severity is not Severity.OK)


def _line(severity: Severity, text: str) -> str:
    return f"{severity.value.upper()} {text}"


# -- the pages -------------------------------------------------------------------------------------------------

_COUNTED = (Severity.CRITICAL, Severity.UNKNOWN, Severity.WARNING, Severity.OK)


def _sums(title: str, places: Iterable[Place], view: View) -> Page:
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
    return _sums("cluster", (Place("components", name) for name in names), view)


def _components(place: Place, view: View) -> Page:
    return _sums("component", (Place("checks", subject) for subject in _grouped(view, place.subject)), view)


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
        return Page(empty="this check does not apply any more")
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
    """All about one partition, shard or the like: its row of a list, its findings, their causes, and its servers."""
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
    found = [(r, f) for r, f in _findings(view, place.subject) if f.object == place.name]
    lines += [_line(f.severity, f"{r.code}: {f.detail}") for r, f in found] or ["No check finds fault with it now."]
    problems = find_problems(_results(view, _cluster(place.subject)))
    mine = (p for p in problems if (p.subject, p.object) == (place.subject, place.name))
    causes = (cause for one in CauseGraph(problems, causation).explain(mine) for cause in one.because)
    lines += dict.fromkeys(line for cause in causes if cause.objects != (place.name,) for line in _chain(cause, 0))
    names = dict.fromkeys((*(name for _, f in found for name in f.blames), *holders))
    return replace(_of_servers(names, view), lines=tuple(lines), empty="no server is named for it")


def _chain(cause: Explanation, depth: int) -> Iterator[str]:
    yield f"{'  ' * depth}because {cause.code} {', '.join(cause.objects[:3])}: {cause.detail}"
    for further in cause.because:
        yield from _chain(further, depth + 1)


def _servers(place: Place, view: View) -> Page:
    if place.subject not in view.states:
        return Page(empty="not known: its servers could not be read")
    component, state = view.states[place.subject]
    return _of_servers(component.serving(state), view)


def _of_servers(names: Iterable[str], view: View) -> Page:
    serving = {name: up for component, state in view.states.values() for name, up in component.serving(state).items()}
    blamed: dict[str, dict[str, Finding]] = {}
    for result, finding in _findings(view, ""):
        for name in finding.blames:
            blamed.setdefault(name, {}).setdefault(result.code, finding)
    rows = []
    for name in names:
        found = blamed.get(name, {})
        serves = {True: "yes", False: "no", None: "not known"}[serving[name]] if name in serving else "-"
        rows.append(
            Row(
                key=name,
                cells=(name, serves, ", ".join(found) or "-"),
                severity=worst(f.severity for f in found.values()) if found else None,
                opens=log_of(name),
                server=name,
                detail=tuple(_line(f.severity, f"{code} {f.object}: {f.detail}") for code, f in found.items()),
            )
        )
    return Page(columns=("server", "serves", "blamed by"), rows=rows)


def log_of(server: str) -> Place | None:
    """The log of an instance. A host, `cluster/host`, has none of its own."""
    parts = server.split("/")
    return Place("log", "/".join(parts[:2]), server) if len(parts) > 2 else None


def _list(place: Place, view: View) -> Page:
    if place.subject not in view.states:
        return Page(empty="not known: its servers could not be read")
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
    """Raises BdopsError where the state does not have it."""
    report = listing.report(state)
    if not report.tables:
        raise BdopsError(report.summary)
    return report.tables[0]


def _key(listing: Listing[Any], table: Table, row: Values) -> str:
    return listing.key(row) if listing.key else str(row.get(table.columns[0].key))


def _facts(table: Table, row: Values) -> str:
    told = (c for c in table.columns if row.get(c.key) not in (None, "", [], ()))
    return "; ".join(f"{c.title or c.key}: {format_cell(row[c.key], c.unit)}" for c in told)


def _jobs(place: Place, view: View) -> Page:
    rows: Sequence[Row] = [
        Row(
            key=j.job,
            cells=(j.job, j.status, j.progress),
            severity=None if j.status == "running" else Severity.WARNING,
            detail=tuple(filter(None, (j.progress, j.in_hand, f"bdops jobs show {quote(j.job)}"))),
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
