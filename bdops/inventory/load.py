"""Loads an inventory from one YAML file or a directory of them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from pathlib import Path

from bdops.core.model import Cluster
from bdops.errors import ConfigError
from bdops.inventory.files import inventory_files
from bdops.inventory.origins import LoadedInventory, Origins
from bdops.inventory.problems import Problems, position, raise_all, spelling_hint
from bdops.inventory.resolve import port_clashes, resolve_cluster, with_neighbours
from bdops.inventory.validation import SettingsReader, checked_file
from bdops.plugin.component import ComponentSettings
from bdops.user_files.yaml_data import origin_of
from bdops.user_files.yaml_source import parse_yaml, read_text


def load_inventory(path: Path, settings: Mapping[str, ComponentSettings]) -> LoadedInventory:
    """Read and validate an inventory.

    `path` is a file, or a directory whose *.yaml and *.yml files are each a whole document. `settings` describes each
    component's settings. Raises ConfigError, or ConfigErrors with every error, each with its file, line, path and a
    spelling suggestion.
    """
    errors: list[ConfigError] = []
    origins = Origins()
    clusters = []
    reader_of = cache(lambda name: SettingsReader(settings[name]))
    for file in inventory_files(path):
        try:
            root = parse_yaml(read_text(file), str(file), errors)
        except ConfigError as e:
            errors.append(e)
            continue
        problems = Problems(root, str(file))
        doc = checked_file(root, problems)
        for name, cluster in doc.clusters.items() if doc else ():
            if name in origins.roots:
                first = origin_of(origins.roots[name], ("clusters", name))
                problems.add(("clusters", name), f"the cluster is there twice; it was first defined in {first}")
                continue
            origins.roots[name] = root
            clusters.append(resolve_cluster(name, cluster, settings, reader_of, problems, origins))
        errors += problems.errors()
    for instance, port, message in port_clashes(clusters, settings, origins):
        where = origins.origin(instance.name, port) or origin_of(
            origins.roots[instance.cluster], ("clusters", instance.cluster, "components", instance.component)
        )
        errors.append(
            ConfigError(
                f"clusters.{instance.cluster}.components.{instance.component}.{port}: {message}",
                where=str(where),
                hint="give one of them another port or another host",
                code="INVENTORY_INVALID",
            )
        )
    # A file that could not be read may define the cluster.
    errors = errors or [*_unknown_uses(clusters, origins)]
    raise_all(sorted(errors, key=position))
    return LoadedInventory(clusters=with_neighbours(clusters, settings), source=str(path), origins=origins)


def _unknown_uses(clusters: Sequence[Cluster], origins: Origins) -> Iterator[ConfigError]:
    names = [cluster.name for cluster in clusters]
    for cluster in clusters:
        for used in cluster.uses:
            if used not in names:
                yield ConfigError(
                    f"clusters.{cluster.name}.uses: the inventory has no cluster {used!r}",
                    where=str(origin_of(origins.roots[cluster.name], ("clusters", cluster.name, "uses"))),
                    hint=spelling_hint(used, names, "clusters"),
                    code="INVENTORY_INVALID",
                )
