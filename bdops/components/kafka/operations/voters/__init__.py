"""`bdops kafka voters`: add, remove and replace the voters of a dynamic KRaft quorum."""
