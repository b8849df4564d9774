"""A network between nacre and the servers of Nacos that a test can cut."""

import asyncio
import threading

from tests.harness.ports import PORTS

GRPC_OFFSET = 1000


class LinkProxy:
    """Forwards the HTTP port of a server, and its gRPC port if it has one."""

    def __init__(self, server_port, has_grpc=True):
        self.server_port, self.has_grpc = server_port, has_grpc
        self.port = PORTS.take()
        self.is_cut = False
        self.open = set()
        self.loop = asyncio.new_event_loop()
        threading.Thread(target=self.loop.run_forever, daemon=True).start()
        asyncio.run_coroutine_threadsafe(self.listen(), self.loop).result(10)

    def cut(self, is_cut):
        """Ends all connections, and refuses new ones."""
        self.is_cut = is_cut
        if is_cut:
            self.loop.call_soon_threadsafe(self.close_all)

    def close_all(self):
        for writer in self.open:
            writer.transport.abort()
        self.open.clear()

    async def listen(self):
        offsets = (0, GRPC_OFFSET) if self.has_grpc else (0,)
        for offset in offsets:
            await asyncio.start_server(
                lambda reader, writer, to=self.server_port + offset: self.forward(reader, writer, to),
                "127.0.0.1", self.port + offset,
            )

    async def forward(self, reader, writer, port):
        if self.is_cut:
            writer.transport.abort()
            return
        try:
            far_reader, far_writer = await asyncio.open_connection("127.0.0.1", port)
        except OSError:
            writer.transport.abort()
            return
        self.open.update((writer, far_writer))
        await asyncio.gather(copy(reader, far_writer), copy(far_reader, writer))
        self.open.difference_update((writer, far_writer))


async def copy(reader, writer):
    try:
        while data := await reader.read(65536):
            writer.write(data)
            await writer.drain()
        writer.close()
    except OSError:
        writer.transport.abort()
