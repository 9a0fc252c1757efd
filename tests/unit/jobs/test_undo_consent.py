"""`jobs undo` aborts an open job permanently, so it must ask first."""

from __future__ import annotations

import json
from contextlib import closing
from pathlib import Path

from bdops.core.plan import Plan, Step
from bdops.jobs.journal import Journal
from bdops.jobs.store import JobStore
from tests.support.cli import bdops


def test_an_undo_without_consent_leaves_the_job_resumable(tmp_path: Path) -> None:
    cluster = {"ssh": "none", "hosts": {"node1": {"address": "127.0.0.1"}}}
    (inventory := tmp_path / "i.yaml").write_text(json.dumps({"version": 1, "clusters": {"prod": cluster}}))
    step = Step(id="1", component="host", name="prod/node1", acts=("run",))
    plan = Plan(command="host maintain", cluster="prod", waves=((step,),), made_at="2027-01-01T00:00:00+00:00", by="a")
    job = JobStore(tmp_path / "state").create(plan)
    with closing(Journal(job.journal_path)) as journal:
        journal.append("started", by="a", plan=plan.digest)
    undo = ("jobs", "undo", job.id, "-i", str(inventory), "--alone")

    assert (bdops(*undo, home=tmp_path).returncode, job.is_over()) == (2, False)
    assert (bdops(*undo, "--yes", home=tmp_path).returncode, job.is_over()) == (0, True)
