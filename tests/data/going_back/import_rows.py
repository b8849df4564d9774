"""The first import, which only new nodes make. These nodes have no logins."""

from tests.data.going_back.peer_rows import BRIDGES
from tests.data.going_back.row import row
from tests.harness.checks import wait_for
from tests.system.imports.sql_files import configs_sql, insert, scaffold, write


@row("begin_import", "import_config/publish", "import_config/remove",
     *(f"finish_import/{x}" for x in ("create_user", "add_role", "add_permission", "create_token_key", "add_admin")))
def an_import_that_fails_and_is_repeated(site):
    """The second run removes the configuration that only the first one had."""
    more = configs_sql({"dropped.yml": "v: 1"}) + insert("tenant_info", "kp, tenant_id, tenant_name", [("1", "b", "b")])
    folder = write(site.run.new_folder("import"), {"nacos.sql": scaffold() + more})
    site.settings.append(f"nacre.import.initial={folder}")
    for node in site.nodes:
        node.launch(same_data=True, settings=[*site.settings, "nacre.limits.namespaces=1"])
    wait_for(lambda: not all(x.runs() for x in site.nodes), "the import fails at its last step")
    for node in site.nodes:
        node.kill()
    write(folder, {"nacos.sql": scaffold()})
    site.start(site.run.nacre)


@row("change_bridge/remove_link")
def a_bridge_without_a_shared_key(site):
    with site.peer("nacos") as nacos:
        site.send("POST", BRIDGES, name="old", servers=f"http://{nacos.address}")
        site.send("DELETE", BRIDGES, name="old")
