"""Bridges to Nacos, and joined sites. Another nacre plays the other side."""

from tests.data.going_back.row import row
from tests.data.going_back.site import send
from tests.harness.checks import wait_for
from tests.harness.nodes import CONFIGS
from tests.harness.users import create_admin

BRIDGES, SITES = "/nacre/admin/bridges", "/nacre/admin/sites"


def has_content(site, data_id, group):
    return site.send("GET", CONFIGS, dataId=data_id, group=group, status=None).status == 200


def set_home(site, group, home):
    """As `nacre sites home` does it."""
    seen = {} if home == "here" else {"store": site.get(f"{SITES}/home/preview", groupName=group, home=home)["store"]}
    site.send("POST", f"{SITES}/home", groupName=group, home=home, **seen)


@row(*(f"change_bridge/{x}" for x in ("put_link", "note_synced", "note_users", "note_finished", "pause_link",
                                      "remove_link rules 3")),
     "put_limited_overrides", "configs::publish::condition::is_new")
def a_bridge(site):
    with site.peer("nacos") as nacos:
        nacos.publish("moved.yaml", "v: 1", "MOVED")
        create_admin(nacos)
        nacos.register("moved", "10.9.1.1", ephemeral="false")
        nacos.register("moved", "10.9.1.2", ephemeral="false", enabled="false")
        site.send("POST", BRIDGES, name="old", servers=f"http://{nacos.address}")
        site.await_logged("change_bridge/note_synced", "put_limited_overrides")
        site.send("POST", f"{BRIDGES}/users", name="old", password="secret")
        site.send("POST", f"{BRIDGES}/instances", name="old", complete=False)
        site.send("DELETE", BRIDGES, name="old")
        site.send("POST", BRIDGES, name="kept", servers=f"http://{nacos.address}")
        site.send("PUT", BRIDGES, name="kept", paused=True)


@row(*(f"change_sites/{x}" for x in ("put_site", "put_min", "remove_min", "evacuate", "end_evacuation", "remove_site")))
def followed_sites(site):
    with site.peer("site") as other:
        for name in ("kept", "gone"):
            site.send("POST", SITES, name=name, servers=f"http://{other.address}")
            site.send("POST", f"{SITES}/min", service=name, min="30%")
            site.send("POST", f"{SITES}/evacuation", name=name, reason="a drill")
        site.send("DELETE", f"{SITES}/min", service="gone")
        site.send("DELETE", f"{SITES}/evacuation", name="gone")
        site.send("DELETE", SITES, name="gone")


@row("change_sites/set_home", "change_sites/advance_mirror", "change_sites/forget_former_home", "copy_configs/publish",
     "copy_configs/remove")
def mirrors(site):
    with site.peer("home") as home:
        for group in ("MIRRORED", "TAKEN"):
            for data_id in ("kept", "gone"):
                home.publish(data_id, "v: 1", group)
        site.send("POST", SITES, name="home", servers=f"http://{home.address}")
        for group in ("MIRRORED", "TAKEN"):
            set_home(site, group, "home")
            wait_for(lambda: has_content(site, "gone", group), f"the mirror has {group}")
        send(home, "DELETE", CONFIGS, dataId="gone", group="MIRRORED")
        site.await_logged("copy_configs/remove", "change_sites/advance_mirror")
        set_home(site, "TAKEN", "here")
        # The former home has to become a mirror, and any other site will do as its home.
        with site.peer("third") as third:
            third.publish("kept", "v: 1", "TAKEN")
            send(home, "POST", SITES, name="third", servers=f"http://{third.address}")
            move = {"groupName": "TAKEN", "home": "third"}
            store = home.get(f"{SITES}/home/preview", **move, headers=home.credential())["store"]
            send(home, "POST", f"{SITES}/home", **move, store=store, keepsChanges=False)
            site.await_logged("change_sites/forget_former_home")
