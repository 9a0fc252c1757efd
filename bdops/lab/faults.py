"""Inject and heal faults by name. lab.json records the active ones."""

from __future__ import annotations

from dataclasses import dataclass

from bdops.errors import UsageError
from bdops.lab import recipes, store
from bdops.lab.lab import Lab
from bdops.lab.recipe import Fault


@dataclass(frozen=True, slots=True)
class KnownFault:
    component: str
    fault: Fault


def known(components: tuple[str, ...] | None = None) -> list[KnownFault]:
    """Return the faults of these components, or of all."""
    names = recipes.available() if components is None else components
    return [KnownFault(c, fault) for c in names for fault in recipes.recipe(c).faults]


def find(lab: Lab, name: str) -> Fault:
    """Return a fault of the lab's components. Raises UsageError for an unknown name."""
    faults = {k.fault.name: k.fault for k in known(lab.components)}
    if name not in faults:
        import difflib

        near = difflib.get_close_matches(name, faults, n=1)
        hint = f"did you mean {near[0]}?" if near else "bdops lab fault --list"
        raise UsageError(f"lab {lab.name!r} has no fault {name!r}", hint=hint)
    return faults[name]


def inject(lab: Lab, name: str, target: str | None) -> Fault:
    """Record a fault as active, and inject it. Returns when the server shows it."""
    fault = find(lab, name)
    entry = f"{name} {target}" if target else name
    with store.locked(lab.name):
        record = store.read(lab.name)
        if record and entry not in record.faults:
            store.change(lab.name, faults=(*record.faults, entry))
    lab.say(f"injecting: {fault.help}")
    fault.inject(lab, target)
    return fault


def heal(lab: Lab, name: str | None, target: str | None) -> list[str]:
    """Heal one fault, or all active ones without a name. Returns their entries."""
    record = store.read(lab.name)
    entries = record.faults if record else ()
    if name:
        find(lab, name)
        selected = [e for e in entries if e.split()[0] == name and (target is None or e == f"{name} {target}")]
        # A fault that is not recorded is healed all the same.
        selected = selected or [f"{name} {target}" if target else name]
    else:
        selected = list(entries)
    for entry in selected:
        fault_name, _, fault_target = entry.partition(" ")
        lab.say(f"healing {entry}")
        find(lab, fault_name).heal(lab, fault_target or None)
        with store.locked(lab.name):
            current = store.read(lab.name)
            if current:
                store.change(lab.name, faults=tuple(f for f in current.faults if f != entry))
    return selected


def active(name: str) -> tuple[str, ...]:
    """Return a lab's active faults, or nothing if the lab does not exist."""
    record = store.read(name)
    return record.faults if record else ()
