"""Apache Doris. bdops reads, checks and diagnoses it, but never changes it. Not verified on a live cluster."""
