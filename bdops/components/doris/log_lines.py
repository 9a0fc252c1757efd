"""What bdops knows of Doris's logs. The texts are in `logs.yaml`."""

from __future__ import annotations

from functools import partial

from bdops.core.log_messages import LogMessages
from bdops.readings.log_texts import build_matcher, read_parts, read_troubles

MESSAGES = LogMessages(
    troubles=partial(read_troubles, "doris"),
    build_matcher=build_matcher,
    start="FE starting...",
    launched="tart time: ",  # Newer releases write a capital.
    parts=partial(read_parts, "doris"),
    preface="detailMessage ?= ?",
    neighbours=("hive", "hdfs"),
)
