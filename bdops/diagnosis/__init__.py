"""Diagnosis across components: causes, incidents, changes, trends and the timeline."""
