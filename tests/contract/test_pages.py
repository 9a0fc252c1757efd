"""`--html FILE`: what the pages say, and how they look in a real browser."""

from __future__ import annotations

import json
import os
import re
from collections.abc import Iterator
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest

from bdops.checks.model import CheckResult, Severity
from bdops.cli.check_history import record_run
from bdops.cli.html_output import write_check_page
from bdops.cli.session import Session
from bdops.plugin.component import Observation
from bdops.render.html.checks import racks_of
from tests.support import requirements
from tests.support.cli import bdops
from tests.support.pages import NOW, SECRET, UNIT, plan_of, survey_of, write_pages
from tests.support.startup import loaded

DOWN = str(UNIT / "kafka/data/two_brokers_down.json")
PAGES = ("hostile-check", "large-check", "hostile-plan", "large-plan", "hostile-job", "why", "figures")


@pytest.fixture(scope="module")
def pages(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Path]:
    return write_pages(tmp_path_factory.mktemp("pages"))


def words_of(page: Path) -> str:
    return " ".join(re.sub(r"<style>.*</style>|<[^>]*>", " ", page.read_text(), flags=re.DOTALL).split())


def test_a_page_changes_neither_the_output_nor_the_exit_code(tmp_path: Path) -> None:
    page = tmp_path / "check.html"
    without, written = (bdops("check", "--state", DOWN, *more, home=tmp_path) for more in ((), ("--html", str(page))))
    assert (written.returncode, written.stdout) == (2, without.stdout)
    assert "common cause: rack prod/rack:r2" in words_of(page)
    assert "No earlier run is recorded" in words_of(page)


def test_an_error_takes_the_place_of_an_older_page(tmp_path: Path) -> None:
    page = tmp_path / "check.html"
    page.write_text("all is well")
    assert bdops("check", "--html", str(page), home=tmp_path).returncode == 3
    assert "INVENTORY_MISSING" in words_of(page)


@pytest.mark.parametrize(
    ("argv", "words"),
    [(("--html", "/no/such/folder/x.html"), "cannot be written"), (("--plan-out", "x.json"), "Add --dry-run")],
)
def test_an_unwritable_file_is_reported_before_any_work(argv: tuple[str, ...], words: str, tmp_path: Path) -> None:
    done = bdops("zk", "restart", "--yes", *argv, home=tmp_path)
    assert (done.returncode, words in done.stderr) == (2, True), done.stderr


def test_nothing_of_the_pages_is_imported_without_the_option() -> None:
    assert not [m for m in loaded("check", "--state", DOWN) if m.startswith(("jinja2", "bdops.render.html"))]


