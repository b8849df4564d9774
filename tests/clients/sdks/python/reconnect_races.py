"""Removes two races inside the Python SDK 3.2, which no server can prevent."""

import asyncio

from v2.nacos.naming.redo.naming_grpc_redo_service import NamingGrpcRedoService
from v2.nacos.transport.grpc_client import GrpcClient


def reconnect_only_once():
    """The health check starts a reconnect beside the one that is running, and failed calls queue further ones. A later
    one closes the working connection, which removes its instances until the SDK repeats their registration."""
    reconnect, connect = GrpcClient.reconnect, GrpcClient.connect_to_server
    reconnecting = set()

    async def reconnect_alone(client, context):
        if client in reconnecting:
            return
        reconnecting.add(client)
        try:
            await reconnect(client, context)
        finally:
            reconnecting.remove(client)

    async def connect_for_all_waiting(client, server):
        while not client.reconnection_chan.empty():
            client.reconnection_chan.get_nowait()
        return await connect(client, server)

    GrpcClient.reconnect, GrpcClient.connect_to_server = reconnect_alone, connect_for_all_waiting


def keep_repeating_registrations():
    """A reconnect cancels the calls on the old connection. If one of them repeats a registration, the task for these
    repetitions ends, and the application never registers again."""
    redo = NamingGrpcRedoService.redo_task

    async def redo_and_survive(service):
        try:
            await redo(service)
        except asyncio.CancelledError:
            if asyncio.current_task().cancelling():
                raise

    NamingGrpcRedoService.redo_task = redo_and_survive


def remove():
    reconnect_only_once()
    keep_repeating_registrations()
