"""Topics and their settings as a file: written, compared, applied."""
