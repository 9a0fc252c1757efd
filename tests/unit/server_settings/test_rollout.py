"""The order, the warnings and the verification of a rollout, and the choice of a server's file."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.cli.settings import parse_assignments
from bdops.core.gate import GateFacts
from bdops.core.loss import Loss, LossQuery
from bdops.core.model import Deployment, Host, Instance
from bdops.core.plan import Target, steps_in_waves
from bdops.core.restart_command import rollback_step
from bdops.core.server_settings import Setting, SettingsFile
from bdops.errors import UsageError
from bdops.plugin.server_settings import FileLocation, SettingsSupport
from bdops.server_settings.editing import plan_edits
from bdops.server_settings.file_commands import file_change
from bdops.server_settings.files import FoundFile, choose_file, parse_found_files
from bdops.server_settings.rollout import ServerChange, rollout_targets, rollout_warnings
from bdops.server_settings.rollout_actions import CHECK_FILE, READ_SETTINGS, RolloutActions, unapplied

SUPPORT = SettingsSupport(
    read_running=lambda *_: {}, file=FileLocation(name="a.cfg", format="properties"), per_server=("id",)
)
CHANGES = {"a": "2"}


def change(host, text="a=1\n"):
    instance = Instance(
        cluster="prod", component="zk", host=Host(name=host, address=host), roles=frozenset(), settings=None
    )
    edits = plan_edits("properties", text, CHANGES)
    return ServerChange(
        instance=instance,
        running={},
        file=SettingsFile(name=instance.name, entries={"a": "1"}),
        text=text,
        edits=edits,
        change=file_change("/a.cfg", text, edits),
    )


@pytest.mark.parametrize("later_rank", [0, 1])
def test_the_first_server_of_each_role_restarts_alone(later_rank):
    servers = [change(host) for host in ("j1", "d1", "d2", "d3")]
    names = [server.instance.name for server in servers]
    restarts = [
        Target(name=n, instance=n, acts=("restart",), role=n[-2], rank=later_rank * (n[-2] == "d")) for n in names
    ]
    waves = steps_in_waves("zk", rollout_targets(restarts, servers, CHANGES), GateFacts(names=frozenset(names)))
    assert [[step.name for step in wave] for wave in waves] == [names[:1], names[1:2], names[2:]]
    assert waves[0][0].acts == ("check-file", "restart", "verify-settings")


def test_losses_are_measured_once_for_a_rollout_and_its_undo_but_not_for_a_rollback():
    servers = [change("n1"), change("n2")]
    names = [server.instance.name for server in servers]
    targets = rollout_targets([Target(name=n, instance=n, acts=("restart",)) for n in names], servers, CHANGES)
    job = [step for wave in steps_in_waves("zk", targets, GateFacts(names=frozenset(names))) for step in wave]
    undo = [rollback_step(step) for step in job]

    def losses(rollout):
        return [Loss(object=rollout.changes["a"], kind="deleted", amount=len(rollout.instances), unit="servers")]

    deployment = Deployment(cluster="prod", component="zk", instances=tuple(s.instance for s in servers), settings=None)
    effects = RolloutActions(replace(SUPPORT, losses=losses), deployment, None).effects()

    def measured(action, steps, plan):
        return [(loss.object, loss.amount) for s in steps for loss in effects[action].measure(LossQuery(s, plan))]

    assert measured(CHECK_FILE, job, job) == [("2", 2)]
    assert measured(READ_SETTINGS, undo, undo) == [("1", 2)]
    assert measured(CHECK_FILE, undo, job) == measured(READ_SETTINGS, undo, job) == []


@pytest.mark.parametrize(
    ("text", "count"),
    [("# Ansible managed\n", 1), ("# {{ ansible_managed }}\n", 1), ("# HEADER: by puppet\n", 1), ("dir=/ansible\n", 0)],
)
def test_a_managed_file_gets_a_warning(text, count):
    assert len(rollout_warnings(SUPPORT, [change("n1", text), change("n2", text)], CHANGES)) == count


@pytest.mark.parametrize(
    ("value", "setting", "is_applied"),
    [
        ("2", Setting(value="2", kind="file"), True),
        ("2", Setting(value="1", kind="file"), False),
        ("2", Setting(value="1", kind="dynamic", started_with="2"), False),
        (None, Setting(value="1", kind="default"), True),
        (None, Setting(value="1", kind="file"), False),
    ],
)
def test_the_new_value_is_read_back(value, setting, is_applied):
    assert (not any(unapplied(SUPPORT, {"a": value}, {"a": setting}))) is is_applied


@pytest.mark.parametrize("arguments", [["a"], ["=1"], ["a b=1"], ["a=1", "a=2"], ["a=1\nb=2"], ["a=\udcff"]])
def test_an_argument_cannot_add_another_key(arguments):
    with pytest.raises(UsageError):
        parse_assignments(arguments)


@pytest.mark.parametrize(("own_id", "path"), [("2", "/2"), ("3", None)])
def test_the_file_of_another_server_on_the_host_is_not_chosen(own_id, path):
    files = [FoundFile(path=f"/{number}", text=f"id={number}\n") for number in (1, 2)]
    chosen = choose_file(SUPPORT, files, {"id": Setting(value=own_id)})
    assert (chosen and chosen.path) == path


@pytest.mark.parametrize(
    ("times", "changed"),
    [
        ("@changed 900.0", False),
        ("@changed 900.0 990.0", True),
        ("@changed 990.0\n@with 990.2", None),
        ("@changed", None),
    ],
)
def test_a_file_counts_as_changed_after_the_start_unless_the_server_wrote_it(times, changed):
    output = f"motd\n@now 1000.0 100.00 100\n@process 7 5000\n@keys k\n@file /a\n{times}\n @file /b\r\n \n@end\n"
    assert parse_found_files(output) == [FoundFile(path="/a", text="@file /b\r\n", changed=changed, overridden=("k",))]
