"""`bdops SYSTEM log` as a user runs it."""

from __future__ import annotations

import gzip
from pathlib import Path

from tests.support.cli import bdops

FAILED_SHARD = Path(__file__).parents[1] / "field/data/es-log-hides-cause.log"


def test_a_gzip_log_is_explained_with_the_time_and_the_cause(tmp_path: Path) -> None:
    (file := tmp_path / "prod.log.gz").write_bytes(gzip.compress(FAILED_SHARD.read_bytes()))
    done = bdops("es", "log", str(file), home=tmp_path)
    assert done.returncode == 0, done.stderr
    assert "2027-01-09T17:00:19" in done.stdout
    assert "NoSuchFileException: /lab/labs/prod/node2/es/config/words.txt" in done.stdout


def test_a_binary_file_is_a_usage_error(tmp_path: Path) -> None:
    (file := tmp_path / "00000000000000000000.log").write_bytes(bytes(range(256)) * 8)
    done = bdops("kafka", "log", str(file), home=tmp_path)
    assert (done.returncode, "binary file" in done.stderr) == (2, True)
