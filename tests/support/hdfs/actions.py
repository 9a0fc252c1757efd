"""A step and an action context for calling the HDFS driver's actions directly."""

from __future__ import annotations

from dataclasses import dataclass, field

from bdops.core.plan import Step
from bdops.plugin.driver import Override

SHUTDOWN = Step(
    id="0001",
    component="hdfs",
    name="prod/hdfs/node1/datanode",
    acts=("shutdown-upgrade", "restart"),
    instance="prod/hdfs/node1/datanode",
    role="datanode",
)


@dataclass
class RecordingContext:
    """An action context that records its messages. Its timeout allows only a few attempts."""

    timeout_s: float = 0.5
    messages: list[str] = field(default_factory=list)

    def say(self, text: str) -> None:
        self.messages.append(text)
        self.timeout_s = 0.0

    def record_override(self, object: str, key: str, *, previous: str | None, value: str | None) -> None:
        raise AssertionError("no override is expected")

    def override(self, object: str, key: str) -> Override | None:
        return None

    def pause_if_due(self) -> None: ...

    def release_override(self, object: str, key: str) -> None:
        raise AssertionError("no override is expected")
