beacon.dark.one:
  text: Start the beacon.
  command: [bdops, beacon, start, "{instance}"]
