"""The tour of docs/applications/tour.md with a generated client. usage: tour.py URL PASSWORD"""

import sys
import threading

import openapi_client as nacre

url, password = sys.argv[1:]
client = nacre.ApiClient(nacre.Configuration(host=url))
actors = nacre.ActorsApi(client)
try:
    actors.list_actors()
    sys.exit("the node needs no login")
except nacre.ApiException as refusal:
    assert refusal.status == 403, refusal
client.configuration.access_token = nacre.LoginApi(client).login_v3("nacos", password).access_token

instances = nacre.InstancesApi(client)
instance = {"service_name": "shop", "ip": "10.0.0.1", "port": 8080}
assert instances.register_instance_client_v3(**instance).data == "ok"
assert instances.register_instance_client_v3(**instance, heart_beat=True).code == 0
(found,) = instances.list_instances_client_v3("shop").data
assert (found.ip, found.port, found.healthy) == ("10.0.0.1", 8080, True), found
assert [x.key for x in actors.list_actors(kind="service").actors] == ["public@@DEFAULT_GROUP@@shop"]
assert instances.deregister_instance_client_v3(**instance).data == "ok"
assert instances.register_instance_client_v3(**instance, heart_beat=True).code == 21003

configs = nacre.ConfigurationsApi(client)
config = {"data_id": "app.yaml", "group_name": "DEFAULT_GROUP"}
assert configs.get_config_client_v3(**config).code == 20004
assert configs.publish_config_v3(**config, content="name: 商店 & a+b").data
first = configs.get_config_client_v3(**config).data
assert first.content == "name: 商店 & a+b", first

threading.Timer(1, lambda: configs.publish_config_v3(**config, content="timeout: 5s")).start()
changed = nacre.ListenersOfConfigurationsApi(client).listen_to_configs_v1(
    f"app.yaml%02DEFAULT_GROUP%02{first.md5}%01", long_pulling_timeout=30000)
assert changed.strip() == b"app.yaml%02DEFAULT_GROUP%01", changed
assert configs.get_config_client_v3(**config).data.content == "timeout: 5s"

# The same with API v1.
assert instances.register_instance_v1(**instance) == "ok"
assert instances.send_heartbeat_v1(**instance).code == 10200
assert [x.ip for x in instances.list_instances_v1("shop").hosts] == ["10.0.0.1"]
assert instances.deregister_instance_v1(**instance) == "ok"
assert configs.publish_config_v1("app.yaml", "DEFAULT_GROUP", "timeout: 9s") is True
assert configs.get_config_v1("app.yaml", "DEFAULT_GROUP") == "timeout: 9s"
try:
    configs.get_config_v1("missing.yaml", "DEFAULT_GROUP")
    sys.exit("a missing configuration was found")
except nacre.ApiException as refusal:
    assert (refusal.status, refusal.body.strip()) == (404, "config data not exist"), refusal
