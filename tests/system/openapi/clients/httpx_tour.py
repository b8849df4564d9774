"""The tour of docs/applications/tour.md with a client from openapi-python-client. usage: httpx_tour.py URL PASSWORD"""

import sys
import threading

from nacre_client import AuthenticatedClient, Client, models
from nacre_client.api.configurations import get_config_client_v3, get_config_v1, publish_config_v3
from nacre_client.api.instances import (deregister_instance_client_v3, list_instances_client_v3,
                                        register_instance_client_v3)
from nacre_client.api.listeners_of_configurations import listen_to_configs_v1
from nacre_client.api.login import login_v3

url, password = sys.argv[1:]
login = login_v3.sync(client=Client(url), body=models.LoginV3Body(username="nacos", password=password))
client = AuthenticatedClient(url, token=login.access_token)

instance = {"service_name": "shop", "ip": "10.0.0.1", "port": 8080}


def register(**more):
    return register_instance_client_v3.sync(client=client, body=models.RegisterInstanceClientV3Body(**instance, **more))


assert register().data == "ok"
assert register(heart_beat=True).code == 0
(found,) = list_instances_client_v3.sync(client=client, service_name="shop").data
assert (found.ip, found.port, found.healthy) == ("10.0.0.1", 8080, True), found
assert deregister_instance_client_v3.sync(client=client, **instance).data == "ok"
assert register(heart_beat=True).code == 21003

config = {"data_id": "app.yaml", "group_name": "DEFAULT_GROUP"}


def publish(content):
    return publish_config_v3.sync(client=client, body=models.PublishConfigV3Body(**config, content=content))


def read_with_v1():
    answer = get_config_v1.sync_detailed(client=client, data_id="app.yaml", group="DEFAULT_GROUP")
    return answer.status_code, answer.parsed.strip()


assert read_with_v1() == (404, "config data not exist")
assert publish("name: 商店 & a+b").data
first = get_config_client_v3.sync(client=client, **config).data
assert first.content == "name: 商店 & a+b", first

threading.Timer(1, publish, ["timeout: 5s"]).start()
known = models.ListenToConfigsV1Body(listening_configs=f"app.yaml%02DEFAULT_GROUP%02{first.md5}%01")
changed = listen_to_configs_v1.sync(client=client, body=known, long_pulling_timeout=30000)
assert changed.strip() == "app.yaml%02DEFAULT_GROUP%01", changed
assert read_with_v1() == (200, "timeout: 5s")
