"""The check engine, the advice catalog, and the checks that components share."""
