"""Indices that are old or take too much room: listed, closed, opened again and deleted."""