def test_a_check_is_held_against_the_last_recorded_run(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("BDOPS_STATE_DIR", str(tmp_path))
    now, page = survey_of(6), tmp_path / "check.html"
    well = replace(now.results[0], severity=Severity.OK, objects=())
    record_run(Observation(replace(now, taken_at=NOW - timedelta(hours=2))), {"prod/kafka"})
    record_run(
        Observation(replace(now, results=(well, *now.results[1:]), taken_at=NOW - timedelta(hours=1))), {"prod/kafka"}
    )
    write_check_page(Session(html=page), now, {"prod/kafka"})
    assert "recorded run of 2026-12-01 02:00:00 UTC. ok → critical KAFKA_BROKER_FENCED" in words_of(page)


def test_a_host_is_green_only_where_checks_had_answers() -> None:
    def colours(survey: Any) -> list[str]:
        return [host.severity.value for rack in racks_of(survey) for host in rack.hosts]

    assert colours(survey_of(4)) == ["ok", "critical", "warning", "ok"]
    silent = CheckResult(code="KAFKA_DISK", severity=Severity.UNKNOWN, subject="prod/kafka", summary="not known")
    assert colours(replace(survey_of(4), results=(silent,))) == ["unknown"] * 4


@pytest.mark.parametrize("name", [name for name in PAGES if name.startswith("hostile")])
def test_the_words_of_servers_are_text_and_their_secrets_are_hidden(pages: dict[str, Path], name: str) -> None:
    text = pages[name].read_text()
    assert "&lt;script&gt;" in text
    assert [bad for bad in ("<img", "<script", "<i>", "\u202e", "\x1b", SECRET) if bad in text] == []


def test_a_plan_has_its_digest_and_a_job_its_proofs(pages: dict[str, Path]) -> None:
    assert plan_of(1000).digest in words_of(pages["large-plan"])
    assert "1000 brokers, the largest first. Before: 160.0 GiB to 928.0 GiB" in words_of(pages["large-plan"])
    for text in (
        "1 of 4 steps done",
        "safety check passed before restart",
        "verified restart",
        "still active",
        "not started",
    ):
        assert text in words_of(pages["hostile-job"])


def test_a_thousand_hosts_fit_into_a_mail(pages: dict[str, Path]) -> None:
    assert pages["large-check"].read_text().count('title="node') == 1000
    assert max(page.stat().st_size for page in pages.values()) < 1_000_000


# In a browser -----------------------------------------------------------------------------------------------

MEASURE = """
const folded = document.documentElement.scrollHeight, closed = document.querySelectorAll("details:not([open])");
closed.forEach(one => one.open = true);
const numbers = colour => colour.match(/[\\d.]+/g).map(Number);
const light = colour => {
  const [r, g, b] = numbers(colour).map(c => (c /= 255) <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4);
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
};
const behind = one => {
  const colour = getComputedStyle(one).backgroundColor;
  return numbers(colour)[3] === 0 ? behind(one.parentElement) : colour;
};
const width = document.documentElement.clientWidth, wide = new Set(), faint = new Set();
for (const one of document.body.querySelectorAll("*")) {
  const name = `${one.tagName}.${one.getAttribute("class")}`, box = one.getBoundingClientRect();
  if (box.right > width || (one.clientWidth && one.scrollWidth > one.clientWidth + 1)) wide.add(name);
  const style = getComputedStyle(one), isBar = one.tagName === "rect";
  if (isBar || [...one.childNodes].some(node => node.nodeType === Node.TEXT_NODE && node.data.trim())) {
    const [low, high] = [light(isBar ? style.fill : style.color), light(behind(one))].sort((a, b) => a - b);
    if ((high + 0.05) / (low + 0.05) < (isBar ? 3 : 4.5)) faint.add(name);
  }
}
closed.forEach(one => one.open = false);
return {width: innerWidth, folded, wide: [...wide], faint: [...faint], dark: light(behind(document.body)) < 0.1};
"""
"""What sticks out, and what has less contrast than WCAG 2 asks for (AA), with everything unfolded."""


@pytest.fixture(scope="module")
def browser() -> Iterator[Any]:
    program, driver = requirements.program("chromium"), requirements.program("chromedriver")
    from selenium import webdriver

    options = webdriver.ChromeOptions()
    options.binary_location = program
    quiet = ("--disable-background-networking", "--disable-component-update", "--disable-sync", "--disable-quic")
    for flag in ("--headless", "--disable-gpu", "--no-first-run", "--host-resolver-rules=MAP * ~NOTFOUND", *quiet):
        options.add_argument(flag)
    if os.geteuid() == 0:
        options.add_argument("--no-sandbox")  # it does not start as root otherwise
    options.set_capability("goog:loggingPrefs", {"performance": "ALL", "browser": "ALL"})
    with webdriver.Chrome(options, webdriver.ChromeService(driver)) as chrome:
        chrome.get("about:blank")
        yield chrome


# Tens of thousands of elements are measured four times; the small pages have the same parts.
@pytest.mark.parametrize("name", [pytest.param(n, marks=[pytest.mark.thorough] * ("large" in n)) for n in PAGES])
def test_a_page_fits_is_readable_and_asks_for_nothing(browser: Any, pages: dict[str, Path], name: str) -> None:
    """With BDOPS_TEST_SCREENSHOTS=FOLDER it leaves pictures there."""
    browser.get_log("performance")
    browser.get(pages[name].as_uri())
    for width in (390, 1400):
        metrics = {"width": width, "height": 900, "deviceScaleFactor": 1, "mobile": width < 600}
        browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", metrics)
        for scheme in ("light", "dark"):
            features = [{"name": "prefers-color-scheme", "value": scheme}]
            browser.execute_cdp_cmd("Emulation.setEmulatedMedia", {"features": features})
            if folder := os.environ.get("BDOPS_TEST_SCREENSHOTS"):
                browser.save_screenshot(f"{folder}/{name}-{width}-{scheme}.png")
            measured = browser.execute_script(MEASURE)
            assert measured.pop("folded") < 15 * 900, "more than fifteen screens"
            assert measured == {"width": width, "wide": [], "faint": [], "dark": scheme == "dark"}
    events = [json.loads(entry["message"])["message"] for entry in browser.get_log("performance")]
    asked = {e["params"]["request"]["url"] for e in events if e["method"] == "Network.requestWillBeSent"}
    assert asked == {pages[name].as_uri()}
    assert browser.get_log("browser") == [], "the page's own policy has stopped something"
