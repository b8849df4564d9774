"""Removes a race inside the Python SDK 3.2, which no server can prevent.

After an outage, the SDK may reconnect twice. The second time cancels the calls on the first connection. If one of them
repeats a registration, the task for these repetitions ends, and the application never registers again."""

import asyncio

from v2.nacos.naming.redo.naming_grpc_redo_service import NamingGrpcRedoService


def install():
    redo = NamingGrpcRedoService.redo_task

    async def redo_and_survive(service):
        try:
            await redo(service)
        except asyncio.CancelledError:
            if asyncio.current_task().cancelling():
                raise

    NamingGrpcRedoService.redo_task = redo_and_survive
