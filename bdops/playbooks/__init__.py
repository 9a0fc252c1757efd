"""Turns playbook YAML into validated steps, and those into the steps of a job. `bdops.jobs` runs them."""
