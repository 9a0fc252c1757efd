"""The engine's rules for destructive actions, on a system with one table whose rows an action deletes."""

from __future__ import annotations

import hashlib
import json
from dataclasses import replace

import pytest

from bdops.core.loss import DATA_LOSS, LOSS_GREW, Destroys, Loss
from bdops.core.plan import INDEPENDENT, Target, dump_plan, load_plan
from bdops.errors import ConfigError, ExitCode, Refused
from bdops.jobs.executor import Limits, execute
from bdops.jobs.journal import JOURNAL_VERSION, Journal, read_journal
from bdops.jobs.losses import limit_to_preview
from bdops.jobs.planning import Options, Part, make_plan
from bdops.plugin.driver import Action, StatelessDriver
from bdops.render.plans import plan_report
from tests.support.job_simulation import World, run_of


class Tables(StatelessDriver):
    component = "sim"

    def __init__(self, rows, **loss):
        super().__init__("sim")
        self.rows, self.loss = dict(rows), {"kind": "deleted", "announced_by": ("delete",), **loss}

    def actions(self, step):
        return {"drop": lambda: Action(lambda step, context: self.rows.pop(step.name))}

    def effects(self):
        return {"drop": Destroys("the table's rows", self.measure)}

    def measure(self, query):
        rows = self.rows.get(query.step.name, 0)
        if rows != 0:
            yield Loss(object=f"table {query.step.name}", amount=rows, unit="rows", **self.loss)


def plan(tables, command="sim delete", accepted=(), args=None):
    targets = [Target(name=name, acts=("drop",), rank=n, args=args or {}) for n, name in enumerate(tables.rows)]
    part = Part(component="sim", driver=tables, instances=(), names=(), targets=lambda *_: targets)
    return make_plan(command, "sim", [part], None, Options(accepted=accepted)).plan


def run(tables, plan, folder, accepted=()):
    journal = Journal(folder / "journal.jsonl")
    try:
        stored = replace(load_plan(dump_plan(plan)), accepted=(*plan.accepted, *accepted))
        job = replace(run_of(World([]), stored, journal), drivers={"sim": tables})
        return execute(job, Limits(), {})
    finally:
        journal.close()


def test_the_plan_lists_each_loss_and_an_unknown_amount_is_not_zero():
    report = plan_report(plan(Tables({"a": 1204, "b": None, "c": 0})))
    rows = next(table for table in report.tables if table.name == "losses").rows
    assert [(row["object"], row["amount"], row["size"]) for row in rows] == [
        ("table a", 1204, "1,204 rows"),
        ("table b", None, "an unknown number of rows"),
    ]


@pytest.mark.parametrize("command", ["sim apply", "undo sim delete", "sim undelete"])
def test_a_permanent_loss_that_the_command_does_not_announce_needs_its_risk_accepted(command, tmp_path):
    tables = Tables({"a": 5})
    with pytest.raises(Refused) as refusal:
        plan(tables, command)
    assert refusal.value.code == DATA_LOSS
    assert run(tables, plan(tables, command, (DATA_LOSS,)), tmp_path).exit_code is ExitCode.OK
    assert tables.rows == {}


def test_an_action_without_a_declaration_is_neither_planned_nor_run(tmp_path):
    tables = Tables({"a": 5})
    confirmed = plan(tables)
    tables.effects = dict
    with pytest.raises(AssertionError):
        plan(tables)
    assert (run(tables, confirmed, tmp_path).error.code, tables.rows) == ("BUG", {"a": 5})


def test_a_recoverable_loss_is_listed_and_not_refused():
    assert plan(Tables({"a": 5}, recovery="restore S"), "sim apply").losses[0].loss.recovery == "restore S"


@pytest.mark.parametrize(("planned", "now"), [(5, 6), (5, None), (0, 1)])
def test_the_job_pauses_before_a_loss_that_has_grown_and_so_does_a_resume(planned, now, tmp_path):
    tables = Tables({"a": planned})
    confirmed = plan(tables)
    tables.rows["a"] = now
    for _ in range(2):
        outcome = run(tables, confirmed, tmp_path)
        assert (outcome.exit_code, outcome.error.code, tables.rows) == (ExitCode.PAUSED, LOSS_GREW, {"a": now})
    assert run(tables, confirmed, tmp_path, (LOSS_GREW,)).exit_code is ExitCode.OK
    assert tables.rows == {}


