"""A snapshot file that is too deep, too large or corrupt is refused as damaged."""

from __future__ import annotations

import gzip

import pytest

from bdops.components.kafka.snapshots import content


@pytest.mark.parametrize("data", [b"[" * 1_000_000, gzip.compress(b"{}")[:10] + b"\xff" * 20], ids=["deep", "corrupt"])
def test_a_malformed_file_is_refused(data: bytes) -> None:
    with pytest.raises(ValueError, match="not a snapshot"):
        content.loads(data)


def test_decompression_stops_at_the_limit(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(content, "MAX_DATA_BYTES", 1000)
    with pytest.raises(ValueError, match="exceeds the limit"):
        content.loads(gzip.compress(b" " * 2000))
