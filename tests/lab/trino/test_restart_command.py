"""`trino restart --run` on real servers."""

from tests.support.restart_command import assert_command_runs_once


def test_the_command_runs_once_on_the_host(optional_lab, optional_bdops, tmp_path):
    assert_command_runs_once(optional_lab, optional_bdops, tmp_path / "log", "trino", "node2")
