"""Export, compare and apply topics and their settings as a file."""
