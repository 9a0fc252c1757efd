"""The comparison of servers with each other and with their files: the two checks, the table and `--only stale`."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime
from types import SimpleNamespace

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import Severity
from bdops.core.server_settings import ServerSettings, Setting, SettingsFile
from bdops.errors import UsageError
from bdops.plugin.server_settings import FileLocation, SettingsSupport
from bdops.server_settings.checks import settings_checks
from bdops.server_settings.compare import restart_reason
from bdops.server_settings.keys import comparable_entries, without_secret
from bdops.server_settings.views import settings_report

SUPPORT = SettingsSupport(
    read_running=lambda *_: {},
    file=FileLocation(name="a.cfg", format="properties"),
    per_server=("*.id",),
    outranked_by={"hours": ("ms",)},
)
PENDING, HIDDEN = "settings.restart_pending", "settings.hidden"


def loaded(value):
    return Setting(value=value, kind="file")


def server(number, settings, role=""):
    return ServerSettings(name=f"prod/zk/node{number}", role=role, settings=settings)


def file(number, entries, **more):
    return SettingsFile(name=f"prod/zk/node{number}", path="/a.cfg", entries=entries, **{"changed": True, **more})


def results(servers, files=None, support=SUPPORT):
    state = SimpleNamespace(
        cluster="prod", taken_at=datetime.now(UTC), unread={}, server_settings=servers, settings_files=files
    )
    return {result.code: result for result in run_checks(settings_checks("zk", support), state, component="zk")}


def test_a_state_without_settings_has_neither_check():
    assert results(None) == {}


def test_the_minority_within_a_role_is_named():
    servers = [
        server(1, {"a": loaded("1"), "node.id": loaded("1"), "list": loaded("x, y"), "hours": loaded("1")}),
        server(2, {"a": Setting(value="2", kind="dynamic"), "node.id": loaded("2"), "list": loaded("x,y")}),
        server(3, {"a": loaded("1"), "hours": loaded("2"), "new": Setting(value="1", kind="default")}),
        server(4, {"a": loaded("9")}, role="other"),
        server(5, {"new": Setting(value="2", kind="default")}),
        ServerSettings(name="prod/zk/node6", error="down"),
    ]
    result = results(servers)["ZK_SETTINGS_DIFFER"]
    assert (result.severity, result.cause) == (Severity.WARNING, "settings.differ")
    assert [(finding.object, finding.blames) for finding in result.objects] == [("node2:a", ("prod/zk/node2",))]


@pytest.mark.parametrize(("reports_every_key", "objects"), [(True, ["node1:a"]), (False, [])])
def test_a_missing_key_differs_only_if_servers_report_every_key(reports_every_key, objects):
    support = replace(SUPPORT, reports_every_key=reports_every_key)
    result = results([server(1, {"a": loaded("1")}), server(2, {})], support=support)["ZK_SETTINGS_DIFFER"]
    assert [finding.object for finding in result.objects] == objects


DYNAMIC = Setting(value="5", kind="dynamic", started_with="1")


@pytest.mark.parametrize(
    ("running", "own_file", "findings", "notices", "is_stale"),
    [
        ({"a": loaded("true")}, file(1, {"a": "TRUE"}), [], [], False),
        ({"a": loaded("1")}, file(1, {"a": "2"}), [("node1:a", PENDING)], [], True),
        ({"a": loaded("1")}, file(1, {}), [("node1:a", PENDING)], [], True),
        ({"a": Setting(value="1", kind="static")}, file(1, {}), [], [], False),
        ({"a": loaded("1")}, file(1, {"a": "2"}, changed=None), [("node1:a", PENDING)], [], True),
        ({"a": loaded("1")}, file(1, {"a": "2"}, changed=False), [], [], False),
        ({"a": loaded("1")}, file(1, {"a": "2"}, overridden=("a",)), [], [], False),
        ({"a": DYNAMIC}, file(1, {"a": "2"}), [("node1:a", HIDDEN)], [], False),
        ({"a": DYNAMIC}, file(1, {"a": "1"}), [], ["settings.has_hidden"], False),
        ({"hours": loaded("1"), "ms": DYNAMIC}, file(1, {"hours": "2"}), [("node1:hours", HIDDEN)], [], False),
        ({}, file(1, {"unreported": "2"}), [], ["settings.unverified"], True),
        ({}, file(1, {"unreported": "2"}, changed=False), [], [], False),
        ({"a": Setting(secret=True)}, file(1, {"a": None}), [], ["settings.unverified"], True),
    ],
)
def test_a_file_is_compared_with_its_process(running, own_file, findings, notices, is_stale):
    result = results([server(1, running)], [own_file])["ZK_RESTART_PENDING"]
    assert [(finding.object, finding.cause) for finding in result.objects] == findings
    assert [notice.id for notice in result.notices] == notices
    assert bool(restart_reason(SUPPORT, server(1, running), own_file)) is is_stale


@pytest.mark.parametrize(
    ("problems", "severity", "cause"),
    [
        (("not_found", "not_found"), None, None),
        (("unreadable", "not_found"), None, None),
        (("unreadable", None), Severity.UNKNOWN, "settings.unreadable_file"),
        (("invalid", None), Severity.WARNING, "settings.invalid_file"),
    ],
)
def test_files_that_cannot_be_compared(problems, severity, cause):
    files = [file(number, {}, problem=problem, error=problem) for number, problem in enumerate(problems)]
    result = results([server(0, {}), server(1, {})], files).get("ZK_RESTART_PENDING")
    assert (result and result.severity, result and result.cause) == (severity, cause)


def test_secrets_lose_their_values_when_they_are_collected():
    entries = {"ssl.key.password": "canary", "url": "http://me:canary@host", "marked": "canary", "a": "1"}
    assert comparable_entries(SUPPORT, entries, ["marked"]) == {**dict.fromkeys(entries), "a": "1"}
    for key in ("ssl.key.password", "url"):
        setting = Setting(value=entries[key], kind="dynamic", started_with=entries[key])
        assert "canary" not in repr(without_secret(SUPPORT, key, setting))


class TestTable:
    SERVERS = tuple(
        server(number, {"a": loaded(value), "b": loaded("1"), "c": Setting(value="0", kind="default")})
        for number, value in enumerate("112", 1)
    )
    FILES = tuple(file(number, {"a": a, "b": b}) for number, (a, b) in enumerate(("11", "19", "21"), 1))

    def rows(self, **options):
        rows = settings_report(SUPPORT, self.SERVERS, self.FILES, **options).tables[0].rows
        return [(row["key"], row["value"], row["file_value"], row["servers"]) for row in rows]

    def test_filters(self):
        differing = [("a", "1", None, ["node1", "node2"]), ("a", "2", None, ["node3"])]
        pending = [("b", "1", "9", ["node2"])]
        assert self.rows() == [*differing, ("b", "1", None, ["node1", "node3"]), *pending]
        assert self.rows(differing=True) == differing
        assert self.rows(pending=True) == pending
        assert self.rows(keys=("c*",)) == [("c", "0", None, ["node1", "node2", "node3"])]

    def test_a_key_that_no_server_has_is_an_error(self):
        with pytest.raises(UsageError):
            self.rows(keys=("d",))

    @pytest.mark.parametrize(
        ("problem", "path", "pending", "status"),
        [
            ("unreadable", "/a.cfg", False, "unknown"),
            ("not_found", None, False, "ok"),
            ("not_found", None, True, "unknown"),
        ],
    )
    def test_a_file_that_cannot_be_read(self, problem, path, pending, status):
        files = [SettingsFile(name="prod/zk/node1", path=path, problem=problem, error="why")]
        assert settings_report(SUPPORT, self.SERVERS[:1], files, pending=pending).status == status
