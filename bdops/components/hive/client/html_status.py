"""Parses the HTML lists of sessions and queries of Hive 2 and 3 into the shape of Hive 4's `/api/v1`.

Even Hive 4 shows only in HTML whether a query is still compiling. See hiveserver2.jsp and QueryProfileTmpl.jamon in
Hive's source.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from contextlib import suppress
from datetime import datetime, tzinfo
from functools import cached_property
from typing import Any
from zoneinfo import ZoneInfo

from bdops.components.hive.collect import parse
from bdops.errors import BdopsError, NotAuthorised
from bdops.transport.http import Http

_SHORT_ZONES = {
    "AET": "Australia/Sydney", "BET": "America/Sao_Paulo", "BST": "Asia/Dhaka", "CST": "America/Chicago",
    "CTT": "Asia/Shanghai", "ECT": "Europe/Paris", "IST": "Asia/Kolkata", "JST": "Asia/Tokyo",
    "PST": "America/Los_Angeles",
}  # fmt: skip
"""The common entries of Java's `ZoneId.SHORT_IDS`."""
PAGE = "/hiveserver2.jsp"
TITLES = {"sessions": "Active Sessions", "queries": "Open Queries", "history": "Closed Queries"}
"""The end of each table's title, by Server field."""
AUTHORIZATION, ADMINS = "hadoop.security.authorization", "hive.users.in.admin.role"
MOST_ENDED = 50
"""Only a query's own page has its ID and error. bdops reads it for all running queries, and this many others."""
EACH_END, AT_LEAST_MS = 25, 1000
_AT_WORK = ("INITIALIZED", "PENDING", "RUNNING")

Row = Mapping[str, str]


class FrontPage:
    """The front page of one HiveServer2 at one moment. Pages are fetched on first use."""

    def __init__(self, web: Http) -> None:
        self._web = web

    def entries(self, field: str) -> list[dict[str, Any]] | None:
        """Return a table's entries, or None if it is absent. Raises NotAuthorised if rows may be hidden, or as Http."""
        if field not in TITLES or (rows := self._tables.get(field)) is None:
            return None
        if not self._shows_all:
            raise NotAuthorised(
                f"with `{AUTHORIZATION}` its web page shows other users' work only to `{ADMINS}`, "
                f"and bdops cannot tell that {self._web.known_as or 'its user'} is one of them"
            )
        return list(map(_session, rows) if field == "sessions" else self._queries(rows))

    def with_stages(self, entries: list[dict[str, Any]]) -> list[dict[str, Any]]:
        """Add the stage to entries of Hive 4's `/api/v1/queries` that have no task yet."""
        unclear = [
            entry
            for entry in entries
            for shown in [entry.get("queryDisplay") or {}]
            if entry["state"] == "RUNNING"
            and not entry.get("endTime")
            and (entry.get("elapsedTime") or 0) >= AT_LEAST_MS
            if shown.get("queryString", "UNKNOWN") != "UNKNOWN" and not shown.get("taskDisplays")
        ]
        # Statements that wait for the compiler have no text yet, so the compiling one is among the youngest.
        unclear.sort(key=lambda item: item["elapsedTime"])
        asked, stages = unclear[:EACH_END] + unclear[EACH_END:][-EACH_END:], {}
        with suppress(BdopsError):
            for item in asked:
                page = self._web.ask(f"/query_page.html?operationId={item['operationId']}").body
                stages[item["operationId"]] = profile(page).get(parse.STAGE)
        return [{**entry, parse.STAGE: stages.get(entry["operationId"])} for entry in entries]

    @cached_property
    def _tables(self) -> dict[str, list[Row]]:
        answer = self._web.ask(PAGE)
        return {} if answer.status == 404 else tables(answer.expect().body)

    @cached_property
    def _shows_all(self) -> bool:
        """Whether all rows are shown.

        Hive 3 hides rows silently, by the same right as its logs (HttpServer.hasAccess).
        """
        if len({row["User Name"].lower() for rows in self._tables.values() for row in rows}) > 1:
            return True
        conf = parse.conf(self._web.ask("/conf").expect().body.decode(errors="replace"), [AUTHORIZATION, ADMINS])
        if conf.get(AUTHORIZATION, "").strip().lower() != "true" or is_in(conf.get(ADMINS, ""), self._web.known_as):
            return True
        return self._web.ask("/logs/").status == 200

    @cached_property
    def _zone(self) -> tzinfo:
        """The JVM's time zone. The page has only an abbreviation, and CST is ambiguous."""
        (runtime,) = json.loads(self._web.ask("/jmx?qry=java.lang:type=Runtime").expect().body)["beans"]
        return zone_named({entry["key"]: entry["value"] for entry in runtime["SystemProperties"]}["user.timezone"])

    def _queries(self, rows: list[Row]) -> Iterator[dict[str, Any]]:
        ended = 0
        for row in rows:
            id, closed = row["Drilldown Link"].rpartition("=")[2], row.get("Closed Timestamp", "In Progress")
            runs = row["State"] in _AT_WORK and "Closed Timestamp" not in row
            ended += not runs
            own: Row = {}
            if runs or ended <= MOST_ENDED:
                page = "/query_page" + ".html" * (".html?" in row["Drilldown Link"])
                own = profile(self._web.ask(f"{page}?operationId={id}").body)
            yield {
                "operationId": id,
                "state": row["State"],
                parse.STAGE: own.get(parse.STAGE) if own.get("Id", "UNKNOWN").upper() != "UNKNOWN" else None,
                "userName": row["User Name"],
                "elapsedTime": _ms(row["Opened (s)"]),
                "runtime": _ms(row["Latency (s)"]),
                "endTime": None if closed == "In Progress" else parse_timestamp(closed, self._zone).timestamp() * 1000,
                "queryDisplay": {
                    key: value
                    for key, value in (
                        ("queryId", own.get("Id")),
                        ("queryString", row["Query"]),
                        ("errorMessage", own.get("Error")),
                    )
                    if value and value.upper() != "UNKNOWN"
                },
            }


