"""Savepoints: bdops' list of them, and the actions that create, restore, test and delete them."""
