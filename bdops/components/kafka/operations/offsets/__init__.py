"""Reset and delete the committed offsets of consumer groups."""
