"""The checks of Doris. `checks.md` says what each means and what to do."""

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
    tablets,
)

CHECKS = (
    *members.CHECKS,
    *frontends.CHECKS,
    *tablets.CHECKS,
    *drain.CHECKS,
    *disks.CHECKS,
    *backends.CHECKS,
    *loads.CHECKS,
    *jobs.CHECKS,
    *resources.CHECKS,
    *maintenance.CHECKS,
)
