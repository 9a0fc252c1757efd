"""A playbook step's options become command-line arguments."""

from __future__ import annotations

import pytest

from bdops.commands.operations import operations, words
from bdops.errors import UsageError


def test_an_empty_argument_is_kept_and_an_empty_option_is_omitted() -> None:
    run = operations()["exec"]
    assert words(run, {"selector": "node1", "command": ["grep", "", "f"]})[-4:] == ["node1", "grep", "", "f"]
    create = operations()["zk snapshot create"]
    assert words(create, {"name": "", "destination": "/b"}) == ["--destination=/b"]


def test_an_argument_after_an_omitted_one_is_refused() -> None:
    for name, given in (
        ("exec", {"selector": "", "command": ["node1", "reboot"]}),
        ("zk snapshot drill", {"snapshot": "", "selector": "zk/node1"}),
    ):
        with pytest.raises(UsageError, match="before it is not"):
            words(operations()[name], given)


def test_no_operation_takes_a_file_of_this_machine_as_an_option() -> None:
    assert [o.key for o in operations()["why"].options] == ["target", "no_logs"]
    for operation in operations().values():
        assert not {"state", "textfile", "racks"} & {o.key for o in operation.options}, operation.name


def test_a_step_takes_no_window_as_it_would_not_pause_at_its_end() -> None:
    assert not [o.name for o in operations().values() if {"between", "within"} & {option.key for option in o.options}]
