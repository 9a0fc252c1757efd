"""The lab's inventory: the same YAML that an operator would write for a cluster of four hosts."""

from __future__ import annotations

import os
from typing import Any

from bdops.lab import recipes
from bdops.lab.hosts import client_key, known_hosts, user
from bdops.lab.lab import Lab
from bdops.lab.network import SSH_PORT
from bdops.lab.reboot import boot_id_file, stand_in
from bdops.lab.supervision import supervisorctl

HEADER = "# Written by `bdops lab up`; every `up` writes it again.\n"


def inventory(lab: Lab) -> dict[str, Any]:
    """Return the inventory as plain data.

    The cluster's `service` applies to every instance whose supervisord program is named after its process (`namenode`)
    or its component (`kafka`). The inventory loader fills in {host} and {process}.
    """
    return {
        "version": 1,
        "clusters": {
            lab.name: {
                "work_dir": str(lab.folder / "{host}" / "bdops"),
                "reboot_command": [str(stand_in(lab.folder / "{host}"))],
                "boot_id_file": str(boot_id_file(lab.folder / "{host}")),
                "ssh": {
                    "user": user(),
                    "port": SSH_PORT,
                    "keys": [str(client_key(lab.folder))],
                    "known_hosts": str(known_hosts(lab.folder)),
                    "agent": False,
                },
                "service": {
                    "manager": "supervisord",
                    "config": str(lab.folder / "{host}" / "supervisord.conf"),
                    "supervisorctl": str(supervisorctl()),
                    "unit": "{process}",
                },
                # This machine's disk usage is irrelevant to the lab. A volume that a fault fills exceeds these limits.
                # All hosts of a lab are one machine, and tests keep it busy.
                "checks": {
                    "HOST_DISK_USE": {"warning": "97%", "critical": "99%"},
                    "HOST_PRESSURE": {"enabled": False},
                },
                "hosts": {host.name: {"address": host.address, "rack": host.rack} for host in lab.hosts},
                "components": {name: dict(recipes.recipe(name).inventory(lab)) for name in lab.components},
            }
        },
    }


def write_inventory(lab: Lab) -> None:
    """Replace the lab's inventory atomically."""
    import yaml

    temporary = lab.folder / f".inventory.yaml.{os.getpid()}"
    temporary.write_text(HEADER + yaml.safe_dump(inventory(lab), sort_keys=False, width=120))
    temporary.replace(lab.inventory)
