"""The tests use the cluster that the TRIVET_* variables name. They leave their keys under python-tests/."""

import asyncio
import contextlib
import inspect
import json
import os
import threading
import time
from collections.abc import Awaitable, Callable, Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any, cast
from uuid import uuid4

import pytest
import urllib3

from trivet import (
    AsyncBatch,
    AsyncLease,
    AsyncRegistration,
    AsyncTransaction,
    AsyncTrivet,
    AsyncView,
    AsyncWatch,
    Trivet,
)
from trivet._transport import Request, Transport

Connect = Callable[..., Trivet]


class Bridge:
    """Gives an object of the asyncio client the calls of its blocking twin, so that each test runs with both."""

    def __init__(self, target: Any, loop: asyncio.AbstractEventLoop) -> None:
        self.target = target
        self.loop = loop

    def finish(self, result: Any) -> Any:
        async def complete(pending: Awaitable[Any]) -> Any:
            return await pending

        if inspect.isawaitable(result):
            result = asyncio.run_coroutine_threadsafe(complete(result), self.loop).result()
        twins = AsyncBatch | AsyncLease | AsyncRegistration | AsyncTransaction | AsyncTrivet | AsyncView | AsyncWatch
        return Bridge(result, self.loop) if isinstance(result, twins) or inspect.isasyncgen(result) else result

    def __getattr__(self, name: str) -> Any:
        found = getattr(self.target, name)
        return (lambda *arguments, **options: self.finish(found(*arguments, **options))) if callable(found) else found

    def __enter__(self) -> Any:
        return self.__aenter__()

    def __exit__(self, *exception: object) -> None:
        self.__aexit__(*exception)

    def __iter__(self) -> "Bridge":
        return self

    def __next__(self) -> Any:
        try:
            return self.__anext__()
        except StopAsyncIteration:
            raise StopIteration from None


def await_that(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.01)


class Proxy(ThreadingHTTPServer):
    """Forwards requests to a real node, and can replace the node's answers.

    Each successful answer takes one fault: None drops the connection, and a number sends that status.
    A dictionary is sent as a problem. The proxy's URL has a path, which it removes.
    """

    def __init__(self, node: str) -> None:
        super().__init__(("127.0.0.1", 0), _Forwarder)
        self.node = node
        self.url = f"http://127.0.0.1:{self.server_port}/store"
        self.faults: Iterator[int | dict[str, Any] | None] = iter([])
        self.headers: dict[str, str] = {}
        self.forgets_watch_ids = False
        self.ends_streams = False


class _Forwarder(BaseHTTPRequestHandler):
    server: Proxy
    protocol_version = "HTTP/1.1"

    def forward(self) -> None:
        self.close_connection = True
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        path = self.path.split("&since=")[0] if self.server.forgets_watch_ids else self.path
        if not path.startswith("/store/"):
            return self.refuse({"type": "malformed-parameter", "status": 400})
        self.server.headers = dict(self.headers)
        pools = urllib3.PoolManager(ca_certs=os.environ.get("TRIVET_CACERT"), timeout=30, retries=False)
        url, headers = self.server.node + path.removeprefix("/store"), dict(self.headers)
        answer = pools.request(self.command, url, body=body or None, headers=headers, preload_content=False)
        with contextlib.closing(answer), contextlib.suppress(ConnectionError):
            status = next(self.server.faults, answer.status) if answer.status < 300 else answer.status
            if status == answer.status:
                self.relay(answer)
            elif isinstance(status, dict):
                self.refuse(status)
            elif status:
                self.send_error(status)

    def refuse(self, problem: dict[str, Any]) -> None:
        self.send_response_only(problem["status"])
        self.end_headers()
        self.wfile.write(json.dumps(problem | {"type": f"urn:trivet:problem:{problem['type']}"}).encode())

    def relay(self, answer: urllib3.BaseHTTPResponse) -> None:
        self.send_response_only(answer.status)
        for name, value in [*answer.headers.items(), ("Connection", "close")]:
            self.send_header(name, value)
        self.end_headers()
        if not answer.chunked:
            self.wfile.write(answer.data)
            return
        for chunk in answer.stream():
            if self.server.ends_streams:
                self.server.ends_streams = False
                return
            self.wfile.write(b"%x\r\n%b\r\n" % (len(chunk), chunk))
        self.wfile.write(b"0\r\n\r\n")

    do_GET = do_PUT = do_POST = do_DELETE = forward


@pytest.fixture(autouse=True)
def patient_attempts(monkeypatch: pytest.MonkeyPatch) -> None:
    """Otherwise a slow machine causes retries, which put a write in doubt or use up a proxy's fault."""
    retry = Transport.retry

    def retry_patiently(transport: Transport, request: Request, *arguments: Any) -> Any:
        request.patience = 20
        return retry(transport, request, *arguments)

    monkeypatch.setattr(Transport, "retry", retry_patiently)


@pytest.fixture(scope="session", params=["blocking", "asyncio"])
def connect(request: pytest.FixtureRequest) -> Iterator[Connect]:
    """Creates a client of one form."""
    if request.param == "blocking":
        yield Trivet
        return
    with contextlib.closing(asyncio.new_event_loop()) as loop:
        thread = threading.Thread(target=loop.run_forever, daemon=True)
        thread.start()
        yield lambda *urls, **options: cast(Trivet, Bridge(AsyncTrivet(*urls, **options), loop))
        loop.call_soon_threadsafe(loop.stop)
        thread.join()


@pytest.fixture(scope="session")
def db(connect: Connect) -> Iterator[Trivet]:
    with connect(timeout=25) as client:
        yield client


@pytest.fixture(scope="session")
def other() -> Iterator[Trivet]:
    with Trivet(timeout=25) as client:
        yield client


@pytest.fixture
def key() -> str:
    """An unused key, which also serves as a prefix."""
    return f"python-tests/{uuid4()}/"


@pytest.fixture
def proxy(other: Trivet) -> Iterator[Proxy]:
    with Proxy(other.urls[0]) as server:
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        yield server
        server.shutdown()


@pytest.fixture
def proxied(connect: Connect, proxy: Proxy) -> Iterator[Trivet]:
    with connect(proxy.url, timeout=25) as client:
        yield client
