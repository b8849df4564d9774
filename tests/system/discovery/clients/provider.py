"""Answers with its own address, which is its first argument. The other two are its ports for HTTP and gRPC."""

import concurrent.futures
import http.server
import sys

import grpc

ip, http_port, grpc_port = sys.argv[1:]


class Who(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.wfile.write(b"HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n" + self.connection.getsockname()[0].encode())


class Server(http.server.HTTPServer):
    request_queue_size = 1024


who = grpc.unary_unary_rpc_method_handler(lambda *_: ip.encode())
server = grpc.server(concurrent.futures.ThreadPoolExecutor(2), [grpc.method_handlers_generic_handler("test.Provider", {"Who": who})])
server.add_insecure_port(f"{ip}:{grpc_port}")
server.start()
Server((ip, int(http_port)), Who).serve_forever()
