"""Rolling upgrades: the preflight, the rollback and `finalize`."""
