"""The limits of the reader of users' files, at their edges."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from bdops.errors import ConfigError
from bdops.user_files.reading import MAX_JSON_DEPTH, parse_json, read_file


def nested(depth: int) -> bytes:
    return b'{"[": [], "a":' * (depth - 1) + b"[]" + b"}" * (depth - 1)


def test_json_may_be_nested_up_to_the_limit() -> None:
    assert parse_json(nested(MAX_JSON_DEPTH), "f") == json.loads(nested(MAX_JSON_DEPTH))
    with pytest.raises(ConfigError, match="nested deeper than 100"):
        parse_json(nested(MAX_JSON_DEPTH + 1), "f")


def test_brackets_and_digits_in_strings_do_not_count() -> None:
    content = {"a\\": '"' + "[" * 500, "": "", "id": "1" * 32, "largest": 2**64 - 1, "lowest": -(2**63), "x": 1.5}
    assert parse_json(json.dumps(content).encode(), "f") == content


@pytest.mark.parametrize("number", ["NaN", "-Infinity", "1e999", "9" * 21, "9" * 5000], ids=lambda text: text[:22])
def test_a_number_out_of_range_is_refused(number: str) -> None:
    with pytest.raises(ConfigError, match="out of range"):
        parse_json(f"[{number}]".encode(), "f")


def test_a_file_may_be_as_large_as_the_limit(tmp_path: Path) -> None:
    (tmp_path / "f").write_bytes(b"12345")
    assert read_file(tmp_path / "f", "the file", 5) == b"12345"
    with pytest.raises(ConfigError, match="larger than 4 B"):
        read_file(tmp_path / "f", "the file", 4)


def test_an_endless_stream_is_refused() -> None:
    with pytest.raises(ConfigError, match="larger than 3"):
        read_file(Path("/dev/zero"), "the file", 3 * 2**20)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_files_saved_on_windows_are_read(encoding: str, tmp_path: Path) -> None:
    (tmp_path / "f").write_text("1: Zürich", encoding=encoding)
    assert read_file(tmp_path / "f", "the file") == "1: Zürich".encode()
