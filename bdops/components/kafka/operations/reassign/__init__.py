"""Run planned reassignments in throttled batches. A killed job resumes from the cluster's state."""
