"""How the Python drivers of ai_test.py report their steps."""

import asyncio
import os
import sys

PATIENCE_S = 90


def check(seen, wanted, what):
    if seen != wanted:
        print(f"wrong: {what}: {seen!r} instead of {wanted!r}", flush=True)
        os._exit(1)  # SDKs have threads that don't end
    print(f"ok: {what}", flush=True)


async def eventually(read, wanted, what):
    """`read` may fail while its client connects again."""
    for _ in range(2 * PATIENCE_S):
        try:
            seen = await read()
        except Exception as error:
            seen = error
        if seen == wanted:
            break
        await asyncio.sleep(0.5)
    check(seen, wanted, what)


async def ask(request):
    """Waits until the test has done something that SDKs can't do."""
    print(f"do: {request}", flush=True)
    await asyncio.to_thread(sys.stdin.readline)
