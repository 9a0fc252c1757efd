"""The fixture that the tests of Flink jobs share."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from bdops.components.flink.lab import servers as flink
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control


@pytest.fixture
def flink_lab(optional_lab: Lab, optional_bdops: Bdops) -> Iterator[Lab]:
    """Return the lab with exactly one counting job, whatever the previous test did."""
    flink.start(optional_lab, optional_lab.say)
    yield optional_lab
    job_control.abort_open(optional_lab, optional_bdops)
