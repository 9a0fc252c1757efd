"""The full-screen view of `bdops watch`, with the keys of k9s. `screen_pages` supplies the content."""

from __future__ import annotations

import asyncio
import signal
import threading
from collections import deque
from collections.abc import Callable, Iterable
from contextlib import AbstractContextManager, ExitStack, suppress
from dataclasses import dataclass
from typing import ClassVar

from rich.text import Text
from textual import events
from textual.app import App, ComposeResult, SuspendNotSupported
from textual.binding import Binding, BindingType
from textual.widget import Widget
from textual.widgets import DataTable, RichLog, Static

from bdops.diagnosis.causes import Causation
from bdops.errors import BdopsError, Terminated
from bdops.render import screen_texts as texts
from bdops.render.screen_pages import (
    Page,
    Place,
    Row,
    ancestors,
    build_page,
    destinations,
    first_place,
    log_place,
    tabs,
    text_matcher,
)
from bdops.render.watch import View

LOOK_EVERY_S = 0.5
KEPT_LINES = 2000

PAGE_WAIT_S = 0.5
"""How long keys that were typed ahead wait for a page to load."""

_MOVES = {
    "j,down": ("cursor_down", "scroll_down"),
    "k,up": ("cursor_up", "scroll_up"),
    "g,home": ("scroll_top", "scroll_home"),
    "G,end": ("scroll_bottom", "scroll_end"),
    "ctrl+f,pagedown": ("page_down", "page_down"),
    "ctrl+b,pageup": ("page_up", "page_up"),
}
"""Each key's action in a table and in a text view."""
_ACTIONS = {
    "ctrl+c": "interrupt", "q": "quit", "enter": "enter", "escape": "leave", "slash": "ask('/')", "colon": "ask(':')",
    "question_mark": "text('help')", "d": "text('describe')", "l": "log", "s": "shell_or_hold", "w": "wrap",
    "p": "service_log", "r,ctrl+r": "check_now", "ctrl+z": "only_bad", **{str(n): f"tab({n})" for n in range(10)},
    **{key: f"move{actions}" for key, actions in _MOVES.items()},
}  # fmt: skip


@dataclass(frozen=True, slots=True, kw_only=True)
class Sources:
    """The callbacks through which the screen uses the rest of bdops.

    `look` returns the latest view immediately, or None to exit. `follow` streams a server's or service's log from a
    thread while its context is open: first the source, then each line, or an exception. `log_in` runs a shell. The last
    two raise BdopsError.
    """

    look: Callable[[], View | None]
    check_now: Callable[[], None]
    causation: Causation
    follow: Callable[[str, bool, Callable[[object], None]], AbstractContextManager[None]]
    log_in: Callable[[str], None]


@dataclass(slots=True)
class _Visit:
    """A page in the navigation history, with its filter and selected row."""

    place: Place
    wanted: str = ""
    chosen: str | None = None


