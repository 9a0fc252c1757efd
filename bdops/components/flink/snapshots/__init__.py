"""Savepoints: the list that bdops keeps of them, and the acts that make, use, prove and delete them."""
