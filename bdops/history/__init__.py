"""The recorded check results, in a small database per user."""
