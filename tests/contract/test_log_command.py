"""`bdops SYSTEM log` as a user runs it."""

from __future__ import annotations

import gzip
from pathlib import Path

from tests.support.cli import bdops

FAILED_SHARD = Path(__file__).parents[1] / "unit/logs/data/es-failed-shard.log"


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


def test_json_output_has_the_rule_id(tmp_path: Path) -> None:
    (file := tmp_path / "server.log").write_text("ERROR java.io.IOException: No space left on device")
    done = bdops("kafka", "log", str(file), "-o", "json", home=tmp_path)
    assert [row["rule"] for row in done.json["data"]["messages"]] == ["os.disk_full"]


def test_a_log_cannot_write_to_the_terminal(tmp_path: Path) -> None:
    (file := tmp_path / "server.log").write_text("ERROR Worker: it failed \x1b]0;title\x07")
    assert "it failed \\x1b]0;title\\x07" in bdops("hive", "log", str(file), home=tmp_path).stdout
