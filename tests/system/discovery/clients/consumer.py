"""Calls the service `stock` for each line of its input, and prints who has answered."""

import sys

import grpc

who = grpc.insecure_channel("xds:///stock").unary_unary("/test.Provider/Who")
for _ in sys.stdin:
    try:
        print(who(b"", timeout=60).decode(), flush=True)
    except grpc.RpcError as failure:
        print(f"failed: {failure!r}".replace("\n", " "), flush=True)
