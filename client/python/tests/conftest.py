"""The tests use the cluster that the TRIVET_* variables name. They leave their keys under python-tests/."""

import contextlib
import os
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from uuid import uuid4

import pytest
import urllib3

from trivet import Trivet
from trivet._transport import Request, Transport


class Proxy(ThreadingHTTPServer):
    """Forwards requests to a real node, and can replace the node's answers.

    Each successful answer takes one fault: None drops the connection, and a number sends that status.
    """

    def __init__(self, node: str) -> None:
        super().__init__(("127.0.0.1", 0), _Forwarder)
        self.node = node
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.faults: Iterator[int | None] = iter([])
        self.forgets_watch_ids = False
        self.ends_streams = False


class _Forwarder(BaseHTTPRequestHandler):
    server: Proxy
    protocol_version = "HTTP/1.1"

    def forward(self) -> None:
        self.close_connection = True
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        path = self.path.split("&since=")[0] if self.server.forgets_watch_ids else self.path
        pools = urllib3.PoolManager(ca_certs=os.environ.get("TRIVET_CACERT"), timeout=30, retries=False)
        url, headers = self.server.node + path, dict(self.headers)
        answer = pools.request(self.command, url, body=body or None, headers=headers, preload_content=False)
        with contextlib.closing(answer), contextlib.suppress(ConnectionError):
            status = next(self.server.faults, answer.status) if answer.status < 300 else answer.status
            if status == answer.status:
                self.relay(answer)
            elif status:
                self.send_error(status)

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


@pytest.fixture(scope="session")
def db() -> Iterator[Trivet]:
    with Trivet(timeout=25) as client:
        yield client


@pytest.fixture
def key() -> str:
    """An unused key, which also serves as a prefix."""
    return f"python-tests/{uuid4()}/"


@pytest.fixture
def proxy(db: Trivet) -> Iterator[Proxy]:
    with Proxy(db.urls[0]) as server:
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        yield server
        server.shutdown()


@pytest.fixture
def proxied(proxy: Proxy) -> Iterator[Trivet]:
    with Trivet(proxy.url, timeout=25) as client:
        yield client
