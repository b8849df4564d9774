"""A proxy in front of a server, whose faults a test switches on and off."""

import asyncio
import contextlib
import dataclasses
import math
import re
import threading
import time

from tests.harness import web
from tests.harness.ports import PORTS

GRPC_OFFSET = 1000
PIECE_BYTES = 65536
# More answers than this wait in the server, as they do behind a slow network.
HELD_PIECES = 1024
BROKEN = (OSError, asyncio.IncompleteReadError)


@dataclasses.dataclass(frozen=True)
class Fault:
    is_cut: bool = False
    is_frozen: bool = False
    delay_s: float = 0
    status: int = 0
    path: str = ""
    body_of: object = None

    def applies_to(self, target):
        return re.search(self.path, target) is not None


class Proxy:
    """Forwards `port` to the main port of a server, and with `grpc` also the port of the SDKs.

    There is one fault at a time. It applies when its call returns, also to open connections. A `path`
    is a regular expression that is searched in the path and query of plain HTTP/1 requests."""

    def __init__(self, server_port, grpc=False, host="127.0.0.1"):
        self.port = PORTS.take()
        self.address = f"127.0.0.1:{self.port}"
        self.url = f"http://{self.address}"
        # Path and query of the HTTP requests that were delayed or refused, so that tests can wait for them.
        self.hits = []
        self.answered_bytes = 0
        self.fault = Fault()
        self.server_address = f"{host}:{server_port}"
        self.edit, self.edited_path = None, ""
        self.changed = asyncio.Event()
        self.connections = set()
        self.loop = asyncio.new_event_loop()
        threading.Thread(target=self.loop.run_forever, daemon=True).start()
        for offset in (0, GRPC_OFFSET) if grpc else (0,):
            self.call(self.listen(self.port + offset, (host, server_port + offset)))

    def delay(self, seconds, path=""):
        """All that the server sends arrives this much later. With `path`, only the answers to such requests do."""
        self.call(self.switch(Fault(delay_s=seconds, path=path)))

    def freeze(self):
        """Connections stay open, and new ones are accepted, but nothing passes."""
        self.call(self.switch(Fault(is_frozen=True)))

    def cut(self):
        """Closes all connections, and each new one."""
        self.call(self.switch(Fault(is_cut=True)))

    def refuse(self, status, path=""):
        """Answers HTTP requests with this status and no body. The server doesn't get them. gRPC still works."""
        self.call(self.switch(Fault(status=status, path=path)))

    def answer(self, body_of, path):
        """Answers such requests with status 200, and the bytes that the function returns for their target."""
        self.call(self.switch(Fault(status=200, path=path, body_of=body_of)))

    def rewrite(self, edit, path):
        """Successful answers to such GET requests get the body `edit(target, body)`. Faults don't end this."""
        self.edited_path, self.edit = path, edit

    def restore(self):
        """Ends the fault. All that was held back passes immediately."""
        self.call(self.switch(Fault()))

    # --- in the thread of the proxy ---

    def call(self, coroutine):
        asyncio.run_coroutine_threadsafe(coroutine, self.loop).result()

    async def switch(self, fault):
        self.fault = fault
        self.changed.set()
        self.changed = asyncio.Event()
        if fault.is_cut:
            for task in self.connections:
                task.cancel()
            await asyncio.gather(*self.connections, return_exceptions=True)

    async def listen(self, port, server):
        def accept(reader, writer):
            task = asyncio.create_task(Connection(self, reader, writer).forward(server))
            self.connections.add(task)
            task.add_done_callback(self.connections.discard)
            task.add_done_callback(lambda _: writer.transport.abort())

        await asyncio.start_server(accept, "127.0.0.1", port)

    async def hold(self, arrived=-math.inf, target=""):
        """Waits while the proxy is frozen, and until an answer that `arrived` at this time is due."""
        while True:
            fault, changed = self.fault, self.changed
            left_s = arrived + fault.delay_s - time.monotonic()
            if not fault.is_frozen and (left_s <= 0 or not fault.applies_to(target)):
                return
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(None if fault.is_frozen else left_s):
                    await changed.wait()


