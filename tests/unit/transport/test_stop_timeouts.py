"""How long a service manager waits after SIGTERM, from its output and configuration files."""

from __future__ import annotations

import math
from collections.abc import Callable
from pathlib import Path

import pytest

from bdops.core.model import Instance, Service
from bdops.transport.services.stop_timeouts import parse_supervisord_timeout, parse_systemd_timeout, stop_timeout
from bdops.transport.ssh.pool import SshPool
from tests.support.sshd import own_address, running_sshd


@pytest.mark.parametrize(
    ("span", "seconds"),
    [("1min 30s", 90), ("1h", 3600), ("1.500000s", 1.5), ("500ms", 0.5), ("infinity", math.inf), ("0", math.inf)],
)
def test_systemd_prints_a_time_span(span: str, seconds: float) -> None:
    assert parse_systemd_timeout(f"TimeoutStopUSec={span}\nLoadState=loaded\n").seconds == seconds


@pytest.mark.parametrize("output", ["", "TimeoutStopUSec=3 moons", "TimeoutStopUSec=1min 30s\nLoadState=not-found"])
def test_an_unreported_systemd_timeout_is_unknown(output: str) -> None:
    assert parse_systemd_timeout(output).seconds is None


@pytest.mark.parametrize(
    ("unit", "seconds"), [("a", 300), ("all:a", 300), ("b", 10), ("b:b_00", 10), ("c", None), ("other", None)]
)
def test_supervisord_sets_it_per_program(unit: str, seconds: float | None) -> None:
    text = "[program:a]\nstopwaitsecs = 300 ; long\n[program:b]\ncommand=b\n[program:c]\nstopwaitsecs=%(ENV_WAIT)s\n"
    assert parse_supervisord_timeout(unit, [text]).seconds == seconds


def test_the_included_files_of_supervisord_are_read_on_the_host(
    tmp_path: Path, eventually: Callable[..., object]
) -> None:
    folder = tmp_path / "with blank"
    (folder / "conf.d").mkdir(parents=True)
    config = folder / "supervisord.conf"
    config.write_text("[supervisord]\n[include]\nfiles = none/*.ini %(here)s/more.ini conf.d/*.conf\n")
    (folder / "more.ini").write_text("[program:one]\nstopwaitsecs=7")
    (folder / "conf.d/two.conf").write_text("[program:two]\nstopwaitsecs=1800\n")
    with running_sshd(tmp_path, own_address(1), eventually) as host, SshPool([host]) as pool:

        def seconds(service: Service) -> float | None:
            supervised = Instance(
                cluster="c", component="x", host=host, roles=frozenset(), settings=None, service=service
            )
            return stop_timeout(pool, supervised).seconds

        assert [seconds(Service(manager="supervisord", unit=u, config=str(config))) for u in ("one", "two")] == [
            7,
            1800,
        ]
        assert seconds(Service(manager="supervisord", unit="one", config=str(folder / "missing"))) is None
        assert seconds(Service(manager="commands", pid=("true",))) is None
