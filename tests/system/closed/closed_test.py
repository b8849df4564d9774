"""A node is closed until its operator opens it."""

from tests.harness.cases import add_names
from tests.harness.program import main
from tests.system.closed import callers, starts, switches
from tests.system.closed.world import run_modules

if __name__ == "__main__":
    main(lambda run: run_modules(run, callers, starts, switches), __doc__, add_names, own_network=False)