@pytest.mark.parametrize(
    ("planned", "now", "loss"),
    [(5, 4, {}), (None, 9, {}), (0, 9, {"kind": "terminated"}), (5, 9, {"recovery": "restore S", "saved_first": True})],
)
def test_a_loss_that_the_plan_covers_goes_ahead(planned, now, loss, tmp_path):
    tables = Tables({"a": planned}, **loss)
    confirmed = plan(tables)
    tables.rows["a"] = now
    assert run(tables, confirmed, tmp_path).exit_code is ExitCode.OK


def test_the_job_pauses_when_a_loss_is_no_longer_recoverable(tmp_path):
    tables = Tables({"a": 5}, recovery="restore S")
    confirmed = plan(tables)
    tables.loss["recovery"] = None
    assert run(tables, confirmed, tmp_path).error.code == LOSS_GREW
    assert tables.rows == {"a": 5}


def test_accepting_growth_does_not_accept_an_unannounced_loss(tmp_path):
    tables = Tables({"a": 0})
    confirmed = plan(tables, "sim apply")
    tables.rows["a"] = 3
    assert run(tables, confirmed, tmp_path, (LOSS_GREW,)).error.code == DATA_LOSS
    assert tables.rows == {"a": 3}


def test_a_refused_independent_step_does_not_hold_up_the_others(tmp_path):
    tables = Tables({"a": 5, "b": 0})
    outcome = run(tables, plan(tables, "sim apply", args={INDEPENDENT: "tables"}), tmp_path)
    assert (outcome.error.code, tables.rows) == (DATA_LOSS, {"a": 5})


def test_a_playbook_step_is_held_to_its_preview(tmp_path):
    tables = Tables({"a": 5})
    previewed = [entry.loss for entry in plan(tables).losses]
    tables.rows["a"] = 6
    assert run(tables, limit_to_preview(plan(tables), previewed), tmp_path).error.code == LOSS_GREW


@pytest.mark.parametrize(("command", "left"), [("sim prune", {}), ("sim delete", {"b": 1}), ("sim apply", {"b": 1})])
def test_a_loss_that_a_playbook_did_not_preview_passes_only_in_a_prune(command, left, tmp_path):
    tables = Tables({"b": 1})
    run(tables, limit_to_preview(plan(tables, command, (DATA_LOSS,)), []), tmp_path)
    assert tables.rows == left


def test_a_playbook_step_pauses_when_a_previewed_loss_is_no_longer_recoverable(tmp_path):
    tables = Tables({"a": 5}, recovery="restore S")
    previewed = [entry.loss for entry in plan(tables).losses]
    tables.loss["recovery"] = None
    assert run(tables, limit_to_preview(plan(tables), previewed), tmp_path).error.code == LOSS_GREW


def test_a_version_1_plan_keeps_its_digest_and_is_still_refused_an_unannounced_loss(tmp_path):
    tables = Tables({"a": 0})
    stored = json.loads(dump_plan(plan(tables, "sim apply"))) | {"version": 1}
    del stored["losses"]
    old = load_plan(json.dumps(stored))
    assert old.digest == hashlib.sha256(json.dumps(stored, sort_keys=True).encode()).hexdigest()
    tables.rows["a"] = 3
    assert run(tables, old, tmp_path).error.code == DATA_LOSS


@pytest.mark.parametrize("event", [{"event": "started", "version": JOURNAL_VERSION + 1}, {"event": "teleported"}])
def test_a_journal_of_a_later_release_is_refused_and_left_unchanged(event, tmp_path):
    path = tmp_path / "journal.jsonl"
    text = json.dumps({"n": 1, "at": "", **event}) + '\n{"n": 2'
    path.write_text(text)
    for opening in (read_journal, Journal):
        with pytest.raises(ConfigError) as refusal:
            opening(path)
        assert refusal.value.code == "JOURNAL_VERSION"
    assert path.read_text() == text
