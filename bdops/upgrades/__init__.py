"""Rolling upgrades, for every component: versions, the preflight, the plan and the proof of the new version."""