class Connection:
    """Answers are not parsed: they belong to the last request, because clients wait for each one."""

    def __init__(self, proxy, reader, writer):
        self.proxy, self.from_client, self.to_client = proxy, reader, writer
        self.target = ""
        self.answers = asyncio.Queue(HELD_PIECES)

    async def forward(self, server):
        await self.proxy.hold()
        if self.proxy.fault.is_cut:
            return
        with contextlib.suppress(*BROKEN), contextlib.ExitStack() as at_end:
            from_server, self.to_server = await asyncio.open_connection(*server)
            at_end.callback(self.to_server.transport.abort)
            for job in (self.pass_requests(), self.read_answers(from_server)):
                at_end.callback(asyncio.create_task(job).cancel)
            await self.pass_answers()

    async def read_answers(self, from_server):
        with contextlib.suppress(*BROKEN):
            while piece := await from_server.read(PIECE_BYTES):
                await self.answers.put((time.monotonic(), piece))
        await self.answers.put((time.monotonic(), b""))

    async def pass_answers(self):
        while True:
            arrived, piece = await self.answers.get()
            await self.proxy.hold(arrived, self.target)
            if not piece:
                self.to_client.close()
                return await self.to_client.wait_closed()
            self.proxy.answered_bytes += len(piece)
            self.to_client.write(piece)
            await self.to_client.drain()

    async def pass_requests(self):
        with contextlib.suppress(*BROKEN):
            while (piece := await self.from_client.read(1)).isupper():
                piece += await self.from_client.readuntil(b"\r\n\r\n")
                if piece.startswith(b"PRI * HTTP/2"):
                    break
                await self.pass_request(piece)
            self.target = ""  # what follows is another protocol, such as HTTP/2 or TLS
            while piece:
                await self.send(piece)
                piece = await self.from_client.read(PIECE_BYTES)
        await self.proxy.hold()
        with contextlib.suppress(*BROKEN):
            self.to_server.write_eof()

    async def pass_request(self, head):
        await self.proxy.hold()
        fault = self.proxy.fault
        self.target = head.split(b" ")[1].decode("latin-1")
        is_hit = (fault.status or fault.delay_s) and fault.applies_to(self.target)
        if is_hit:
            self.proxy.hits.append(self.target)
        if is_hit and fault.status:
            return await self.answer(head, fault.status, fault.body_of(self.target) if fault.body_of else b"")
        if self.proxy.edit and head.startswith(b"GET ") and re.search(self.proxy.edited_path, self.target):
            return await self.answer(head, *await asyncio.to_thread(self.rewritten, head))
        await self.send(head)
        async for piece in body_after(head, self.from_client):
            await self.send(piece)

    def rewritten(self, head):
        """@returns status and body"""
        lines = (x.partition(":") for x in head.decode("latin-1").strip().split("\r\n")[1:])
        headers = {name: value.strip() for name, _, value in lines if name.lower() != "accept-encoding"}
        status, body, _ = web.send(self.proxy.server_address, "GET", self.target, headers)
        return status, self.proxy.edit(self.target, body) if status == 200 else body

    async def answer(self, head, status, body):
        async for _ in body_after(head, self.from_client):
            pass
        start = b"HTTP/1.1 %d Refused\r\nContent-Length: %d\r\n\r\n" % (status, len(body))
        await self.answers.put((-math.inf, start + body))
        if header(head, b"connection") == b"close":
            await self.answers.put((-math.inf, b""))

    async def send(self, piece):
        await self.proxy.hold()
        self.to_server.write(piece)
        await self.to_server.drain()


def header(head, name):
    found = re.search(rb"\r\n%s:([^\r]*)" % name, head.lower())
    return found[1].strip() if found else b""


async def body_after(head, reader):
    """The bytes of the body of a request, in pieces."""
    if header(head, b"transfer-encoding") != b"chunked":
        yield await reader.readexactly(int(header(head, b"content-length") or 0))
        return
    size = None
    while size != 0:
        line = await reader.readuntil(b"\r\n")
        size = int(line.partition(b";")[0], 16)
        yield line + await reader.readexactly(size + 2)
