"""How logs of Trino are read. The messages that bdops knows are in `logs.yaml`."""

from __future__ import annotations

from functools import partial

from bdops.core.log_messages import LogMessages
from bdops.readings.log_texts import build_matcher, read_parts, read_troubles

MESSAGES = LogMessages(
    troubles=partial(read_troubles, "trino"),
    build_matcher=build_matcher,
    start="Java version: ",
    parts=partial(read_parts, "trino"),
)
