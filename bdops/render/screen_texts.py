"""The text around and inside the tables of `bdops watch`. All server text is sanitized here."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

from rich.cells import cell_len
from rich.text import Text

from bdops.checks.model import Severity
from bdops.core.sanitize import sanitize
from bdops.core.units import format_duration
from bdops.errors import BdopsError
from bdops.render.screen_pages import MAX_ROWS, Page, Place, Row, log_place
from bdops.render.summary import summary_line
from bdops.render.watch import JobLine, View

_STYLES = {Severity.OK: "green", Severity.WARNING: "yellow", Severity.CRITICAL: "bold red", Severity.UNKNOWN: "magenta"}
WIDEST, NARROWEST_LAST = 40, 12
"""The width limits of the columns after the first. The last column gets the remaining space."""
PADDING = 2
SHOWN_JOBS = 3

PROMPT_HELP = {
    "/": "text or a regular expression; ! before it hides what matches",
    ":": "kafka, partitions, checks, jobs, q",
}
KEYS = (
    ("Enter", "open the selected row"),
    ("Esc", "go back; end the filter"),
    ("j k, arrows", "move; left and right show more columns"),
    ("g G", "go to the first or the last row"),
    ("Ctrl-F Ctrl-B", "go a page down or up"),
    ("0 to 9", "show another list of this component"),
    ("/", "filter: text or a regular expression; /!text hides"),
    ("Ctrl-Z", "show only rows with problems"),
    (":", "go to a page by its name"),
    ("d", "describe the selected row"),
    ("l", "follow the log of the row's server"),
    ("s", "open a shell on its host; in a log: pause or continue"),
    ("w", "in a log: toggle line wrapping"),
    ("p", "in a log: switch between the server and service manager logs"),
    ("r, Ctrl-R", "check now"),
    ("q, :q, Ctrl-C", "quit"),
)


def head(view: View) -> Text:
    """Return the overall status and its age."""
    if view.survey is None:
        return Text(sanitize(view.error), style="bold red") if view.error else Text("checking for the first time...")
    state = "checking..." if view.is_checking else f"checked {format_duration(max(1, int(view.age_s)))} ago"
    if view.error:
        return Text(f"the last check failed, so this is old: {sanitize(view.error)}", style="bold red")
    return Text.assemble((sanitize(summary_line(view.survey)), _STYLES[view.survey.severity]), (f" ({state})", "dim"))


def tabs_line(pages: Sequence[Place], here: Place) -> Text:
    """Return a component's tabs, each with its key."""
    text = Text()
    for number, place in enumerate(pages[:10]):
        is_here = (place.kind, place.name) == (here.kind, here.name)
        text.append(f"{number} {place.name or place.kind}", style="bold reverse" if is_here else "dim").append("  ")
    return text


def log_head(server: str, source: str, *, is_held: bool) -> Text:
    return Text.assemble(
        ("PAUSED: s continues  " if is_held else "", "bold"), (server, "bold"), (f" {sanitize(source)}", "dim")
    )


def lines(texts: Iterable[str]) -> Text:
    """Join lines, coloring a leading severity."""
    text = Text("\n").join(
        Text(sanitize(line), style="dim" if line.startswith("hint: ") else "") for line in texts if line
    )
    for severity, style in _STYLES.items():
        text.highlight_regex(rf"(?m)^{severity.value.upper()}\b", style)
    return text


def log_line(line: str) -> Text:
    text = Text(sanitize(line.expandtabs(4)))
    text.highlight_regex(r"\b(ERROR|FATAL)\b", "bold red")
    text.highlight_regex(r"\bWARN(ING)?\b", "yellow")
    return text


def jobs(job_lines: Sequence[JobLine]) -> Text:
    """Return a line for each of the newest jobs. The long ID comes last, and `:jobs` shows it in full."""
    rows = [", ".join(filter(None, (f"job {j.status}", j.progress, j.current, j.job))) for j in job_lines]
    if len(rows) > SHOWN_JOBS:
        rows[SHOWN_JOBS - 1 :] = [f"and {len(rows) - SHOWN_JOBS + 1} more jobs: :jobs shows all"]
    return Text("\n".join(map(sanitize, rows)), "cyan")


