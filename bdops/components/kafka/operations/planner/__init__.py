"""Plans reassignments: which replica goes where, with the fewest bytes moved, and how far that is from the best.

The search is that of `bdops/placement`, which knows no Kafka: a broker is a node there, a partition a row, a replica a
copy, a topic a group, a rack a zone. What it needs of Kafka, and what it found, is translated here.

Pure: arrays in, arrays out. Nothing here speaks to a cluster, and nothing but `model` is imported before a plan is
asked for.
"""
