"""Very many services, for pages that must stay fast."""

import json
import socket
import threading

from tests.harness.checks import check
from tests.harness.sample.frameworks import LASTING

REQUESTS_AT_ONCE = 50


def registration(number, token):
    ip = f"10.{number >> 16 & 255}.{number >> 8 & 255}.{number & 255}"
    body = f"serviceName=service-{number}&ip={ip}&port=8080&metadata={json.dumps(LASTING)}"
    return (
        f"POST /nacos/v1/ns/instance HTTP/1.1\r\nHost: nacre\r\nAuthorization: Bearer {token}\r\n"
        f"Content-Type: application/x-www-form-urlencoded\r\nContent-Length: {len(body)}\r\n\r\n{body}"
    ).encode()


def read_answer(stream):
    status, size = stream.readline(), 0
    while (line := stream.readline().lower()) not in (b"\r\n", b""):
        if line.startswith(b"content-length:"):
            size = int(line.split()[1])
    return status, stream.read(size)


def register_part(node, numbers, failures):
    """Sends many requests before it reads their answers, as HTTP/1.1 allows."""
    with socket.create_connection(("127.0.0.1", node.port), timeout=60) as connection:
        answers = connection.makefile("rb")
        for start in range(0, len(numbers), REQUESTS_AT_ONCE):
            part = numbers[start : start + REQUESTS_AT_ONCE]
            connection.sendall(b"".join(registration(x, node.token) for x in part))
            for _ in part:
                if (answer := read_answer(answers))[1] != b"ok":
                    failures.append(answer)
                    return


def register_many(nodes, count):
    """Registers as many services with one instance each, over all nodes."""
    failures, parts = [], 2 * len(nodes)
    threads = [
        threading.Thread(target=register_part, args=(nodes[i % len(nodes)], range(i, count, parts), failures))
        for i in range(parts)
    ]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    check(not failures, f"an answer to a registration: {failures[:1]}")
