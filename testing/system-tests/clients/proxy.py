"""The fault proxy, which stands between one client and a real node. A fault is a function that serves one request."""

import contextlib
import json
import os
import re
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import urllib3

NODE = os.environ["TRIVET_URL"].split(",")[0]
HTTP = urllib3.PoolManager(maxsize=64, ca_certs=os.environ["TRIVET_CACERT"], timeout=60, retries=False)


class Proxy(ThreadingHTTPServer):
    request_queue_size = 64

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Exchange)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.applied = threading.Event()  # The node has answered a request that has met a fault.
        self.ended = threading.Event()  # Held requests and answers go on.
        self.keys = []  # The idempotency keys, from the first request that has reached the node.
        self.requests = []
        self.held = []
        self.streams = []
        self.cause(forward)
        threading.Thread(target=self.serve_forever, args=[0.05], daemon=True).start()

    def cause(self, *faults, on=lambda exchange: exchange.is_write()):
        """Gives one fault to each selected request. The last fault repeats."""
        self.faults, self.selects = list(faults), on

    def deliver_held_requests(self):
        while self.held:
            self.held.pop().ask_node()

    def __exit__(self, *exception):
        self.ended.set()
        self.shutdown()
        self.server_close()


class Exchange(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def serve(self):
        self.close_connection = True
        self.body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.server.requests.append(f"{self.command} {self.path} {self.body}")
        faults = self.server.faults if self.server.selects(self) else [forward]
        if self.server.keys:
            self.server.keys += self.idempotency_keys()
        with contextlib.suppress(ConnectionError, urllib3.exceptions.HTTPError):
            (faults.pop(0) if len(faults) > 1 else faults[0])(self)

    do_GET = do_PUT = do_POST = do_DELETE = serve

    def is_stream(self):
        return self.path.startswith("/v1/watch")

    def is_write(self):
        return self.command != "GET" and not (self.path.startswith("/v1/txn") and not self.idempotency_keys())

    def idempotency_keys(self):
        text = f"{self.headers.get('Idempotency-Key')} {re.findall(rb'idempotency_key.{40}', self.body)}"
        return re.findall(r"[-0-9a-f]{36}", text)

    def ask_node(self):
        self.server.keys += self.idempotency_keys()
        # A slow machine must not add faults of its own.
        path = re.sub(r"timeout=[\w.]+", "timeout=20s", self.path)
        pool = HTTP.connection_from_url(NODE)
        headers = {name: value for name, value in self.headers.items() if name.lower() != "host"}
        return pool.urlopen(self.command, path, self.body or None, headers, preload_content=not self.is_stream())

    def reply(self, status, headers=(), body=b""):
        self.send_response_only(status)
        for name, value in [*headers, ("Connection", "close")]:
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    def relay(self, answer):
        if self.is_stream() and answer.status == 200:
            return self.relay_stream(answer)
        headers = [(name, value) for name, value in answer.headers.items() if name.lower() != "transfer-encoding"]
        self.reply(answer.status, headers, answer.data)

    def relay_stream(self, answer):
        with contextlib.closing(answer):
            self.server.streams.append(self.connection)
            self.reply(answer.status, answer.headers.items())
            for chunk in answer.stream():
                self.wfile.write(b"%x\r\n%b\r\n" % (len(chunk), chunk))


def forward(exchange):
    exchange.relay(exchange.ask_node())


def hang_up(exchange):
    pass


def silence(exchange):
    """The node gets the request only when the test delivers it."""
    exchange.server.held.append(exchange)
    exchange.server.ended.wait()


def refuse(status, type):
    outcome = "unknown" if status in (500, 504) else "not-done"
    problem = {"type": f"urn:trivet:problem:{type}", "status": status, "detail": type, "outcome": outcome}
    return answer_with(status, json.dumps(problem))


def answer_with(status, text, headers=()):
    return lambda exchange: exchange.reply(status, headers, text.encode())


def apply_and(fault):
    """The node applies the request, but the client gets the fault instead of the node's answer."""

    def serve(exchange):
        exchange.ask_node()
        exchange.server.applied.set()
        fault(exchange)

    return serve


def late(seconds=None):
    """The node applies the request at once. Its answer comes after this time, or when the test ends the delay."""

    def serve(exchange):
        answer = exchange.ask_node()
        exchange.server.applied.set()
        exchange.server.ended.wait(seconds)
        exchange.relay(answer)

    return serve
