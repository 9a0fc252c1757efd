"""One page of each kind, small and large, for the tests of `--html`."""

from __future__ import annotations

from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

import pytest

from bdops.checks.common_cause import Place
from bdops.checks.model import CheckResult, Finding, Severity
from bdops.cli.html_output import write_check_page, write_job_page, write_plan_page
from bdops.cli.session import Session
from bdops.core.gate import Permission, Reason
from bdops.core.plan import Plan, Step
from bdops.core.report import Column, Report, Table
from bdops.core.review import Review
from bdops.diagnosis.survey import Survey
from bdops.jobs.journal import Journal
from bdops.jobs.saved import with_review
from bdops.jobs.store import JobStore
from bdops.render.figures import save_report
from tests.support.cli import bdops

UNIT = Path(__file__).parents[1] / "unit/components"
NOW = datetime(2026, 12, 1, 3, tzinfo=UTC)
SECRET = "hunter2"
HOSTILE = f'"><img src=http://127.0.0.1:9/x><script>alert(1)</script>`<i>`\u202e\x1b[2J password={SECRET} {"w" * 150}'
"""A hostile name, with markup, control codes, a secret, and a word that is wider than a phone."""


def survey_of(hosts: int, words: str = "it does not answer") -> Survey:
    """Kafka on racks of 40 hosts: the second host is down, and each 30th has a full disk."""
    where = {f"prod/kafka/node{n}": Place(f"prod/node{n}", f"prod/rack:r{n // 40}") for n in range(hosts)}
    names = list(where)
    down = Finding(words, Severity.CRITICAL, words, (names[1],))
    full = tuple(Finding(name, Severity.WARNING, "86% used", (name,)) for name in names[2::30])
    behind = tuple(Finding(f"orders-{n}", Severity.WARNING, "2 of 3 in sync", (names[1],)) for n in range(hosts * 5))
    results = [
        CheckResult(
            code=code, severity=findings[0].severity, subject="prod/kafka", summary=words, hint=words, objects=findings
        )
        for code, findings in (
            ("KAFKA_BROKER_FENCED", (down,)),
            ("KAFKA_DISK", full),
            ("KAFKA_UNDER_REPLICATED", behind),
        )
    ]
    return Survey(tuple(results), NOW, where)


def plan_of(hosts: int, words: str = "in sync") -> Plan:
    """A restart of so many brokers in waves of three, with all that a review can have."""
    steps = [
        Step(id=f"{n}", component="kafka", name=f"prod/kafka/node{n}", instance=f"prod/kafka/node{n}", role="broker",
             acts=("move-leaders", "restart"), note=words, args={"jaas": SECRET})
        for n in range(hosts)
    ]  # fmt: skip
    rows = [
        {"broker": n, "rack": words, "bytes_before": (n % 97 + 20) << 33, "bytes_after": 68 << 33} for n in range(hosts)
    ]
    columns = (
        Column("broker"),
        Column("rack"),
        Column("bytes_before", "bytes", "bytes"),
        Column("bytes_after", "", "bytes"),
    )
    facts = {"to move": words, "ssl.key.password": SECRET}
    report = Report(summary=words, facts=facts, tables=(Table(name="brokers", columns=columns, rows=rows),))
    risk = Reason(rule="KAFKA_MOVE_ISR", verdict=Permission.WAIT, objects=(words,), harm=words)
    plan = Plan(
        command="kafka restart",
        cluster="prod",
        made_at=NOW.isoformat(),
        by="ops@admin1",
        reason=words,
        waves=tuple(tuple(steps[n : n + 3]) for n in range(0, hosts, 3)),
        consequences=(words,),
        accepted=(risk.rule,),
    )
    return with_review(plan, Review(figures=save_report(report), waits=(risk,), accepted=(risk,), way_back=(words,)))


def write_paused_job(session: Session, folder: Path, plan: Plan, words: str) -> None:
    """Write the page of a job whose first step is done, and whose second failed with an active override."""
    job = JobStore(folder).create(plan)
    with closing(Journal(job.journal_path)) as journal:
        journal.append("started", by="ops@admin1")
        for step in plan.steps[:2]:
            journal.append("step_started", step=step.id)
            journal.append("gate_passed", step=step.id, act="restart", accepted=[])
        journal.append("verified", step="0", act="restart", already=False)
        journal.append("step_done", step="0", seconds=1.0)
        for key, previous in (("rate", words), ("sasl.password", SECRET)):
            journal.append("borrowed", step="1", component="kafka", object=words, key=key, previous=previous, value="1")
        journal.append("log_fetched", step="1", lines=[words, words])
        journal.append("step_failed", step="1", message=words)
        journal.append("paused", why=words)
    write_job_page(session, job, "paused")


def write_pages(folder: Path) -> dict[str, Path]:
    """Write the pages and return them by name. The hostile ones have HOSTILE in all server text."""

    def session(name: str) -> Session:
        return Session(html=folder / f"{name}.html", command=name)

    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("BDOPS_STATE_DIR", str(folder / "state"))
        write_check_page(session("hostile-check"), survey_of(6, HOSTILE), {"prod/kafka"})
        write_check_page(session("large-check"), survey_of(1000), {"prod/kafka"})
        write_plan_page(session("hostile-plan"), plan_of(4, HOSTILE))
        write_plan_page(session("large-plan"), plan_of(1000))
        write_paused_job(session("hostile-job"), folder, plan_of(4, HOSTILE), HOSTILE)
    states = ("kafka/data/two_brokers_down.json", "zk/data/healthy.json")
    for name, argv in {
        "why": ("why", *(word for state in states for word in ("--state", str(UNIT / state)))),
        "figures": ("kafka", "rebalance", "--state", str(UNIT / "kafka/data/skewed.json")),
    }.items():
        done = bdops(*argv, "--html", str(folder / f"{name}.html"), home=folder)
        assert done.returncode == 0, done.stderr
    return {file.stem: file for file in folder.glob("*.html")}
