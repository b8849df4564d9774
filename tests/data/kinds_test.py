"""Each kind of change has a row in go_back. This needs no node, and no previous release."""

from tests.data.going_back.table import check_each_kind_has_a_row
from tests.harness.program import main

if __name__ == "__main__":
    main(lambda _: check_each_kind_has_a_row(), __doc__, own_network=False)