def notes(page: Page, wanted: str, *, only_bad: bool, is_wider: bool) -> list[str]:
    """Return the notes on what the page omits."""
    candidates = {
        f"/{wanted}": wanted,
        "only problems": only_bad,
        f"first {MAX_ROWS}; / searches all": page.has_more,
        "more columns ->": is_wider,
    }
    return [note for note, holds in candidates.items() if holds]


def keys(kind: str, row: Row | None) -> str:
    """Return the keys that apply on this page."""
    if kind in ("help", "describe"):
        return "Esc back  j k scroll  q quits"
    if kind == "log":
        return "Esc back  / filter  s hold  w wrap  p service's log  ? help  q quits"
    of_row = (
        row and row.opens and row.opens.kind != "log" and "Enter open",
        row and row.server and log_place(row.server) and "l log",
        row and row.server and "s shell",
    )
    return "  ".join((*(key for key in of_row if key), "d describe  Esc back  / filter  ? help  q quits"))


def foot(path: Sequence[str], page_notes: Sequence[str], message: str, typed: str, usable: str) -> Text:
    """Return the breadcrumbs, and below them the keys, a message or the input line."""
    steps = " > ".join(path if len(path) <= 4 else ("...", *path[-3:]))
    first = Text.assemble(
        (sanitize(steps), "bold"), (sanitize("".join(f"  [{note}]" for note in page_notes)), "yellow")
    )
    second = Text(sanitize(message), "bold red") if message else Text(usable, "dim")
    if typed:
        second = Text.assemble(sanitize(typed), (" ", "reverse"), (f" {PROMPT_HELP.get(typed, '')}", "dim"))
    return Text("\n").join((first, second))


def help_lines(destinations: Mapping[str, Place]) -> list[str]:
    words = ", ".join(word for word in destinations if "/" not in word)
    return [*(f"{key:<14} {does}" for key, does in KEYS), "", f"After `:`, type the start of one of these: {words}"]


def error_line(error: Exception) -> str:
    if isinstance(error, BdopsError):
        return f"ERROR {error.message}" + (f" (hint: {error.hint})" if error.hint else "")
    return f"ERROR internal error: {type(error).__name__}: {error}"


def lay_out(columns: Sequence[str], rows: Sequence[Row], width: int) -> tuple[list[Text], list[list[Text]], bool]:
    """Return the titles and cells for a screen width, and whether they still overflow it."""
    cells = [[sanitize(cell) for cell in row.cells] for row in rows]
    widths, overflows = _column_widths(columns, cells, width)

    def cell(text: str, n: int, row: Row) -> Text:
        severity = row.severity
        is_marked = severity and (text == severity.value or (n == 0 and severity is not Severity.OK))
        made = Text(text, style=_STYLES[severity] if severity and is_marked else "", no_wrap=True)
        made.truncate(widths[n], overflow="ellipsis")
        return made

    made = [[cell(each[n], n, row) for n in widths] for each, row in zip(cells, rows, strict=True)]
    return [Text(columns[n].upper()) for n in widths], made, overflows


def _column_widths(columns: Sequence[str], cells: Sequence[Sequence[str]], width: int) -> tuple[dict[int, int], bool]:
    """Fit the columns. Empty ones are dropped if space is short, and the first is cut only if it fills the screen."""
    whole = {n: max(len(title), *(cell_len(row[n]) for row in cells)) for n, title in enumerate(columns)}
    if sum(whole.values()) + PADDING * len(whole) > width:
        whole = {n: w for n, w in whole.items() if n == 0 or any(row[n] not in ("-", "") for row in cells)}
    widths = {n: min(w, WIDEST if n else max(WIDEST, width - NARROWEST_LAST)) for n, w in whole.items()}
    last = max(widths)
    left = width - PADDING * len(widths) - sum(w for n, w in widths.items() if n != last)
    if left >= max(NARROWEST_LAST, len(columns[last])):
        widths[last] = left
    return widths, widths[last] > left
