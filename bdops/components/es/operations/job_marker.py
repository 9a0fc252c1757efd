"""Stores the job marker in component templates, which no index uses.

The master creates a template atomically with `create=true`. Times come from the elected master.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bdops.components.es.client.names import LEASE_PREFIX
from bdops.errors import StateUnknown

if TYPE_CHECKING:  # Checks of a saved state do not need the HTTP client.
    from bdops.components.es.client.http import Node

CALL_S = 10.0


@dataclass(frozen=True, slots=True)
class TemplateStore:
    """A `NoteStore` that works through a node that knows a master."""

    node: Node

    def now_ms(self) -> int:
        response = self.node.get("_nodes/_master/stats/os", {"filter_path": "nodes.*.timestamp"}, timeout_s=CALL_S)
        times = [entry["timestamp"] for entry in response.get("nodes", {}).values()]
        if not times:
            raise StateUnknown("the master did not report its time", where=self.node.where)
        return int(times[0])

    def read(self) -> dict[int, str]:
        response = self.node.request("GET", f"_component_template/{LEASE_PREFIX}*", timeout_s=CALL_S)
        if response.status == 404:
            return {}
        if response.status >= 400:
            raise StateUnknown(f"component templates cannot be read: HTTP {response.status}", where=self.node.where)
        return {
            int(number): str(entry["component_template"].get("_meta", {}).get("lease"))
            for entry in response.body["component_templates"]
            if (number := entry["name"].removeprefix(LEASE_PREFIX)).isdecimal()
        }

    def write(self, number: int, note: str, *, new: bool) -> None:
        cluster = self.node.calls(timeout_s=CALL_S).cluster
        cluster.put_component_template(
            name=f"{LEASE_PREFIX}{number}", template={}, meta={"lease": note}, create=new or None
        )

    def delete(self, number: int) -> None:
        self.node.calls(timeout_s=CALL_S).cluster.delete_component_template(name=f"{LEASE_PREFIX}{number}")

    def removal(self, number: int) -> str:
        return f"DELETE _component_template/{LEASE_PREFIX}{number}"
