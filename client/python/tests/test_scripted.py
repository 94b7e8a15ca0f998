"""Tests rare moments with scripted nodes, so these tests need no cluster."""

import asyncio
import subprocess
import sys
import threading
import time
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from pathlib import Path

import pytest
from aiohttp import web
from aiohttp.test_utils import RawTestServer
from test_asyncio import cancel, in_loop

import trivet
from trivet import AsyncTrivet, DiskFullError, NotDoneError
from trivet._asyncio import AsyncioRuntime
from trivet._runtime import Attempt
from trivet._transport import Request


@pytest.fixture(autouse=True)
def patient_attempts() -> None:
    """Replaces the fixture of this name, because these tests need the real patience."""


@asynccontextmanager
async def node(answer: Callable[[web.BaseRequest], Awaitable[web.StreamResponse]]) -> AsyncIterator[str]:
    async with RawTestServer(answer) as server:
        yield f"http://127.0.0.1:{server.port}"


async def silence(request: web.BaseRequest) -> web.StreamResponse:
    return await asyncio.Future()


@in_loop
async def test_a_timeout_does_not_swallow_a_cancellation() -> None:
    runtime = AsyncioRuntime(None)
    async with node(silence) as url:
        for call in (
            runtime.wait(runtime.flag(), 0.02),
            runtime.send(Attempt("GET", url, "/", {}, None, 0.02, 0.02, False)),
        ):
            task = asyncio.create_task(call)
            await asyncio.sleep(0)
            await asyncio.sleep(0)
            asyncio.get_running_loop().call_later(0, task.cancel)
            time.sleep(0.05)  # All timers are now due in the same iteration.
            with pytest.raises(asyncio.CancelledError):
                await task
        await runtime.close()


@pytest.mark.parametrize("iterations", range(3))
@in_loop
async def test_a_cancelled_call_passes_on_its_turn(iterations: int) -> None:
    async def take_turn() -> None:
        async with runtime.turn(60):
            await asyncio.Future()

    runtime = AsyncioRuntime(None)
    runtime._turns = asyncio.Semaphore(1)
    async with runtime.turn(60):
        waiter = asyncio.create_task(take_turn())
        await asyncio.sleep(0.01)
    for _ in range(iterations):
        await asyncio.sleep(0)
    await cancel(waiter)
    assert not runtime._turns.locked()


@in_loop
async def test_a_cancelled_waiter_leaves_the_queue_despite_a_paused_node() -> None:
    async def pause(request: web.BaseRequest) -> web.StreamResponse:
        arrived.set()
        return await silence(request)

    async def confirm(request: web.BaseRequest) -> web.StreamResponse:
        methods.append(request.method)
        return web.Response(status=204)

    arrived = asyncio.Event()
    methods: list[str] = []
    async with node(pause) as paused, node(confirm) as healthy, AsyncTrivet(paused) as db:
        db._transport.nodes.urls = (paused, healthy)
        waiter = asyncio.create_task(db.lock("a"))
        await arrived.wait()
        await cancel(waiter)
    assert "DELETE" in methods


@in_loop
async def test_each_call_asks_for_its_token_and_headers_and_names_a_full_quota() -> None:
    async def answer(request: web.BaseRequest) -> web.StreamResponse:
        quota = request.headers["Authorization"] + request.headers["traceparent"]
        return web.json_response({"type": "urn:trivet:problem:disk-full", "quota": quota}, status=507)

    tokens = ["b", "a"]
    async with node(answer) as url, AsyncTrivet(url, token=tokens.pop, headers=lambda: {"traceparent": "!"}) as db:
        for quota in ("Bearer a!", "Bearer b!"):
            with pytest.raises(DiskFullError) as full:
                await db.put("a", "")
            assert full.value.quota == quota
        with pytest.raises(NotDoneError) as caught:
            await db.put("a", "")
    assert (caught.value.type, type(caught.value.__cause__)) == ("no-token", IndexError)


@in_loop
async def test_a_url_can_have_a_path() -> None:
    async def answer(request: web.BaseRequest) -> web.StreamResponse:
        paths.append(request.path)
        return web.Response(status=204)

    paths: list[str] = []
    async with node(answer) as url, AsyncTrivet(f"{url}/store") as db:
        assert await db.delete("a")
        with trivet.Trivet(f"{url}/store") as blocking:
            assert await asyncio.to_thread(blocking.delete, "a")
    assert set(paths) == {"/store/v1/kv/a"}


@in_loop
async def test_a_long_line_is_read_and_a_large_body_is_decoded_outside_the_loop() -> None:
    async def answer(request: web.BaseRequest) -> web.StreamResponse:
        return web.Response(body=line)

    line = b"x" * 2_000_000 + b"\n"
    async with node(answer) as url, AsyncTrivet(url) as db:
        stream = await db._transport.call(Request("GET", "/", stream=True), lambda reply: reply.stream)
        assert stream and await stream.read_line() == line
        stream.close()
        assert await db._transport.call(Request("GET", "/"), lambda _: threading.get_ident()) != threading.get_ident()


@in_loop
async def test_plain_http_on_an_https_port_is_explained() -> None:
    async def answer(request: web.BaseRequest) -> web.StreamResponse:
        return web.Response(status=400, text="This port serves only HTTPS.")

    async with node(answer) as url, AsyncTrivet(url) as db:
        with pytest.raises(NotDoneError, match="Use https://"):
            await db.get("a")


def test_everything_can_be_imported_without_aiohttp() -> None:
    program = "import sys; sys.modules['aiohttp'] = None; from trivet import *; Trivet"
    subprocess.run([sys.executable, "-B", "-c", program], cwd=Path(trivet.__file__).parents[1], check=True)