def is_in(acl: str, user: str | None) -> bool:
    """Return whether a Hadoop ACL names the user. Groups follow the first space, and their members are unknown."""
    users, _, groups = acl.partition(" ")
    return bool(user) and ("*" in (users, groups.strip()) or user in users.split(","))


def tables(page: bytes) -> dict[str, list[Row]]:
    """Return the rows of each table in TITLES as dicts. A cell with a link yields the link's target.

    Raises ValueError for a table without its total line, because Hive sends a partial page when rendering fails.
    """
    from selectolax.lexbor import LexborHTMLParser

    by_field: dict[str, list[Row]] = {}
    for section in LexborHTMLParser(page.decode(errors="replace")).css("section"):
        title = "".join(heading.text() for heading in section.css("h2")).strip()
        for field in (field for field, end in TITLES.items() if title.endswith(end)):
            names, *rows, total = ([_cell(cell) for cell in line.css("th, td")] for line in section.css("tr"))
            if not "".join(total).startswith("Total number"):
                raise ValueError(f"{title} in {PAGE} is cut short")
            by_field[field] = [dict(zip(names, row, strict=True)) for row in rows]
    return by_field


def profile(page: bytes) -> Row:
    """Parse the first table and the stage from a query's own page. The result is empty if Hive has forgotten it."""
    from selectolax.lexbor import LexborHTMLParser

    whole = LexborHTMLParser(page.decode(errors="replace"))
    lines = (line.css("td") for line in whole.css("#tab_baseProfile tr"))
    profile_rows = {_cell(cells[0]): _cell(cells[1]) for cells in lines if len(cells) == 2}
    # The compiler's timings appear once it has finished (Driver.compileInternal).
    for section in whole.css("#tab_perfLogging section"):
        if "Compile-Time Perf-Logger" in "".join(heading.text() for heading in section.css("h3")):
            has_tasks = bool(whole.css("#tab_stages td"))
            profile_rows[parse.STAGE] = "executing" if has_tasks else "compiled" if section.css("td") else "compiling"
    return profile_rows


def zone_named(name: str) -> tzinfo:
    """Convert Java's `user.timezone`. Raises ValueError for a zone that this machine does not know."""
    if name.startswith(("GMT+", "GMT-")):
        digits = name[4:].replace(":", "")
        offset = digits.zfill(4) if digits[2:] else f"{digits:0>2}00"
        return datetime.strptime(name[3] + offset, "%z").tzinfo or ZoneInfo("UTC")
    try:
        return ZoneInfo(_SHORT_ZONES.get(name, name))
    except (KeyError, ValueError, OSError):
        raise ValueError(f"its time zone {name!r} is not known here") from None


def parse_timestamp(text: str, zone: tzinfo) -> datetime:
    """Parse `Tue Dec 29 16:31:15 CET 2026`. The abbreviation resolves the repeated hour at the end of summer time."""
    _, month, day, time, short, year = text.split()
    at = datetime.strptime(f"{year} {month} {day} {time}", "%Y %b %d %H:%M:%S").replace(tzinfo=zone)
    return at if at.tzname() == short else at.replace(fold=1)


def _cell(node: Any) -> str:
    link = node.css_first("a")
    return str(link.attributes.get("href") if link else node.text()).strip()


def _ms(seconds: str) -> int | None:
    return int(seconds) * 1000 if seconds.isdigit() else None


def _session(row: Row) -> dict[str, Any]:
    return {
        "sessionId": None,
        "username": row["User Name"],
        "ipAddress": row["IP Address"],
        "operationCount": int(row["Operation Count"]),
        "activeTime": int(row["Active Time (s)"]),
        "idleTime": int(row["Idle Time (s)"]),
    }
