"""The board of an Elasticsearch cluster: component templates that match nothing and say who is at work.

The master makes one with `create=true` or refuses. Time is that of the elected master.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bdops.components.es.client.names import LEASE_PREFIX
from bdops.errors import StateUnknown

if TYPE_CHECKING:  # The checks come by here, and need no client for a saved state.
    from bdops.components.es.client.http import Node

CALL_S = 10.0


@dataclass(frozen=True, slots=True)
class Templates:
    """net.notices.Notices, by a node that knows a master."""

    node: Node

    def now_ms(self) -> int:
        answer = self.node.get("_nodes/_master/stats/os", {"filter_path": "nodes.*.timestamp"}, timeout_s=CALL_S)
        times = [one["timestamp"] for one in answer.get("nodes", {}).values()]
        if not times:
            raise StateUnknown("the master did not tell its time", where=self.node.where)
        return int(times[0])

    def read(self) -> dict[int, str]:
        answer = self.node.request("GET", f"_component_template/{LEASE_PREFIX}*", timeout_s=CALL_S)
        if answer.status == 404:
            return {}
        if answer.status >= 400:
            raise StateUnknown(f"component templates cannot be read: HTTP {answer.status}", where=self.node.where)
        return {
            int(number): str(one["component_template"].get("_meta", {}).get("lease"))
            for one in answer.body["component_templates"]
            if (number := one["name"].removeprefix(LEASE_PREFIX)).isdecimal()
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
