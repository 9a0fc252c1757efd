"""Self-contained HTML reports, without scripts or external resources, for screen and print."""
