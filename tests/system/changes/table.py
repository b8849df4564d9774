"""The table of actions, and how a row is played."""

import dataclasses

from tests.harness.checks import Failed, check, check_equal, wait_for


@dataclasses.dataclass
class Row:
    name: str
    kind: type
    act: object
    sets: object
    conflicts: list
    keeps: list
    needs: list


def row(kind, sets, conflicts=(), keeps=(), needs=()):
    """Makes a row of an action on a new record of this kind. It reads, and calls `write` or `command` once.

    `sets` is what it changes in the record's state, or a function of the state for that. None removes a key.
    The others are lists of functions of the record. Those in `needs` prepare it. Each of the rest is a colleague's
    change just before the write: the action then `conflicts` and changes nothing, or succeeds and `keeps` that
    change."""

    def make(act):
        check(conflicts or keeps, f"{act.__name__} has no second change")
        return Row(act.__name__, kind, act, sets, conflicts, keeps, needs)

    return make


def rows_of(*modules):
    return [x for module in modules for x in [*vars(module).values(), *getattr(module, "MORE_ROWS", ())]
            if isinstance(x, Row)]


class Record:
    """Something to change, with a name of its own. `state(user)` is a flat dictionary."""

    def __init__(self, site):
        self.site, self.me, self.colleague = site, site.me, site.colleague
        self.name = f"r{next(site.numbers)}"
        self.before_write = lambda: None
        self.create()
        self.me.catch_up()

    def create(self):
        raise NotImplementedError

    def state(self, user):
        raise NotImplementedError

    def seen_by(self, user):
        return present(self.state(user.catch_up()))

    def await_state(self, wanted, user):
        """Services follow the replicated data with a short delay."""
        try:
            wait_for(lambda: self.seen_by(user) == wanted, "the state")
        except Failed:
            check_equal(self.seen_by(user), wanted, f"the state at {user.node.address}")

    def write(self, method, path, /, **fields):
        self.before_write()
        return self.me.attempt(method, path, **fields)


def present(state):
    return {key: x for key, x in state.items() if x not in (None, "")}


def play_once(site, row, second):
    record, states = row.kind(site), []
    for prepare in row.needs:
        prepare(record)
        record.me.catch_up()

    def changed_state():
        """Not at the node that gets the write, which may lag."""
        state = record.seen_by(site.observer)
        return state != states[0] and [state]

    def before_write():
        states.append(record.seen_by(site.me))
        if second:
            second(record)
        states.append(wait_for(changed_state, "the second change has an effect")[0] if second else states[0])

    record.before_write = before_write
    outcome = row.act(record)
    check_equal(len(states), 2, "states around the only write")
    wanted = states[1]
    if second in row.conflicts:
        outcome.check_is_conflict()
    else:
        outcome.accepted()
        wanted = present(wanted | (row.sets(wanted) if callable(row.sets) else row.sets))
        check(wanted != states[1], f"the action changes nothing in {wanted}")
    record.await_state(wanted, site.me)
    site.records.append(record)


def cases(rows, names):
    """Each row is also played alone, because an action that always fails would overwrite nothing either."""

    def case_of(row, second):
        def case(site):
            play_once(site, row, second)

        case.__name__ = f"{row.name} {f'after {second.__name__}' if second else 'alone'}"
        return case

    every = [case_of(x, second) for x in rows for second in (None, *x.conflicts, *x.keeps)]
    return [x for x in every if not names or any(name in x.__name__ for name in names)]
