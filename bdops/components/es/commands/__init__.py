"""The `bdops es` commands."""
