"""Plan which copies to move where, with few bytes moved and a proven lower bound on that amount.

The planner is independent of any system. Callers translate to and from its terms:

- node: holds copies and can be drained (a broker, a data node)
- row: the unit that is replicated and moved (a partition, a shard). Its *factor* is its number of copies
- copy: one replica of a row on one node. The other copies replicate from the *leader*
- group: a set of rows (a topic, an index)
- domain: nodes that fail or stop together, either a *zone* (a rack) or an *update domain*
- receiver: a node that may be given copies
- share: a receiver's load in a perfectly even cluster. Shares of bytes are proportional to disk size
- band: the range of load around the share that the request tolerates

`exact.propose_exact` balances counts optimally. `approximate.propose_bytes` balances bytes and rates heuristically.
Messages for users use the terms in `Layout.words`.
"""
