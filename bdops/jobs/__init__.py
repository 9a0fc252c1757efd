"""The job engine: planner, executor, journal, ledger of temporary settings, lease and resume."""
