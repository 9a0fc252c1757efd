"""Builders of Elasticsearch deployments on local ports."""

from __future__ import annotations

from typing import Any

from bdops.components.es.settings import Settings
from bdops.core.model import Deployment, Host, Instance


def instance(port: int, name: str = "node1", **settings: Any) -> Instance:
    return Instance(
        cluster="prod",
        component="es",
        host=Host(name=name, address="127.0.0.1"),
        roles=frozenset({"master", "data"}),
        settings=Settings(port=port, **settings),
    )


def deployment(*instances: Instance) -> Deployment:
    return Deployment(cluster="prod", component="es", instances=instances, settings=Settings())
