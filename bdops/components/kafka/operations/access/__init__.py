"""The `acls` and `quotas` sections of the topics file."""
