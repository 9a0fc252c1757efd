"""Sample data for the lab's HDFS: files of several sizes and replication factors, and an erasure-coded directory."""

from __future__ import annotations

import random
from concurrent.futures import ThreadPoolExecutor
from typing import TYPE_CHECKING

from bdops.components.hdfs.lab import servers as hdfs
from bdops.components.hdfs.lab import web as hdfs_web
from bdops.components.hdfs.lab.releases import release_of
from bdops.core.units import format_size, plural

if TYPE_CHECKING:
    from bdops.lab.lab import Lab
    from bdops.lab.model import ProgressCallback

EC_POLICY = "XOR-2-1-1024k"
"""This is the only built-in policy for which four DataNodes on two racks are enough."""
EC_FOLDER = "/data/archive"
WRITERS = 4


def load(lab: Lab, factor: float, say: ProgressCallback) -> None:
    """Write about a hundred files with 75 MB before replication, times `factor`."""
    coded = release_of(lab).erasure_coding
    if coded:
        _make_ec_folder(lab)
    # Each file has a path, a size and a replication factor.
    files = [
        *((f"/data/orders/part-{n:05}", 3_300_000, 3) for n in range(max(1, int(12 * factor)))),
        *((f"/data/clicks/2026-11-{n % 28 + 1:02}/{n:05}.json", 20_000, 2) for n in range(max(1, int(60 * factor)))),
        *((f"/data/reference/countries-{n:02}.csv", 400_000, 4) for n in range(max(1, int(4 * factor)))),
        *((f"{EC_FOLDER}/2025-{n + 1:02}.tar", 4_500_000, 1 if coded else 2) for n in range(max(1, int(6 * factor)))),
    ]
    blob = random.Random(1).randbytes(max(size for _, size, _ in files))

    def put(file: tuple[str, int, int]) -> int:
        path, size_bytes, replication = file
        hdfs_web.write(lab, path, blob[:size_bytes], replication=replication)
        return size_bytes

    with ThreadPoolExecutor(WRITERS) as pool:
        written = sum(pool.map(put, files))
    say(f"HDFS: {plural(len(files), 'file')} written, {format_size(written)} before replication")


def _make_ec_folder(lab: Lab) -> None:
    service = hdfs.nameservice(lab)
    try:
        service.on_active(lambda n: n.enable_ec_policy(EC_POLICY))
        hdfs_web.make_directory(lab, EC_FOLDER)
        service.on_active(lambda n: n.set_ec_policy(EC_FOLDER, EC_POLICY))
    finally:
        service.close()
