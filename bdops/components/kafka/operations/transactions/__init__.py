"""Transactions that hold consumers back: found, and aborted where they hang (KIP-664)."""
