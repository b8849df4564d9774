"""A row makes changes through the API, and names the kinds that this puts into the log."""

import typing


class Row(typing.NamedTuple):
    kinds: tuple
    play: typing.Callable


def row(*kinds):
    return lambda play: Row(kinds, play)


def rows_of(*modules):
    return [x for module in modules for x in vars(module).values() if isinstance(x, Row)]
