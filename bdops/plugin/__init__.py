"""The interfaces that a component implements."""