class WatchApp(App[BaseException | None]):
    """The screen. Its result is the exception that the command must raise after Ctrl-C, a signal or a bug."""

    ENABLE_COMMAND_PALETTE = False
    AUTO_FOCUS = "DataTable"
    CSS = """
    #head { max-height: 2; }
    #tabs, #foot, #jobs { text-wrap: nowrap; text-overflow: ellipsis; }
    #lines { max-height: 42%; border-top: solid ansi_bright_black; }
    #foot { dock: bottom; }
    #detail { max-height: 30%; border-top: solid ansi_bright_black; }
    DataTable, RichLog { height: 1fr; min-height: 3; max-height: 100%; scrollbar-size: 0 1; background: transparent; }
    DataTable > .datatable--header { background: transparent; color: ansi_default; text-style: bold; }
    DataTable > .datatable--cursor, DataTable:focus > .datatable--cursor {
        background: ansi_default; color: ansi_default; text-style: reverse;
    }
    """
    # With priority, each key takes effect before the next is dispatched. Over a slow link they arrive together.
    BINDINGS: ClassVar[list[BindingType]] = [Binding(key, action, priority=True) for key, action in _ACTIONS.items()]

    def __init__(self, sources: Sources) -> None:
        super().__init__(ansi_color=True)
        self.animation_level = "none"
        self._sources = sources
        self._view = View(survey=None, age_s=0.0, is_checking=True, jobs=())
        self._history = [_Visit(Place("clusters"))]
        self._page = Page()
        self._rows: tuple[Row, ...] = ()
        self._drawn: object = None
        """The table's content, which is redrawn only when it changes."""
        self._turn = 0
        self._typed = self._message = self._text = self._source = ""
        self._only_bad = self._is_wider = self._is_held = self._of_service = False
        self._following = ExitStack()
        self._arrived: deque[object] = deque(maxlen=KEPT_LINES)
        self._kept: deque[str] = deque(maxlen=KEPT_LINES)

    def compose(self) -> ComposeResult:
        self._table = DataTable[Text](cursor_type="row", cell_padding=1)
        self._lines = RichLog(max_lines=KEPT_LINES, min_width=1, wrap=True)
        self._frame = {id: Static(id=id) for id in ("head", "tabs", "lines", "detail", "jobs", "foot")}
        around = list(self._frame.values())
        yield from (*around[:3], self._table, self._lines, *around[3:])

    def on_mount(self) -> None:
        if threading.current_thread() is threading.main_thread():
            loop = asyncio.get_running_loop()
            loop.add_signal_handler(signal.SIGINT, self.action_interrupt)
            for number in (signal.SIGTERM, signal.SIGHUP):
                loop.add_signal_handler(number, lambda: self.exit(Terminated()))
        self._look()
        self._arrive()
        self.set_interval(LOOK_EVERY_S, self._look)

    def on_unmount(self) -> None:
        self._following.close()

    def on_resize(self) -> None:
        self.call_after_refresh(self._draw)

    def _handle_exception(self, error: Exception) -> None:
        """Exit with the error. Textual would print a traceback with all variables, and exit with 0."""
        if self.is_running:  # A final tick may run after the widgets are gone.
            self.exit(error)

    @property
    def _current(self) -> _Visit:
        return self._history[-1]

    @property
    def _row(self) -> Row | None:
        at = self._table.cursor_row
        return self._rows[at] if self._table.display and 0 <= at < len(self._rows) else None

    def _look(self) -> None:
        before, view = self._view, self._sources.look()
        if view is None:
            self.exit()
            return
        self._view = view
        if before.survey is None and len(self._history) == 1 and (first := first_place(view)):
            self._open(first)
        elif view.survey is not before.survey or (self._current.place.kind == "jobs" and view.jobs != before.jobs):
            self._make_page()
        self._take_lines()
        self._draw_frame()

    def _arrive(self) -> None:
        """Show the last page of the navigation history."""
        self._following.close()
        self._text, self._page, self._rows, self._drawn = "", Page(empty="reading..."), (), None
        self._table.clear(columns=True)
        if self._current.place.kind == "log":
            self._follow()
        self._draw()
        self._make_page(PAGE_WAIT_S)
        self.set_focus(self._body)

    def _make_page(self, wait_s: float = 0.0) -> None:
        """Build the page in a thread, because a filter may scan a million partitions."""
        self._turn += 1
        if self._current.place.kind == "log":
            return
        turn, here, view, loop = self._turn, self._current, self._view, asyncio.get_running_loop()
        made: list[Page] = []

        def make() -> None:
            try:
                page = build_page(
                    here.place, view, self._sources.causation, wanted=here.wanted, only_bad=self._only_bad
                )
            except Exception as e:
                page = Page(empty=texts.error_line(e))
            made.append(page)
            with suppress(RuntimeError):  # The screen has been closed.
                loop.call_soon_threadsafe(self.call_later, take)

        def take() -> None:
            if made and turn == self._turn:
                self._page = made.pop()
                self._draw()

        thread = threading.Thread(target=make, name="page", daemon=True)
        thread.start()
        thread.join(wait_s)
        take()

    @property
    def _body(self) -> Widget:
        return self._lines if self._text or self._current.place.kind == "log" else self._table

    def _draw(self) -> None:
        self._table.display, self._lines.display = self._body is self._table, self._body is self._lines
        page, width = self._page, self.size.width
        rows = tuple(page.rows)
        if self._drawn != (shown := (page.columns, [(r.key, r.cells, r.severity) for r in rows], width)):
            self._drawn, self._is_wider, left = shown, False, self._table.scroll_x
            self._table.clear(columns=True)
            if rows:
                titles, cells, self._is_wider = texts.lay_out(page.columns, rows, width - 1)
                for title, *below in zip(titles, *cells, strict=True):
                    # Textual measures columns later, and leaves the cells that it has drawn by then truncated.
                    self._table.add_column(title, width=max(text.cell_len for text in (title, *below)))
                self._table.add_rows(cells)
                self._table.move_cursor(row=next((n for n, r in enumerate(rows) if r.key == self._current.chosen), 0))
                self._table.scroll_x = left
        self._rows = rows
        self._draw_frame()

    def _draw_frame(self) -> None:
        here, row, is_table = self._current, self._row, self._body is self._table
        if here.place.kind == "log":
            second = texts.log_head(here.place.name, self._source, is_held=self._is_held)
        else:
            second = texts.tabs_line(tabs(here.place.subject, self._view), here.place)
        notes = texts.notes(self._page, here.wanted, only_bad=self._only_bad, is_wider=is_table and self._is_wider)
        keys = texts.keys(self._text or here.place.kind, row)
        for id, text in {
            "head": texts.head(self._view),
            "tabs": second,
            "lines": texts.lines((*self._page.lines, *(() if self._rows else (self._page.empty,))) if is_table else ()),
            "detail": texts.lines(row.detail if row and here.place.kind != "object" else ()),
            "jobs": texts.jobs(() if here.place.kind == "jobs" else self._view.jobs),
            "foot": texts.foot([v.place.title for v in self._history], notes, self._message, self._typed, keys),
        }.items():
            widget = self._frame[id]
            widget.display = bool(text)
            if widget.content != text:
                widget.update(text)

    def _write(self, lines: Iterable[str], *, at_end: bool) -> None:
        width = self.size.width - 1 if self._lines.wrap else None
        for line in lines:
            self._lines.write(texts.log_line(line), width=width, shrink=self._lines.wrap, scroll_end=at_end)

    def _follow(self) -> None:
        self._following.close()
        # Use a new queue, because the previous log's thread may still deliver a line.
        self._arrived = deque(maxlen=KEPT_LINES)
        self._kept.clear()
        self._lines.clear()
        self._source, self._is_held = "connecting...", False
        try:
            log = self._sources.follow(self._current.place.name, self._of_service, self._arrived.append)
            self._following.enter_context(log)
        except BdopsError as e:
            self._arrived.append(e)

    def _take_lines(self) -> None:
        if self._current.place.kind != "log" or self._text or self._is_held:
            return
        new: list[str] = []
        for what in [self._arrived.popleft() for _ in range(len(self._arrived))]:
            if isinstance(what, str):
                self._kept.append(what)
                new += filter(text_matcher(self._current.wanted), [what])
            elif isinstance(what, Exception):
                self._source = "not followed"
                new.append(texts.error_line(what))
            else:
                self._source = str(what)
        self._write(new, at_end=self._lines.is_vertical_scroll_end)

    def _draw_log(self) -> None:
        self._lines.clear()
        self._write(filter(text_matcher(self._current.wanted), self._kept), at_end=True)

    def _open(self, place: Place) -> None:
        self._history.append(_Visit(place))
        self._message, self._of_service = "", False
        self._arrive()

    def _jump(self, place: Place) -> None:
        self._history = [_Visit(each) for each in ancestors(place)]
        self._open(place)

    def _show_message(self, message: str) -> None:
        self._message = message
        self._draw_frame()

    def on_data_table_row_highlighted(self) -> None:
        if row := self._row:
            self._message = self._message if row.key == self._current.chosen else ""
            self._current.chosen = row.key
        self._draw_frame()

    async def action_move(self, in_table: str, in_lines: str) -> None:
        await self._body.run_action(in_table if self._body is self._table else in_lines)
        self.on_data_table_row_highlighted()

    def action_enter(self) -> None:
        if (row := self._row) and row.opens:
            self._open(row.opens)

    def action_leave(self) -> None:
        """Close one thing: the text view, else the filter, else the page."""
        self._message = ""
        if self._text:
            self._text = ""
            self._draw()
            self._draw_log()
            self.set_focus(self._body)
        elif self._current.wanted:
            self._filter("")
        elif len(self._history) > 1:
            self._history.pop()
            self._arrive()

    def action_ask(self, sign: str) -> None:
        if not self._text:
            self._typed, self._message = sign + (self._current.wanted if sign == "/" else ""), ""
            self._draw_frame()

    async def on_event(self, event: events.Event) -> None:
        """Send every key except Ctrl-C to the input line while it is open."""
        if self._typed and isinstance(event, events.Key) and event.key != "ctrl+c":
            self._type(event.key, event.character if event.is_printable else None)
        elif self._typed and isinstance(event, events.Paste):
            self._type("", event.text.strip())
        else:
            await super().on_event(event)

    def _type(self, key: str, text: str | None) -> None:
        sign, line = self._typed[0], self._typed[1:]
        line = {"backspace": line[:-1], "ctrl+u": "", "escape": ""}.get(key, line + (text or ""))
        self._typed = "" if key in ("enter", "escape") else sign + line
        # Redrawing a log is slow, so filter it only when the input is complete.
        if sign == "/" and (self._current.place.kind != "log" or not self._typed):
            self._filter(line)
        elif key == "enter" and line.strip():
            self._go(line.strip())
        self._draw_frame()

    def _filter(self, wanted: str) -> None:
        self._current.wanted = wanted
        if self._current.place.kind == "log":
            self._draw_log()
        self._make_page(0.0 if self._typed else PAGE_WAIT_S)
        self._draw_frame()

    def _go(self, word: str) -> None:
        known = destinations(self._current.place, self._view)
        if word in ("q", "q!", "quit"):
            self.exit()
        elif place := known.get(word) or next((known[name] for name in known if name.startswith(word)), None):
            self._jump(place)
        else:
            self._show_message(f"there is no page {word}. Press ? for the list")

    def action_tab(self, number: int) -> None:
        for place in tabs(self._current.place.subject, self._view)[number : number + 1]:
            self._jump(place)

    def action_text(self, which: str) -> None:
        """Show the key help, or the selected row's details, in a scrollable view."""
        if which == "help":
            lines = texts.help_lines(destinations(self._current.place, self._view))
        elif self._body is self._table:
            lines = [*self._page.lines, *((self._row.key, *self._row.detail) if self._row else ())]
        else:
            return
        self._text, self._lines.wrap = which, True
        self._draw()
        self._lines.clear()
        self._write(lines, at_end=False)
        self.set_focus(self._lines)

    def action_log(self) -> None:
        if self._body is self._table:
            place = log_place(self._row.server) if self._row and self._row.server else None
            if place:
                self._open(place)
            else:
                self._show_message("this row names no server with a log")

    def action_shell_or_hold(self) -> None:
        """Open a shell, or in a log toggle scrolling, as k9s does."""
        if self._current.place.kind == "log":
            self._is_held = not self._is_held
            self._draw_frame()
        elif self._row and self._row.server:
            self._show_message(self._shell(self._row.server))
        else:
            self._show_message("this row names no host")

    def _shell(self, server: str) -> str:
        """Run a shell. Return the error message, or "" on success."""
        with suppress(SuspendNotSupported), self.suspend():
            try:
                self._sources.log_in(server)
            except BdopsError as e:
                return e.message
        return ""

    def action_wrap(self) -> None:
        if self._current.place.kind == "log" and not self._text:
            self._lines.wrap = not self._lines.wrap
            self._draw_log()

    def action_service_log(self) -> None:
        if self._current.place.kind == "log" and not self._text:
            self._of_service = not self._of_service
            self._follow()

    def action_check_now(self) -> None:
        self._sources.check_now()
        self._look()

    def action_only_bad(self) -> None:
        self._only_bad = not self._only_bad
        self._make_page()

    def action_interrupt(self) -> None:
        self.exit(KeyboardInterrupt())
