"""Runs the commands of the tests with the SDK. Commands are lines of JSON on stdin, answers and
events on stdout (see ../README.md). The log of the SDK goes to stderr."""

import asyncio
import json
import logging
import os
import sys

import reconnect_races
from v2.nacos import (
    BatchRegisterInstanceParam,
    ClientConfigBuilder,
    ConfigParam,
    DeregisterInstanceParam,
    ListInstanceParam,
    ListServiceParam,
    NacosConfigService,
    NacosNamingService,
    RegisterInstanceParam,
    SubscribeServiceParam,
)

subscriptions = {}


def tell(**line):
    print(json.dumps(line), flush=True)


def dumps(hosts):
    return [host.model_dump() for host in hosts]


async def changed(hosts):
    tell(event="changed", hosts=dumps(hosts))


def place(x):
    return {
        "service_name": x["service"],
        "group_name": x["group"],
        "ip": x["ip"],
        "port": x["port"],
        "cluster_name": x["cluster"],
    }


def is_ephemeral(x):
    return not x.get("persistent", False)


def instance(x):
    return RegisterInstanceParam(
        **place(x), weight=x["weight"], healthy=x["healthy"], metadata=x["metadata"],
        ephemeral=is_ephemeral(x),
    )


def ok(done):
    return "ok" if done else "refused"


class Configs:
    """Runs the commands for configurations. The first one creates the client."""

    def __init__(self, config):
        self.config = config
        self.service = None

    async def run(self, command):
        if not self.service:
            self.service = await NacosConfigService.create_config_service(self.config)
            self.service.logger.propagate = True
        key = {"data_id": command["dataId"], "group": command["group"]}
        match command["do"]:
            case "publish":
                param = ConfigParam(**key, content=command["content"])
                return ok(await self.service.publish_config(param))
            case "compare-and-set":
                param = ConfigParam(**key, content=command["content"], cas_md5=command["md5"])
                return ok(await self.service.publish_config(param))
            case "get":
                return await self.service.get_config(ConfigParam(**key))
            case "listen":
                await self.service.add_listener(*key.values(), self.changed)
                return "ok"
            case "remove":
                return ok(await self.service.remove_config(ConfigParam(**key)))
            case unknown:
                raise ValueError(unknown)

    async def changed(self, _namespace, _group, data_id, content):
        tell(event="changed", dataId=data_id, content=content)

    async def shutdown(self):
        if self.service:
            await self.service.shutdown()


async def run(naming, command):
    service = {"service_name": command["service"], "group_name": command["group"]}
    key = tuple(service.values())
    match command["do"]:
        case "register":
            return ok(await naming.register_instance(instance(command)))
        case "batch":
            instances = [instance(x) for x in command["instances"]]
            param = BatchRegisterInstanceParam(**service, instances=instances)
            return ok(await naming.batch_register_instances(param))
        case "deregister":
            param = DeregisterInstanceParam(**place(command), ephemeral=is_ephemeral(command))
            return ok(await naming.deregister_instance(param))
        case "list":
            param = ListInstanceParam(**service, subscribe=command.get("subscribed", False), healthy_only=None)
            return dumps(await naming.list_instances(param))
        case "select":
            param = ListInstanceParam(**service, subscribe=command.get("subscribed", False), healthy_only=True)
            return dumps(await naming.list_instances(param))
        case "services":
            param = ListServiceParam(
                # "public" unless told, whatever the client's own namespace is.
                namespace_id=naming.namespace_id,
                group_name=command["group"],
                page_no=command["page"],
                page_size=command["size"],
            )
            page = await naming.list_services(param)
            return {"count": page.count, "names": page.services}
        case "subscribe":
            subscriptions[key] = SubscribeServiceParam(**service, subscribe_callback=changed)
            await naming.subscribe(subscriptions[key])
            return "ok"
        case "unsubscribe":
            await naming.unsubscribe(subscriptions.pop(key))
            return "ok"
        case unknown:
            raise ValueError(unknown)


async def main():
    server_address, namespace = sys.argv[1:]
    logging.basicConfig(stream=sys.stderr, level=logging.INFO, format="%(asctime)s %(message)s")
    builder = ClientConfigBuilder().server_address(server_address).namespace_id(namespace)
    if user := os.environ.get("DRIVER_USER"):
        builder.username(user).password(os.environ["DRIVER_PASSWORD"])
    config = builder.build()
    config.set_update_cache_when_empty("DRIVER_ACCEPTS_EMPTY_LISTS" in os.environ)
    naming = await NacosNamingService.create_naming_service(config)
    # It keeps its log in a file of its own only.
    naming.logger.propagate = True
    configs = Configs(config)
    tell(answer="ready")
    loop = asyncio.get_running_loop()
    while line := await loop.run_in_executor(None, sys.stdin.readline):
        command = json.loads(line)
        if command["do"] == "quit":
            await naming.shutdown()
            await configs.shutdown()
            tell(answer="bye")
            os._exit(0)
        try:
            is_config = "dataId" in command
            tell(answer=await (configs.run(command) if is_config else run(naming, command)))
        except Exception as error:
            logging.exception("command failed")
            tell(error=f"{type(error).__name__}: {error}")
    os._exit(3)  # Whoever gave the commands is gone.


reconnect_races.remove()
asyncio.run(main())
