"""Servers that run, and may not start again."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.components.hive.collect import parse
from bdops.components.hive.collect.site_files import CREDENTIAL_STORE, PASSWORD, URL, USER, parse_site_file
from bdops.components.hive.facts.cluster import SCHEMA_VERIFICATION
from bdops.components.hive.gates.restart import gate_facts
from bdops.components.hive.operations.restart import consequences
from bdops.components.hive.settings import Database
from bdops.components.hive.snapshots.metastore_process import site_xml
from bdops.components.hive.state import DatabaseState, Discovery, SiteFile
from bdops.core.gate import evaluate
from tests.support.hive.states import GONE, HEALTHY, M1, M2, S3, S4, changed, problem_severities

FILE = SiteFile(name=M2, path="/etc/hive/conf/hive-site.xml")
WRONG = 'FATAL:  password authentication failed for user "hive"'


@pytest.mark.parametrize(
    ("values", "login"),
    [
        ({PASSWORD: "a&b"}, "same"),
        ({PASSWORD: "old"}, "other password"),
        ({PASSWORD: "a&b "}, "other password"),
        ({USER: "hms"}, "other user"),
        ({USER: "${env.WHO}"}, None),
        ({PASSWORD: "${env.SECRET}"}, None),
        ({PASSWORD: "********"}, None),
        ({PASSWORD: "old", CREDENTIAL_STORE: "jceks://file/hive.jceks"}, None),
        ({}, None),
    ],
)
def test_only_a_plain_login_is_compared(values: dict[str, str], login: str | None) -> None:
    assert parse_site_file(FILE, site_xml({USER: "hive", **values}), Database(), "a&b").login == login


def test_only_a_real_include_ends_the_comparison() -> None:
    text, include = site_xml({USER: "hms"}), '<xi:include xmlns:xi="http://www.w3.org/2001/XInclude" href="a"/>'
    texts = (text.replace("<configuration>", f"<configuration>{form}") for form in (include, f"<!-- {include} -->"))
    assert [parse_site_file(FILE, text, Database(), None).login for text in texts] == [None, "other user"]


def test_a_final_value_wins_over_a_later_one() -> None:
    old = f"<configuration><property><name>{PASSWORD}</name><value>old</value><final>true</final></property>"
    text = site_xml({USER: "hive", PASSWORD: "new"}).replace("<configuration>", old)
    assert parse_site_file(FILE, text, Database(), "new").login == "other password"
    assert parse_site_file(FILE, text.replace("true", "false"), Database(), "new").login == "same"


@pytest.mark.parametrize(
    ("url", "verdict", "noted"),
    [
        ("jdbc:postgresql://DB/metastore?password=secret", "ok", False),
        ("jdbc:postgresql://spare:5432,db:5432/metastore", "ok", False),
        ("jdbc:postgresql://db:6432/pooled", "ok", True),
        ("jdbc:postgresql://hive:secret@db/metastore", "ok", True),
        ("jdbc:postgresql://db/meta${env.STAGE}", "ok", True),
        ("jdbc:postgresql://db/metastore_old", "unknown", False),
        ("jdbc:mysql://hive:secret/a?b@db/metastore", "ok", True),
        ("jdbc:postgresql://node1/metastore", "ok", False),
        ("jdbc:mariadb://db/metastore", "unknown", False),
        ("jdbc:derby:;databaseName=metastore_db;password=secret", "unknown", False),
    ],
)
def test_the_url_is_compared_with_the_inventory(url: str, verdict: str, noted: bool) -> None:
    file = parse_site_file(FILE, site_xml({URL: url}), Database(address="db"), None, {"node1": "db"})
    facts = gate_facts(replace(HEALTHY, site_files=(file, replace(file, name=S4))))
    assert [evaluate(facts, {name}).verdict.value for name in (M2, S4)] == [verdict, "ok"]
    assert ("ConnectionURL" in facts.notes[M2], "secret" in repr(file)) == (noted, False)


@pytest.mark.parametrize(
    ("text", "broken"),
    [
        ("", True),
        ('<?xml version="1.0" encoding="ISO-8859-1"?><!DOCTYPE a><a>b&c=d</a>', True),
        ("<value>jdbc:mysql://db?a=b&secret=1</value>", True),
        ("\0" * 64, True),
        ('<?xml version="1.1"?><configuration>a&b=c</configuration>', True),
        ('<?xml version="1.1"?><configuration>&#1;</configuration>', False),
        *(
            ('<?xml version="1.0"?><a/>'.encode(encoding).decode(errors="surrogateescape"), False)
            for encoding in ("utf-32", "utf-32-be", "utf-32-le", "cp037")
        ),
        ('<?xml version="1.0" encoding="GBK"?><configuration/>', False),
        ('<?xml version="1.0" encoding="x-IBM943"?><configuration/>', False),
        ('<!DOCTYPE configuration SYSTEM "own.dtd"><configuration>&more;</configuration>', False),
    ],
)
def test_what_only_java_can_parse_is_not_called_broken(text: str, broken: bool) -> None:
    file = parse_site_file(FILE, text, None, None)
    assert (bool(file.broken), bool(file.error), "secret" in repr(file)) == (broken, not broken, False)


@pytest.mark.parametrize(
    ("error", "login", "verdict"),
    [
        (WRONG, "same", "refuse"),
        ("FATAL:  SASL authentication failed", "same", "refuse"),
        ("ERROR 1045 (28000): Access denied (using password: NO)", None, "ok"),
        (WRONG, None, "unknown"),
        (WRONG, "other password", "unknown"),
        (WRONG, "other user", "ok"),
        ("ERROR 1045: Access denied for user 'hive'@'admin1'", "same", "unknown"),
        ('FATAL:  no pg_hba.conf entry for host "10.0.0.9"', "same", "ok"),
        ("psql of PostgreSQL is not installed on this machine", None, "ok"),
    ],
)
def test_a_login_of_bdops_that_fails_may_be_that_of_the_metastore(error: str, login: Any, verdict: str) -> None:
    database = DatabaseState(where="db", failure="ours", error=error)
    facts = gate_facts(replace(HEALTHY, database=database, site_files=(replace(FILE, login=login),)))
    assert [evaluate(facts, {name}).verdict.value for name in (M2, S4)] == [verdict, "ok"]
    assert "its database (bdops cannot connect)" in facts.notes[M2]


def test_a_broken_file_holds_only_a_server_that_serves() -> None:
    state = replace(HEALTHY, site_files=(replace(FILE, name=S4, broken="it is not valid XML"),))
    assert [evaluate(gate_facts(state), {name}).verdict.value for name in (S3, S4)] == ["ok", "refuse"]
    assert problem_severities(state) == {"NEXT_START": "warning"}
    for failure in ("refused", "silent", "error"):
        down = changed(state, S4, **{**GONE, "failure": failure})
        assert evaluate(gate_facts(down), {S4}).verdict.value == "ok"
        assert "not valid XML" in gate_facts(down).notes[S4]
        assert "not valid XML" in next(consequences(down, {S4}, "restart", 60))
        assert problem_severities(down)["NEXT_START"] == "warning"


def test_what_was_not_read_is_not_ok() -> None:
    gone = replace(HEALTHY, site_files=(replace(FILE, error="No such file"),), schema_versions=("4.0.0",))
    assert (problem_severities(gone), evaluate(gate_facts(gone), {M2}).verdict.value) == (
        {"NEXT_START": "unknown"},
        "unknown",
    )
    assert problem_severities(replace(HEALTHY, unread={"site_files": "no answer in time"})) == {"NEXT_START": "unknown"}
    assert problem_severities(changed(HEALTHY, M1, M2, S3, S4, conf={}))["SERVERS_DIFFER"] == "unknown"
    assert "SERVERS_DIFFER" not in problem_severities(changed(HEALTHY, M2, S4, **GONE))


def verdict_with(database: DatabaseState, file: SiteFile = FILE, versions: tuple[str, ...] | None = None) -> str:
    state = changed(HEALTHY, M2, settings={SCHEMA_VERIFICATION: "true"})
    state = replace(state, database=database, site_files=(file,), schema_versions=versions)
    return evaluate(gate_facts(state), [M2]).verdict.value


@pytest.mark.parametrize(
    ("error", "verdict"),
    [
        ("FATAL:  Passwort-Authentifizierung für Benutzer »hive« fehlgeschlagen", "unknown"),
        ("ВАЖНО:  пользователь не прошёл проверку подлинности", "unknown"),
        ("FATAL:  sorry, too many clients already", "ok"),
        ("Connection refused", "ok"),
    ],
)
def test_a_refusal_in_another_language_is_not_treated_as_success(error: str, verdict: str) -> None:
    assert verdict_with(DatabaseState(where="db", failure="error", error=error), replace(FILE, login="same")) == verdict


def test_an_unused_schema_does_not_affect_the_next_start() -> None:
    file = parse_site_file(
        FILE, site_xml({URL: "jdbc:postgresql://localhost/metastore?currentSchema=hms"}), Database(), None
    )
    read = [DatabaseState(where="db", schemas={"hms": is_own, "public": not is_own}) for is_own in (True, False)]
    assert [verdict_with(item, file, ("1.2.0",)) for item in read] == ["refuse", "unknown"]


def test_the_role_of_another_program_holds_no_stop() -> None:
    roles = [DatabaseState(where="db", user="hive", locked_out=(role,)) for role in ("hive", "reports")]
    assert [verdict_with(role, replace(FILE, login="same")) for role in roles] == ["refuse", "ok"]


def test_a_metastore_that_was_too_slow_to_report_its_settings_is_not_stopped() -> None:
    assert evaluate(gate_facts(changed(HEALTHY, M2, conf_is_late=True)), [M2]).verdict.value == "unknown"


def test_a_missing_namespace_does_not_call_for_a_restart() -> None:
    states = (replace(HEALTHY, discovery=Discovery(path="/hs2", exists=is_there)) for is_there in (True, False))
    assert [problem_severities(state)["SERVER_UNREGISTERED"] for state in states] == ["critical", "unknown"]


@pytest.mark.parametrize(("other_start", "verdict"), [(1, "unknown"), (2, "ok")])
def test_one_server_behind_two_addresses_is_not_counted_twice(other_start: int, verdict: str) -> None:
    state = HEALTHY
    for name, start in ((S3, 1), (S4, other_start)):
        bean = {"name": "java.lang:type=Runtime", "Name": "1@hive", "StartTime": start}
        state = changed(state, name, metrics=parse.metrics({"beans": [bean]}))
    assert evaluate(gate_facts(state), [S3]).verdict.value == verdict


@pytest.mark.parametrize(
    ("other", "verdict"),
    [
        (("alias:9083", "10.0.0.1:9083"), "unknown"),
        (("10.0.0.1:9084",), "ok"),
        (("balancer:9083", "10.0.0.2:9083"), "ok"),
    ],
)
def test_one_metastore_under_two_names_is_not_counted_twice(other: tuple[str, ...], verdict: str) -> None:
    state = changed(changed(HEALTHY, M1, names=("balancer:9083", "10.0.0.1:9083")), M2, names=other)
    assert evaluate(gate_facts(state), [M1]).verdict.value == verdict
