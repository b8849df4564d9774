"""Going back to the previous release works after every kind of change (tests/data/README.md).

This build makes the changes, on new nodes and on the data of released versions. The previous release has to get the
same state from the log, and from a snapshot of this build. Cases have names such as changes-lone or store-5-three."""

import pathlib
import shutil

from tests.data.folders import DATA, contains, stored_folders, unpack
from tests.data.going_back import table
from tests.data.going_back.answers import answers_of
from tests.data.going_back.config_rows import publish
from tests.data.going_back.kinds import kinds_of
from tests.data.going_back.site import Site
from tests.data.going_back.states import check_each_entry, check_same_state, check_snapshot_loads
from tests.data.going_back.store_file import requests_in, snapshot_in
from tests.harness.cases import add_names, run_cases
from tests.harness.checks import Failed, check, check_equal, wait_for
from tests.harness.program import main
from tests.harness.releases import add_previous, install_previous
from tests.harness.snapshots import write_snapshots

AT_A_TIME = 3


def play(site, rows):
    for row in rows:
        site.row_start = site.last_index() if site.node.runs() else 0
        try:
            row.play(site)
            site.await_logged(*row.kinds)
        except Failed as failed:
            raise Failed(f"the row {row.play.__name__}: {failed}") from failed


def await_answers(site, wanted, what):
    """This build may show more than the previous release."""
    for node in site.nodes:
        site.catch_up(node)

        def differences():
            seen = answers_of(node)
            return [f"{x}\n  seen   {seen.get(x)}\n  wanted {wanted.get(x)}" for x in sorted({*seen, *wanted})
                    if x not in seen or not contains(wanted.get(x), seen[x])]

        try:
            wait_for(lambda: not differences(), what)
        except Failed:
            check(not (found := differences()), f"{what}, at {node.address}: {found[0][:4000] if found else ''}")


def go_back(site, what):
    """Stops this build, and compares it with the previous release on the same folders.
    @returns a copy of the first node's store as this build has left it"""
    wanted = answers_of(site.node)
    site.stop()
    copy = pathlib.Path(shutil.copy(site.node.data / "store.db", site.run.new_folder(site.name)))
    check_same_state(site.run.options, copy, what)
    check_snapshot_loads(site.run.options, copy)
    site.start(site.run.options.previous)
    await_answers(site, wanted, f"the answers of the previous release {what}")
    publish(site, "after-going-back", what, namespace="back-configs")  # old data may require a review in others
    site.stop()
    return copy


def go_back_from_a_snapshot(site):
    site.start(site.run.nacre)
    last = site.last_index()
    write_snapshots(site.nodes, as_administrator=True)
    check(snapshot_in(go_back(site, "from a snapshot"))[0] >= last, "the stored snapshot lacks changes of the rows")


def on_new_nodes(site, rows):
    play(site, rows)
    store = go_back(site, "from the log")
    check_equal(snapshot_in(store)[0], 0, "the end of a snapshot that hides entries of the rows")
    logged = {x.split()[0] for request in requests_in(store).values() for x in kinds_of(request)}
    check_equal(sorted(logged & table.never_proposed()), [], "logged kinds that count as never proposed")
    if len(site.nodes) == 1:  # a cluster logs the same kinds
        check_each_entry(site.run.options, store)
    go_back_from_a_snapshot(site)


def on_old_data(site, archive):
    folders = stored_folders(unpack(archive, site.run.new_folder(site.name)))
    del site.nodes[len(folders):]  # a listed member without a folder never starts
    for node, stored in zip(site.nodes, folders):
        stored.rename(node.data)
    site.start(site.run.nacre)
    play(site, table.ON_OLD_DATA)
    go_back(site, "from the log")


def case_of(run, name, steps, *arguments):
    def case():
        site = Site(run, name, 1 if name.endswith("-lone") else 3)
        with site.helpers:
            steps(site, *arguments)
        run.close_logs(x.log for x in site.nodes)

    case.__name__ = name
    return case


def test(run):
    table.check_each_kind_has_a_row()
    cases = [case_of(run, f"{name}-{size}", on_new_nodes, rows)
             for name, rows in table.ON_NEW_NODES.items() for size in ("lone", "three")]
    cases += [case_of(run, x.name.removesuffix(".tar.xz"), on_old_data, x) for x in sorted(DATA.glob("store-*.tar.xz"))]
    names = run.options.names
    chosen = [x for x in cases if not names or any(name in x.__name__ for name in names)]
    run_cases(chosen, lambda case: case(), AT_A_TIME)


def add_options(parser):
    add_previous(parser)
    add_names(parser)


if __name__ == "__main__":
    main(test, __doc__, add_options, install_previous)
