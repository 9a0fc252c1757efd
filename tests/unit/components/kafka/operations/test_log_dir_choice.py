"""The log directory that a new replica is sent to (cruise-control#1590)."""

from __future__ import annotations

from bdops.components.kafka.operations.reassign.log_dir_choice import choose_log_dirs
from bdops.components.kafka.operations.reassign.moves import PartitionMove, move_statuses
from bdops.components.kafka.state import LogDir
from tests.support.kafka.builders import cluster, topic

GB = 1_000_000_000


def test_new_replicas_go_to_the_disks_with_room() -> None:
    state = cluster(
        4,
        topic("t", [1, 2], [1, 2], [1, 2]),
        log_dirs=(
            LogDir(broker=3, path="/small", total_bytes=1000 * GB, usable_bytes=60 * GB),
            LogDir(broker=3, path="/a", total_bytes=4000 * GB, usable_bytes=900 * GB, replicas={"x-0": 3000 * GB}),
            LogDir(broker=3, path="/b", total_bytes=4000 * GB, usable_bytes=800 * GB, replicas={"x-1": 3100 * GB}),
            LogDir(broker=4, path="/one", total_bytes=4000 * GB, usable_bytes=3000 * GB),
        ),
    )
    moves = [PartitionMove(partition=f"t-{n}", old=(1, 2), new=(3, 4), size_bytes=200 * GB) for n in range(3)]
    assert choose_log_dirs(state, move_statuses(state, moves)) == {3: {"t-0": "/a", "t-1": "/b", "t-2": "/a"}}
    assert choose_log_dirs(state, []) == {}
