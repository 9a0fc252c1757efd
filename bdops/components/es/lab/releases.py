"""The Elasticsearch and OpenSearch versions that a lab can run, and their differences."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, cast

from bdops.lab.model import Release

if TYPE_CHECKING:
    from bdops.lab.lab import Lab


@dataclass(frozen=True, slots=True, kw_only=True)
class EsRelease(Release):
    """A release. `product` is elasticsearch or opensearch, as in its file names, and `version` is the full version.

    A `modular` server (Elasticsearch 8) reads its settings from standard input. `xpack` means that it has the settings
    of Elastic's extensions.
    """

    product: str = "elasticsearch"
    version: str
    modular: bool = False
    xpack: bool = True

    @property
    def major(self) -> int:
        return int(self.version.partition(".")[0])


def _elasticsearch(version: str, *, java: int = 17, securable: bool = False, xpack: bool = True) -> EsRelease:
    major, minor, _ = version.split(".")
    return EsRelease(
        name=f"{major}.{minor}",
        version=version,
        artifacts=(f"org.elasticsearch.distribution.integ-test-zip:elasticsearch:{version}:zip",),
        java=java,
        securable=securable,
        modular=int(major) >= 8,
        xpack=xpack,
    )


def _opensearch(version: str, *, java: int = 17, securable: bool = False) -> EsRelease:
    plugin = [f"org.opensearch.plugin:opensearch-security:{version}.0:zip"] if securable else []
    return EsRelease(
        name=f"opensearch-{version.rpartition('.')[0]}",
        product="opensearch",
        version=version,
        artifacts=(f"org.opensearch.distribution.integ-test-zip:opensearch:{version}:zip", *plugin),
        java=java,
        securable=securable,
        xpack=False,
    )


RELEASES = (
    _elasticsearch("8.19.21", securable=True),
    _elasticsearch("9.5.3", java=21),
    _elasticsearch("7.17.29"),
    _elasticsearch("7.10.2", xpack=False),
    _opensearch("2.19.4", securable=True),
    _opensearch("3.3.0", java=21),
)


def release_of(lab: Lab, host: str | None = None) -> EsRelease:
    return cast(EsRelease, lab.release("es", host))
