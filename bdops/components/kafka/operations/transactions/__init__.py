"""Find the transactions that block consumers, and abort those that hang (KIP-664)."""
