"""Listing, closing, reopening and deleting indices by age and size."""
