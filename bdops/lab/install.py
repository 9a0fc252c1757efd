"""Install another version of a system on one lab host, as a package manager would."""

from __future__ import annotations

from dataclasses import dataclass

from bdops.errors import ConfigError, UsageError
from bdops.lab import jars, java, recipes, store, supervision
from bdops.lab.lab import Lab
from bdops.lab.model import ProgressCallback


@dataclass(frozen=True, slots=True, kw_only=True)
class Installation:
    """The result of `install`. `previous` and `version` are release names, such as `3.9`."""

    host: str
    component: str
    previous: str
    version: str


def install(name: str, host: str, argument: str, *, say: ProgressCallback) -> Installation:
    """Make a host's servers run the release `COMPONENT=VERSION` from their next start.

    No process is started or stopped, and configuration and data stay as they are. A killed call can be repeated.
    Raises UsageError or ConfigError before anything is changed.
    """
    component, _, version = argument.partition("=")
    lab = Lab.open(name, say)
    lab_host = lab.host(host)
    if not version:
        raise UsageError(f"{argument!r} names no version", hint="Write COMPONENT=VERSION, such as kafka=4.3.")
    if component not in lab.components:
        raise ConfigError(
            f"{component} is not part of lab {name!r}", hint=f"choose from {', '.join(lab.components)}", code="LAB_PART"
        )
    recipe, release = recipes.recipe(component), recipes.release(component, version)
    if recipe.install is None:
        raise UsageError(f"the lab cannot install another version of {recipe.title}")
    if host not in recipe.ports:
        raise UsageError(f"{recipe.title} does not run on {host}", hint=f"choose from {', '.join(recipe.ports)}")
    if release.java != lab.release(component).java:
        java.require_version(release.java)
    jars.resolve(component, release.artifacts, cache=lab.cache, say=say)
    with store.locked(name):
        previous = Lab.open(name).release(component, host)
        lab = Lab(store.record_installation(name, component, host, release.name), say)
        recipe.install(lab, host)
        supervision.write_programs(lab_host, component, recipe.programs(lab))
    return Installation(host=host, component=component, previous=previous.name, version=release.name)
