"""An operator who does what a remedy of the status says, and knows each step only by its exact words."""

import math
import re
import shutil
import time

from tests.harness.checks import check, check_equal, wait_for
from tests.system.durability.site import FOUNDING_S, await_contents, start

# Each starts another way through a remedy, as does ", or".
CONDITIONS = (
    "if they have their data",
    "If you have restored a backup on another node",
    "If their disks are lost",
    "If it will never return",
    "Otherwise",
    "To form a new, empty cluster without them",
)
STEPS = {}


def step(*wordings):
    def add(action):
        STEPS.update(dict.fromkeys(wordings, action))
        return action

    return add


def ways_through(remedy):
    """@returns the steps of each way, by its condition or else its first step"""
    ways, current = {}, []
    for sentence in re.sub(r" \(known: [^)]*\)", "", remedy).split(". "):
        condition = next((x for x in CONDITIONS if sentence.startswith(f"{x}, ")), "")
        choices = sentence.removeprefix(f"{condition}, ").split(", or ")
        check(all(x in STEPS for x in choices), f"unknown words: {sentence!r}, in: {remedy}")
        if condition or not ways:
            current = [condition or choices[0], *choices[1:]]
            ways |= {name: [words] for name, words in zip(current, choices)}
        else:
            # After a condition, the sentence is for all its choices. Otherwise, it continues the last one.
            for name in current if current[0] in CONDITIONS else current[-1:]:
                ways[name].append(sentence)
    return ways


