"""The Doris checks. Their pages are in data/checks.md, and their advice is in data/advice.yaml."""

from bdops.components.doris.checks import (
    backends,
    disks,
    drain,
    frontends,
    jobs,
    loads,
    maintenance,
    members,
    resources,
    routine_loads,
    tablets,
    versions,
)

CHECKS = (
    *members.CHECKS,
    *versions.CHECKS,
    *frontends.CHECKS,
    *tablets.CHECKS,
    *drain.CHECKS,
    *disks.CHECKS,
    *backends.CHECKS,
    loads.LOADS_STUCK,
    loads.LOADS_FAILING,
    routine_loads.ROUTINE_LOADS,
    loads.QUOTA,
    *jobs.CHECKS,
    *resources.CHECKS,
    *maintenance.CHECKS,
)
