"""What each case of `folders_test.py` gets."""

from tests.harness.checks import check_equal
from tests.harness.nodes import AUTH_ON
from tests.harness.users import add_user, create_admin
from tests.system.folders.repository import REFUSED, Configs, Repository
from tests.system.publishing.command import NAMESPACE, add_namespaces

TWO = {"a.yaml": "a: 1\n", "b.yaml": "b: 1\n"}


class Site(Configs):
    def __init__(self, run):
        self.run, self.nodes = run, []
        super().__init__(self.new_node())

    def new_node(self):
        self.nodes.append(self.run.node())
        return self.nodes[-1]

    def start(self, *settings):
        self.node.start(settings=settings)
        if AUTH_ON in settings:
            self.node.token = create_admin(self.node)
        add_namespaces(self.node, NAMESPACE)

    def repository(self, user=None, *permissions):
        if not user:
            return Repository(self.run, NACRE_SERVER=self.node.address)
        if permissions:
            add_user(self.node, self.node.token, user, *permissions)
        return Repository(self.run, NACRE_SERVER=self.node.address, NACRE_USER=user, NACRE_PASSWORD="secret")

    def exported(self, contents=TWO, settings=()):
        """Starts the node with these configurations. @returns a repository that has them"""
        self.start(*settings)
        self.publish(contents)
        repository = self.repository("nacos" if AUTH_ON in settings else None)
        repository.export()
        return repository

    def refuses(self, repository, *words):
        """Both the dry run and the real one. @returns the output of the latter"""
        before = self.versions()
        repository.plan(*words, status=REFUSED)
        output = repository.apply(*words, status=REFUSED)
        check_equal(self.versions(), before, "the versions after a refused run")
        return output
