# Advice that is the same for all components. CONTRIBUTING.md describes the format.

check.query_failed:
  text: Could not query the cluster. Test the connections.
  command: [bdops, doctor, connect, "{target}"]

check.absent_from_file:
  text: The state file does not contain this data. Save a complete state.
  command: [bdops, "{component}", state, save, FILE]

check.not_reported:
  text: "The server does not report this. If the inventory is correct, disable the check with `checks: {{{code:quote}: {{enabled: false}}}}`."
  command: [bdops, doctor, connect, "{subject}"]

check.no_leader:
  text: This is unknown until a leader is elected. Fix the quorum first.
  command: [bdops, why, "{subject}"]

check.crashed:
  text: This is a bug in bdops. Save the state and attach it to a bug report.
  command: [bdops, "{component}", state, save, FILE]

check.no_ssh:
  text: "The host has `ssh: none`. Inspect the server in its provider's console, or with `kubectl describe pod POD` and `kubectl logs POD --previous`."

check.nothing_responds:
  text: Check this machine's network, and that the servers are started.
  command: [bdops, doctor, connect, "{cluster}"]

backup.none:
  text: Take a snapshot, and schedule regular ones.
  command: [bdops, "{component}", snapshot, create]

backup.too_old:
  text: Take a snapshot, and find out why the scheduled one did not run.
  command: [bdops, "{component}", snapshot, create]

backup.failed:
  text: Fix the cause of the failure, then take a new snapshot or repeat the restore test.
  command: [bdops, "{component}", snapshot, list]

backup.not_tested:
  text: Run a restore test of the newest snapshot.
  command: [bdops, "{component}", snapshot, drill]

backup.unreadable:
  text: "Check that {directory} is mounted and readable on this machine."

settings.differ:
  text: Give all servers of a role the same value, or mute the findings that are intended.
  command: [bdops, "{component}", settings, --differing, -c, "{cluster}"]

settings.restart_pending:
  text: Restart the servers whose file has changed, or restore the file if the change is a mistake.
  command: [bdops, "{component}", restart, "{cluster}/{component}", --only, stale]

settings.hidden:
  text: No restart applies a value that a dynamic one hides. Remove the dynamic value, or change it too.
  command: [bdops, "{component}", settings, --pending, -c, "{cluster}"]

settings.has_hidden:
  text: "Dynamic values hide the values in {file} of {keys:list}."
  command: [bdops, "{component}", settings, --pending, -c, "{cluster}"]

settings.unverified:
  text: "{file} changed after the start of {servers:list}, and has secrets or keys that the server does not report."
  command: [bdops, "{component}", settings, -c, "{cluster}"]

settings.invalid_file:
  text: "Repair {file} before the next restart. The server may not start with it."

settings.unreadable_file:
  text: "Let the SSH user read {file}, or set `sudo: true` for the service in the inventory."
