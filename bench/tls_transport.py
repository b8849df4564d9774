"""TLS for thousands of asyncio connections. asyncio's own transport reserves 256 KiB for each."""

import asyncio
import select
import socket
import ssl

CONTEXT = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
CONTEXT.check_hostname, CONTEXT.verify_mode = False, ssl.CERT_NONE  # the default of the Java SDK
CONTEXT.set_alpn_protocols(["h2"])
CONTEXT.set_ecdh_curve("prime256v1")  # the machine's settings for OpenSSL may ask for a slower one


class TlsTransport(asyncio.Transport):
    """Only for small messages, which the socket always accepts."""

    socket: ssl.SSLSocket

    def __init__(self, protocol: asyncio.Protocol) -> None:
        super().__init__()
        self.loop, self.protocol = asyncio.get_running_loop(), protocol
        self.opened: asyncio.Future[bool] = self.loop.create_future()

    async def open(self, port: int, timeout_s: float) -> bool:
        """Returns whether the server has answered in time."""
        plain = socket.socket()
        plain.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        plain.setblocking(False)
        deadline = self.loop.time() + timeout_s
        try:
            plain.connect_ex(("127.0.0.1", port))  # usually done at once, so that the hello follows immediately
            async with asyncio.timeout_at(deadline):
                await self.loop.sock_connect(plain, ("127.0.0.1", port))
            self.socket = CONTEXT.wrap_socket(plain, do_handshake_on_connect=False)
        except OSError:
            plain.close()
            return False
        self.loop.add_reader(self.socket, self.read)
        self.read()
        timer = self.loop.call_at(deadline, self.give_up)
        is_open = await self.opened
        timer.cancel()
        return is_open

    def give_up(self) -> None:
        """An answer that this busy program has not read yet was in time."""
        poll = select.poll()
        if not self.opened.done():
            poll.register(self.socket, select.POLLIN)
            if not poll.poll(0):
                self.close()

    def read(self) -> None:
        try:
            if not self.opened.done():
                self.socket.do_handshake()
                self.opened.set_result(True)
                self.protocol.connection_made(self)
            elif data := self.socket.recv(1 << 16):
                self.protocol.data_received(data)
            else:
                self.close()
        except ssl.SSLWantReadError:
            pass
        except OSError:
            self.close()

    def write(self, data: bytes | bytearray | memoryview) -> None:
        try:
            self.socket.sendall(data)
        except OSError:
            self.close()

    def close(self) -> None:
        if self.socket.fileno() < 0:
            return
        self.loop.remove_reader(self.socket)
        self.socket.close()
        if self.opened.done():
            self.protocol.connection_lost(None)
        else:
            self.opened.set_result(False)
