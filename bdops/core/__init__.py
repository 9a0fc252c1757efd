"""The data model and the pure algorithms. This package does no I/O and imports only the standard library."""
