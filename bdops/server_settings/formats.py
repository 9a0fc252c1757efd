"""Parses configuration files into flat keys and values, as the servers do."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from bdops.errors import ConfigError
from bdops.plugin.server_settings import FileFormat

if TYPE_CHECKING:
    import yaml

_MAX_YAML_KEYS = 10_000
"""Aliases can make a small file expand without end."""


def parse_settings(file_format: FileFormat, text: str) -> dict[str, str]:
    """Return a file's settings. Raises ValueError, whose message quotes nothing from the file."""
    return {"properties": _parse_properties, "yaml": _parse_yaml, "xml": _parse_xml}[file_format](text)


def _parse_properties(text: str) -> dict[str, str]:
    from bdops.transport.java_properties import parse_properties

    try:
        values = parse_properties(text.encode("utf-8", "surrogateescape"), "")
    except ConfigError as e:
        raise ValueError(e.message) from None
    return {key: value.strip() for key, value in values.items()}


def _parse_xml(text: str) -> dict[str, str]:
    from bdops.transport.hadoop.site_xml import parse_site_xml

    # Hadoop ignores a property without a value.
    return {key: value for key, value in parse_site_xml(text).items() if key and value}


def _parse_yaml(text: str) -> dict[str, str]:
    """Nested keys are joined with dots, and the items of a list with commas."""
    import yaml

    values = {}
    for key, _, node in yaml_leaves(compose_yaml(text)):
        if key in values:
            raise ValueError(f"{key} is set twice")
        if isinstance(node, yaml.SequenceNode):
            values[key] = ",".join(item.value for item in node.value if isinstance(item, yaml.ScalarNode))
        elif not node.tag.endswith(":null"):
            values[key] = node.value
    return values


def compose_yaml(text: str) -> yaml.MappingNode | None:
    """Return the top mapping of a YAML file with the positions of its parts, or None for an empty file."""
    import yaml

    try:
        root = yaml.compose(text, yaml.SafeLoader)
    except (yaml.YAMLError, RecursionError) as e:
        mark = getattr(e, "problem_mark", None)
        raise ValueError("it is not valid YAML" + (f": line {mark.line + 1}" if mark else "")) from None
    if isinstance(root, yaml.MappingNode):
        return root
    if root is None or root.tag.endswith(":null"):
        return None
    raise ValueError("it is not a YAML mapping")


def yaml_leaves(root: yaml.MappingNode | None) -> Iterator[tuple[str, yaml.Node, yaml.Node]]:
    """Yield the flat key, the key's node and the value's node of each setting."""
    import yaml

    waiting = [("", root)] if root else []
    count = 0
    while waiting:
        prefix, mapping = waiting.pop()
        for name, node in mapping.value:
            count += 1
            if count > _MAX_YAML_KEYS or not isinstance(name, yaml.ScalarNode):
                raise ValueError("it has too many keys, or a key that is not a text")
            if isinstance(node, yaml.MappingNode):
                waiting.append((f"{prefix}{name.value}.", node))
            else:
                yield prefix + name.value, name, node
