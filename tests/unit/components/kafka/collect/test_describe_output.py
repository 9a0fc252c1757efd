"""Parsing pasted `kafka-topics --describe` output, whether complete, partial or broken."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest

from bdops.checks.model import Severity
from bdops.components.kafka.collect.describe_output import is_describe_output, parse_describe_output
from bdops.components.kafka.operations.planner.tool_formats import read_describe
from bdops.components.kafka.state import KafkaState
from bdops.components.kafka.views import lists
from bdops.errors import ConfigError, StateUnknown
from tests.support.answers import check_of

HEADER = (
    "Topic: orders\tTopicId: 5mT6uJbQRgKk1m9rL0aZxw\tPartitionCount: 2\tReplicationFactor: 2\tConfigs: "
    "min.insync.replicas=2\n"
)
FIRST = "\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 1,2\n"
SECOND = "\tTopic: orders\tPartition: 1\tLeader: 2\tReplicas: 2,1\tIsr: 2,1\n"
TEXT = HEADER + FIRST + SECOND
COMPLETE = {
    "doubled": TEXT * 2,
    "prompt": f"ops@k1:~$ bin/kafka-topics.sh --describe \\\n>  --bootstrap-server k1:9092\n{TEXT}ops@k1:~$ ",
    "code fence": f"```\n{TEXT}```\n",
    "windows": "\ufeff" + TEXT.replace("\n", "\r\n"),
    "tabs dropped": TEXT.replace("\t", ""),
    "no last line break": TEXT.rstrip(),
    "kafka 2.3": "Topic:orders\tPartitionCount:2\tReplicationFactor:2\tConfigs:min.insync.replicas=2\n"
    + FIRST
    + SECOND,
    "kafka 4": TEXT.replace("1,2\n", "1,2\tElr: \tLastKnownElr: \n").replace("2,1\n", "2,1\tElr: N/A\n"),
}
PARTIAL = {
    "cut short": HEADER + FIRST,
    "under-replicated only": SECOND,
    "headers only": HEADER,
}
BROKEN = {
    "cut in the ISR": TEXT[:-3],
    "cut in the replicas": TEXT[:-12],
    "two different outputs": TEXT + TEXT.replace("Isr: 1,2", "Isr: 1"),
}


@pytest.mark.parametrize("text", COMPLETE.values(), ids=COMPLETE)
def test_complete_output_is_read(text: str) -> None:
    assert is_describe_output(text)
    parsed = parse_describe_output(text, "topics.txt")
    assert [(r.number, r.leader, r.in_sync) for r in parsed.topics["orders"]] == [(0, 1, (1, 2)), (1, 2, (2, 1))]
    assert parsed.min_in_sync == {"orders": 2}
    assert parsed.partial is None


@pytest.mark.parametrize("text", PARTIAL.values(), ids=PARTIAL)
def test_partial_output_is_not_taken_for_the_whole_cluster(text: str) -> None:
    state = KafkaState.from_text(text, "topics.txt", datetime.now(UTC))
    assert state is not None
    assert check_of(state, "KAFKA_OFFLINE_PARTITIONS").severity is Severity.UNKNOWN
    with pytest.raises(StateUnknown, match="cut short"):
        lists.topics(state)
    with pytest.raises(ConfigError, match="cut short"):
        read_describe(text, "topics.txt")


@pytest.mark.parametrize("text", BROKEN.values(), ids=BROKEN)
def test_a_truncated_or_contradictory_line_is_refused(text: str) -> None:
    with pytest.raises(ConfigError, match=r"cut short|twice"):
        parse_describe_output(text, "topics.txt")
