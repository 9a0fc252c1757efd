"""Tables for the status and list commands, and for `bdops watch`."""
