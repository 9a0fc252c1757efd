"""The screen of `bdops watch`, on saved states, driven by its keys."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from itertools import islice
from pathlib import Path
from typing import Any

import pytest
from textual.pilot import Pilot

from bdops.checks.model import Severity
from bdops.cli.checking import saved_observation
from bdops.collect.survey import check_states
from bdops.components.kafka.state import Group
from bdops.registry import COMPONENTS, causation, component
from bdops.render.screen import Sources, WatchApp
from bdops.render.screen_pages import MAX_ROWS, Place, build_page, tabs, text_matcher
from bdops.render.watch import JobLine, View
from tests.support.kafka import builders
from tests.support.sample_states import states

UNIT = Path(__file__).parents[1] / "components"
BROKER_DOWN = UNIT / "kafka/data/broker_down.json"


def view_of(*files: Path) -> View:
    seen = saved_observation(files)
    return View(survey=seen.survey, states=seen.states, age_s=1, is_checking=False, jobs=())


def view_of_state(state: Any, system: str = "kafka") -> View:
    both = (component(system), state)
    return View(
        survey=check_states([both]), states={f"{state.cluster}/{system}": both}, age_s=1, is_checking=False, jobs=()
    )


@dataclass
class Person:
    """A user at the screen, with the logs that are being followed."""

    view: View
    pilot: Pilot[Any] = field(init=False)
    logs: dict[str, Callable[[object], None]] = field(default_factory=dict)

    @contextmanager
    def follow(self, server: str, of_service: bool, on_line: Callable[[object], None]) -> Iterator[None]:
        self.logs[server] = on_line
        yield
        del self.logs[server]

    async def sees(self, *wanted: str, after: str = "", without: str | None = None) -> str:
        """Press the keys, and wait until the screen shows all expected texts."""
        await self.pilot.press(*after.split())
        deadline = time.monotonic() + 20
        while True:
            await self.pilot.pause(0.02)
            text = "\n".join(strip.text for strip in self.pilot.app.screen._compositor.render_strips())
            if all(word in text for word in wanted) and (without is None or without not in text):
                return text
            assert time.monotonic() < deadline, f"{wanted}, without {without}:\n{text}"


def at_the_screen(view: View, does: Callable[[Person], Awaitable[Any]], width: int = 80) -> None:
    person = Person(view)
    sources = Sources(
        look=lambda: person.view, check_now=lambda: None, causation=causation(), follow=person.follow, log_in=print
    )
    app = WatchApp(sources)

    async def run() -> None:
        async with app.run_test(size=(width, 24)) as person.pilot:
            await does(person)

    asyncio.run(run())
    assert app.return_value is None
    assert not person.logs


@pytest.mark.parametrize("width", [80, 120])
def test_from_the_cluster_to_the_log_of_the_broker_that_a_partition_lacks(width: int) -> None:
    async def does(person: Person) -> None:
        await person.sees("prod/kafka  critical", "clusters > prod")
        await person.sees("KAFKA_BROKER_FENCED", "4 partitions", after="enter")
        await person.sees("KAFKA_UNDER_REPLICATED", without="FENCED", after="slash r _ r e p enter")
        await person.sees("orders-1", "hint:", after="enter")
        await person.sees("in sync: 3,2", "because KAFKA_", "prod/kafka/node4  no", after="slash o r d enter enter")
        await person.sees("> log", after="enter")
        for line in ("INFO all is well", "ERROR the disk is full"):
            person.logs["prod/kafka/node4"](line)
        await person.sees("all is well", "the disk is full")
        await person.sees("the disk is full", without="all is well", after="slash e r r enter")
        await person.sees("all is well", after="escape")
        await person.sees("because KAFKA_", after="escape")
        assert not person.logs

    at_the_screen(view_of(BROKER_DOWN), does, width)


def test_a_colon_and_numbers_lead_to_the_lists_of_each_system() -> None:
    async def does(person: Person) -> None:
        await person.sees("prod > es > shards", "UNASSIGNED", after="colon s h enter")
        await person.sees("only problems", without="STARTED", after="ctrl+z")
        await person.sees("prod > kafka > topics", after="ctrl+z colon k a enter 3")
        await person.sees("orders-3", without="__consumer_offsets-0", after="slash o r d enter enter")
        await person.sees("there is no page x", after="colon x enter")
        await person.sees("Ctrl-Z", "partitions", after="question_mark")
        await person.sees("CLUSTER", after="escape " * 6)

    at_the_screen(view_of(BROKER_DOWN, UNIT / "es/data/red.json"), does)


def test_a_new_check_keeps_the_chosen_row_and_jobs_are_on_every_page() -> None:
    async def does(person: Person) -> None:
        await person.sees("partition: orders-2", after="enter 4 j j")
        job = JobLine(job="20260301-kafka-restart-abc", status="running", progress="wave 2 of 4", current="")
        person.view = replace(view_of(BROKER_DOWN), jobs=(job,))
        await person.sees("under-repl", "partition: orders-2", "job running, wave 2 of 4, 20260301-kafka-restart")

    at_the_screen(view_of(UNIT / "kafka/data/healthy.json"), does)


def test_names_from_servers_are_neither_codes_nor_markup() -> None:
    ((_, state),) = view_of(BROKER_DOWN).states.values()
    sample = replace(state.group_samples[-1], offsets={"[/b]\x1b[2J": {"orders-0": (1, 5)}})
    state = replace(state, groups=(Group(name="[/b]\x1b[2J", state="Stable"),), group_samples=(sample,))

    async def does(person: Person) -> None:
        await person.sees("[/b]\\x1b[2J", without="\x1b", after="enter 5")
        await person.sees("> [/b]\\x1b[2J", without="\x1b", after="enter")

    at_the_screen(view_of_state(state), does)


def test_a_long_list_is_cut_and_the_filter_finds_what_is_beyond() -> None:
    view = view_of_state(builders.cluster(4, builders.topic("big", *[(1, 2, 3)] * (2 * MAX_ROWS))))
    place = Place("list", "prod/kafka", "partitions")
    whole = build_page(place, view, causation())
    assert (len(tuple(whole.rows)), whole.has_more) == (MAX_ROWS, True)
    assert [row.key for row in build_page(place, view, causation(), wanted="^big-999$").rows] == ["big-999"]


@pytest.mark.parametrize(
    ("wanted", "matches"), [("", True), ("LOGS[2]", True), ("lo.s", True), ("[", True), ("!logs", False), ("x", False)]
)
def test_a_filter_is_text_or_a_regular_expression(wanted: str, matches: bool) -> None:
    assert text_matcher(wanted)("logs[2] primary") is matches


@pytest.mark.parametrize("name", COMPONENTS)
def test_every_page_of_sample_states_can_be_built(name: str) -> None:
    known, with_servers = causation(), set()
    for _, state in islice(states(name, odd=False), 12):
        view = view_of_state(state, name)
        (subject,) = view.states
        for tab in tabs(subject, view):
            rows = tuple(build_page(tab, view, known).rows)
            with_servers |= {tab.name for row in rows if row.server}
            for row in [r for r in rows if r.severity is not Severity.OK and r.opens and r.opens.kind != "log"][:3]:
                assert row.opens is not None
                build_page(row.opens, view, known)
    assert component(name).lists[0].name in with_servers
