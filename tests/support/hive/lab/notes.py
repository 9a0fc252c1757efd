"""Fetches the notes on a table or query from a real Hive."""

from __future__ import annotations

import json

from bdops.components.hive.advisor.examine import Hive
from tests.conftest import Bdops
from tests.support.hive.lab.session import advised


def table_notes(bdops: Bdops, name: str) -> list[str]:
    return bdops("hive", "tables", f"shop.{name}", "--problems", "-o", "json").json["data"]["notes"]


def query_notes(hive: Hive, text: str) -> str:
    return " ".join(advised(hive, text, None).notes)


def noted(bdops: Bdops, pattern: str, unlisted: tuple[str, ...] = ()) -> str:
    done = bdops("hive", "tables", pattern, "--problems", "--files", "-o", "json")
    data = json.loads(done.stdout)["data"]
    assert tuple(data["not_listed"]) == unlisted
    return " ".join(data["notes"])
