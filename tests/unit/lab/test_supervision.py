"""What the lab writes for supervisord, read back by supervisord's own parser."""

from __future__ import annotations

import os
import shlex
import subprocess
import time
from pathlib import Path

import pytest

from bdops.lab.hosts import LabHost
from bdops.lab.model import Program
from bdops.lab.supervision import program_config, start_with_arguments, supervisor_config, supervisorctl, write_programs
from bdops.lab.supervisord import Poller


def host(tmp_path: Path) -> LabHost:
    return LabHost(name="node1", address="127.9.1.1", rack="r1", folder=tmp_path / "node1", runtime=tmp_path / "run")


def as_supervisord_reads_it(folder: Path, lab_host: LabHost, program: Program) -> object:
    from supervisor import options

    for path in (lab_host.programs_folder, lab_host.logs, lab_host.runtime):
        path.mkdir(parents=True)
    (lab_host.programs_folder / "x.conf").write_text(program_config(lab_host, program))
    lab_host.supervisor_config.write_text(supervisor_config(folder, lab_host))
    read = options.ServerOptions()
    read.realize(["-c", str(lab_host.supervisor_config)])
    configs = {p.name: p for group in read.process_group_configs for p in group.process_configs}
    assert set(configs) == {"sshd", "server"}
    return configs["server"]


def test_words_with_blanks_quotes_percents_and_dollars_arrive_as_they_are(tmp_path: Path) -> None:
    argv = ["/bin/java", "-Dformat=%d %%", "it's", 'a "b"', "$HOME", "a;b", "#c", "ünï"]
    env = {"OPTS": '-Dx="y" 100%', "EMPTY": "", "PATH_LIKE": "/a:/b"}
    program = Program(name="server", host="node1", instance="x/node1", argv=argv, env=env, stop_wait_s=7)
    read = as_supervisord_reads_it(tmp_path, host(tmp_path), program)
    settings = ['OPTS=-Dx="y" 100%', "EMPTY=", "PATH_LIKE=/a:/b"]
    assert shlex.split(read.command) == ["/usr/bin/env", *settings, *argv]  # type: ignore[attr-defined]
    assert (read.stopwaitsecs, read.autostart, read.startsecs) == (7, False, 0)  # type: ignore[attr-defined]


@pytest.mark.parametrize("word", ["a ;b", "a #b", "a\nb"])
def test_what_supervisord_would_cut_off_is_refused(word: str, tmp_path: Path) -> None:
    with pytest.raises(ValueError, match="cannot have this"):
        program_config(host(tmp_path), Program(name="server", host="node1", instance="", argv=["x", word]))


def test_supervisord_rests_when_a_program_has_closed_its_input() -> None:
    reading, writing = os.pipe()
    poller = Poller(options=None)
    poller.register_readable(writing)  # left over from a connection that had this number
    os.close(reading)
    try:
        poller.poll(0)
        began = time.monotonic()
        assert poller.poll(0.2) == ([], [])
        assert time.monotonic() - began >= 0.19
    finally:
        os.close(writing)


def test_a_start_script_keeps_its_words_and_takes_more_arguments_once(tmp_path: Path) -> None:
    lab_host = host(tmp_path)
    lab_host.programs_folder.mkdir(parents=True)
    program = Program(name="server", host="node1", instance="", argv=["printf", "%s|", "it's $HOME"])
    write_programs(lab_host, "x", [program])
    run = ["sh", str(lab_host.programs_folder / "server.sh")]
    with_more = start_with_arguments(lab_host, "server", "-rollingUpgrade started")
    with_more[with_more.index(str(supervisorctl())) :] = run
    assert subprocess.check_output(with_more, text=True) == "it's $HOME|-rollingUpgrade|started|"
    assert subprocess.check_output(run, text=True) == "it's $HOME|"
