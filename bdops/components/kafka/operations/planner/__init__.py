"""Plan reassignments that move the fewest bytes, with a lower bound on what must move.

The solver is `bdops.placement`, which knows nothing of Kafka. This package translates to and from its terms: a broker
is a node, a partition a row, a replica a copy, a topic a group and a rack a zone. Nothing here talks to a cluster.
"""
