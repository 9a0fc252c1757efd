"""Collect the state of a nameservice from its servers."""
