"""The rolling upgrade: its preflight, its order, and the actions that prepare and finalize it."""
