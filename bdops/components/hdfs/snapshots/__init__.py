"""Create, compare, restore and test directory snapshots and NameNode images."""