class Operator:
    def __init__(self, site, applications, data):
        """`data` has the acknowledged contents by data ID, besides those that the applications write."""
        self.site, self.applications, self.data = site, applications, data
        self.nodes = list(applications.nodes)
        self.backups = []
        self.backup_began = math.inf
        # What the remedies have announced.
        self.lost_after, self.saved_in, self.may_deny = math.inf, [], False

    def follow(self, asked, name, containing="", about=None, way="", them=(), disk=None):
        """Waits for the problem in the status of `asked`, and takes the first way that starts with `way`.
        `them` are the nodes that the remedy means besides the one with the problem."""
        self.problem = asked.await_problem(name, about, containing)
        self.it, self.them, self.disk = about or asked, them, disk
        ways = ways_through(self.problem["remedy"])
        self.applications.writes.set()
        for words in next(steps for name, steps in ways.items() if name.startswith(way)):
            self.words = words
            STEPS[self.words](self)

    def check_outcome(self):
        for node in self.nodes:
            node.await_port()
            node.await_healthy()
        check_equal(len({x.store()["group"] for x in self.nodes}), 1, "groups")
        self.applications.finish(self.nodes[0])
        if not self.may_deny:
            self.applications.check_no_denial()
        written = self.applications.acknowledged
        wanted = self.data | {x: x for x, at in written.items() if at < self.lost_after}
        for backup in self.saved_in:
            spare = self.site.node()
            spare.succeed("restore", backup, "--data-dir", spare.data)
            spare.start()
            wanted = {name: x for name, x in wanted.items()
                      if self.nodes[0].read(name)[0] != 404 or spare.outcome(name, x) != "intact"}
        await_contents(self.nodes, wanted | {"app": "last"})

    # --- parts of steps ---

    def new_backup(self):
        """@returns its path, which is the FILE of all commands until the next backup"""
        self.backup_began = time.monotonic()
        self.backups.append(self.site.folder / f"backup-{len(self.backups)}")
        return self.backups[-1]

    def run_commands(self, node):
        """Those in the quotes of the current step."""
        for command in re.findall(r'"nacre ([^"]*)"', self.words):
            if command.startswith("backup"):
                self.new_backup()
            values = {"FILE": self.backups and self.backups[-1], "FOLDER": node.data, "HOST:PORT": node.address}
            words = [values.get(x, x) for x in command.split()]
            if "--data-dir" in self.words and "--data-dir" not in words:
                words += ["--data-dir", node.data]
            status, text = node.command(*words)
            may_fail = "--incomplete" in words or ("status 1 is expected" in self.words and "written: " in text)
            check(status == 0 or (status == 1 and may_fail), f"nacre {command}: {status} {text}")

    def stop(self, *nodes):
        """The operator is slow, so the remaining nodes have time to do harm."""
        for node in nodes:
            if node.runs():
                node.stop()
        if len(self.nodes) > 1:
            time.sleep(FOUNDING_S)

    def others(self):
        return [x for x in self.nodes if x is not self.it]

    def list_members(self):
        for node in self.nodes:
            node.write_member_file(self.nodes)

    # --- starting and listing nodes ---

    @step("start the nodes that it waits for", "start the nodes that are down", "start any nodes that are down",
          "start the other nodes", "start it")
    def start_them(self):
        start(*self.them)

    @step("move the files store.db* out of the stopped node's data folder before you start it")
    def start_it_without_store(self):
        for file in self.it.data.glob("store.db*"):
            file.unlink()
        self.it.start()

    @step("list and start them again",
          "start more than half of the voters, and check that they list and reach each other")
    def list_and_start_them(self):
        self.list_members()
        start(*self.them)

    @step("remove them from the member lists", "delete it from the member lists")
    def remove_them(self):
        self.nodes = [x for x in self.nodes if x not in self.them]
        self.list_members()

    @step("Running applications then delete their copies of configurations")
    def accept_loss_of_all(self):
        self.may_deny = True

    @step("They vote when they have all data")
    def await_votes(self):
        wait_for(lambda: all(x.store()["votesHere"] for x in self.nodes), "all listed nodes vote")

    @step("check the network between the nodes")
    def repair_network(self):
        self.site.heal()

    # --- a new cluster from one node ---

    @step("stop all nodes")
    def stop_all(self):
        self.stop(self.it)  # the worst order: the others have no data
        self.stop(*self.others())

    @step('On the node with the newest data, run "nacre restore FOLDER --replace --data-dir FOLDER" with its data '
          "folder, and start it")
    def restore_and_start(self):
        self.run_commands(self.it)
        self.it.launch()

    @step("When it is ready, move the files store.db* out of the data folders of the others, and start them")
    def start_others_empty(self):
        self.it.await_ready()
        for node in self.others():
            for file in node.data.glob("store.db*"):
                file.unlink()
            node.launch()

    @step("Changes that only the lost nodes had are lost")
    def lose_nothing(self):
        """In these tests, the remaining node has all changes."""

    # --- empty data folders ---

    def start_them_empty(self):
        for node in self.them:
            node.launch(same_data=False)

    @step('stop the nodes whose data is not needed, save it with "nacre backup FILE" and their --data-dir (status 1 '
          "is expected), and start them with empty data folders")
    def save_and_empty_them(self):
        self.stop(*self.them)
        for node in self.them:
            self.run_commands(node)
        self.start_them_empty()

    @step('stop it, save its data with "nacre backup FILE" and its --data-dir (status 1 is expected), and start it '
          "with an empty data folder")
    def save_and_empty_it(self):
        self.them = [self.it]
        self.save_and_empty_them()

    @step("Their changes are then only in the backup", "Changes that only this node has are then only in the backup")
    def accept_changes_in_backups(self):
        self.saved_in = self.backups

    @step("If the others lack your data, recover the whole cluster from that backup")
    def check_data_of_others(self):
        await_contents(self.others(), self.data)

    @step("stop the node that got the copy, and start it with an empty data folder")
    def empty_them(self):
        self.stop(*self.them)
        self.start_them_empty()

    @step("Then drain and stop this one, and start it with an empty data folder")
    def drain_and_empty_it(self):
        self.it.drain()
        self.stop(self.it)
        self.it.launch(same_data=False)

    # --- disks ---

    @step("free space")
    def free_space(self):
        self.disk.make_room()

    @step("stop it, move its data folder to a working disk, and start it again")
    def move_to_another_disk(self):
        self.stop(self.it)
        old = self.it.data
        self.it.folder = self.site.run.new_folder("working-disk")
        shutil.move(old, self.it.data)
        self.it.launch()

    @step("wait", "wait until it has copied them from other nodes", "keep the other nodes running")
    def wait(self):
        """`check_outcome` does."""

    @step("It catches up when it reaches a Raft leader, and can write to its disk")
    def let_it_write(self):
        self.follow(self.it, "disk-fails", disk=self.disk)

    @step("nacre status on that node has the details")
    def ask_that_node(self):
        self.follow(self.it, self.problem["name"])

    # --- damage ---

    @step('stop it, run "nacre backup FILE --incomplete" and "nacre restore FILE --incomplete --replace" with its '
          "--data-dir, and start it again",
          'Then stop it, run "nacre restore FILE --replace" with its --data-dir, and start it again',
          'stop it, run "nacre restore FILE --replace" with a backup and its --data-dir, and start it again')
    def restore_it(self):
        self.stop(self.it)
        self.run_commands(self.it)
        self.it.start()

    @step('run "nacre backup FILE --server HOST:PORT" now')
    def download_backup(self):
        wait_for(lambda: self.applications.acknowledged, "there is a write that the backup must have")
        self.run_commands(self.it)

    @step("Changes after the backup are lost")
    def accept_loss_after_backup(self):
        self.lost_after = self.backup_began

    @step("publish these configurations again")
    def publish_again(self):
        for name in re.findall(r"stock-\d+", self.problem["what"]):
            self.it.publish(name, self.data[name])
