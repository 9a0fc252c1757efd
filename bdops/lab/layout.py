"""The directories and hosts of a lab, which its record determines."""

from __future__ import annotations

from pathlib import Path

from bdops.errors import UsageError
from bdops.lab import store
from bdops.lab.hosts import LabHost
from bdops.lab.network import address
from bdops.storage import directories


class LabLayout:
    """Where a lab keeps its files, and which addresses its hosts have. It knows no processes."""

    def __init__(self, record: store.LabRecord) -> None:
        self.name = record.name
        self.network = record.network
        self.folder = store.lab_folder(record.name)
        self.runtime = directories.runtime_dir(self.folder)
        self.cache = directories.cache_dir()
        self.hosts = tuple(
            LabHost(
                name=name,
                address=address(record.network, number),
                rack=rack,
                folder=self.folder / name,
                runtime=self.runtime,
            )
            for number, (name, rack) in enumerate(store.HOST_RACKS.items(), start=1)
        )

    @property
    def inventory(self) -> Path:
        return self.folder / "inventory.yaml"

    def host(self, name: str) -> LabHost:
        for host in self.hosts:
            if host.name == name:
                return host
        raise UsageError(f"the lab has no host {name!r}", hint=f"choose from {', '.join(h.name for h in self.hosts)}")

    def folder_of(self, component: str, host: str) -> Path:
        """Return the directory of a component's data, configuration and logs on a host."""
        return directories.private_folder(self.host(host).folder / component)
