import logging
import os
import random
import ssl
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from email.utils import mktime_tz, parsedate_tz
from typing import TypeVar
from urllib.parse import quote

from urllib3 import BaseHTTPResponse, HTTPConnectionPool, Timeout, connection_from_url
from urllib3.connection import HTTPSConnection
from urllib3.exceptions import ConnectTimeoutError, HTTPError, NewConnectionError

from ._certainty import Certainty, ClusterClock
from ._errors import NotDoneError, is_temporary, problem_of
from ._values import Json, format_seconds

T = TypeVar("T")
log = logging.getLogger("trivet")

# A shorter attempt cannot finish, so it would only turn "not done" into "unknown".
SHORTEST_ATTEMPT = 0.2
_LONGEST_ATTEMPT = 20
_STREAM_SILENCE = 3
_KEPT_CONNECTIONS = 64


@dataclass(slots=True)
class Request:
    method: str
    path: str
    query: Json = field(default_factory=dict)
    body: bytes | None = None
    headers: dict[str, str] = field(default_factory=dict)
    certainty: Certainty = field(default_factory=lambda: Certainty(writes=False))
    patience: float = 1  # The seconds of silence after which the call moves to the next node.
    wait_until: float = 0  # The node may delay its answer until this time.
    shortest_wait: float = 0  # An attempt after that time still asks for this wait.
    stream: bool = False
    survives_close: bool = False
    sent_at: float = 0
    sent_to: str = ""


class _TlsConnection(HTTPSConnection):
    def connect(self) -> None:
        """urllib3 reports a failed handshake like a failed read, which would leave a write in doubt."""
        try:
            super().connect()
        except OSError as error:
            raise NewConnectionError(self, f"TLS failed: {error}") from error


class Transport:
    """Sends each request to one node after another, until it has a result or its time is over."""

    def __init__(self, urls: tuple[str, ...], token: str | None, tls: ssl.SSLContext | None, timeout: float) -> None:
        self.urls = urls
        self.timeout = timeout
        self.was_reached = False  # Until a node has answered, the URLs may be wrong.
        self.clock = ClusterClock()
        self.closed = threading.Event()
        self._headers = {"Authorization": f"Bearer {token}"} if token else {}
        self._tls = tls
        self._pid = 0
        self._adopt_process()

    def _adopt_process(self) -> None:
        """A forked process must neither share its parent's connections nor release its parent's locks."""
        if self._pid != os.getpid():
            self._pools = {url: self._new_pool(url) for url in self.urls}
            self._on_close: set[Callable[[], None]] = set()
            self._pid = os.getpid()

    def _new_pool(self, url: str) -> HTTPConnectionPool:
        if not self._tls:
            return connection_from_url(url, maxsize=_KEPT_CONNECTIONS)
        pool = connection_from_url(url, maxsize=_KEPT_CONNECTIONS, ssl_context=self._tls)
        pool.ConnectionCls = _TlsConnection
        return pool

    @property
    def on_close(self) -> set[Callable[[], None]]:
        self._adopt_process()
        return self._on_close

    def close(self) -> None:
        self.closed.set()
        for callback in self.on_close.copy():
            callback()
        # A thread that still waits for a lock needs a pool to release a late grant.
        pools, self._pools = self._pools, {url: self._new_pool(url) for url in self.urls}
        for pool in pools.values():
            pool.close()

    def avoid(self, url: str) -> None:
        self.urls = (*(other for other in self.urls if other != url), url)

    def back_off(self, failures: int, longest: float = 0.5) -> None:
        time.sleep(random.uniform(0.5, 1) * min(0.01 * 2 ** min(failures, 10), longest))

    def call(self, request: Request, decode: Callable[[BaseHTTPResponse], T], timeout: float | None = None) -> T:
        """Raises a `NotDoneError` or an `OutcomeUnknownError` unless a node answers with success."""
        try:
            return self.retry(request, decode, self.timeout if timeout is None else timeout)
        except NotDoneError as problem:
            raise request.certainty.failure(problem) from None

    def retry(self, request: Request, decode: Callable[[BaseHTTPResponse], T], timeout: float) -> T:
        """Raises the last problem, even if an earlier attempt is in doubt."""
        self._adopt_process()
        deadline = max(time.monotonic(), request.wait_until) + timeout
        problems: dict[str, NotDoneError] = {}
        failures = 0
        while request.survives_close or not self.closed.is_set():
            request.sent_at, request.sent_to = time.monotonic(), self.urls[0]
            left = deadline - request.sent_at
            if problems and left < SHORTEST_ATTEMPT:
                raise _summary(problems)
            key = request.certainty.key
            try:
                return self._attempt(request, decode, max(min(request.patience, left), SHORTEST_ATTEMPT))
            except NotDoneError as problem:
                problems[request.sent_to] = problem
                if is_temporary(problem):
                    log.debug("An attempt at %s has failed: %s", request.sent_to, problem)
                    self.avoid(request.sent_to)
                elif request.certainty.key == key:
                    raise
            if time.monotonic() - request.sent_at > request.patience / 3:
                request.patience = min(2 * request.patience, _LONGEST_ATTEMPT)
            failures += 1
            # A busy key would reject a new idempotency key again after a long pause.
            if failures >= len(self.urls):
                self.back_off(failures if request.certainty.key == key else 0, min(0.5, max(left, 0) / 10))
        raise NotDoneError("The client is closed.", "closed")

    def _attempt(self, request: Request, decode: Callable[[BaseHTTPResponse], T], patience: float) -> T:
        try:
            response = self._send(request, patience)
            try:
                if 200 <= response.status < 300 or (response.status == 304 and request.wait_until):
                    self.was_reached = True
                    return decode(response)
                problem = problem_of(response.status, response.json())
            except (ValueError, LookupError, TypeError):
                problem = problem_of(response.status, None)
        except HTTPError as error:
            if not isinstance(error, NewConnectionError | ConnectTimeoutError):
                request.certainty.add_doubt()
            raise NotDoneError(str(error.__cause__ or error), "unreachable") from error
        self.was_reached = self.was_reached or problem.type != "unexpected-response"
        request.certainty.note(problem)
        request.certainty.renew_key(problem, self.clock, node_time(response))
        raise problem

    def _send(self, request: Request, patience: float) -> BaseHTTPResponse:
        query = [f"{name}={quote(str(value), safe='')}" for name, value in request.query.items() if value is not None]
        wait = max(request.wait_until - request.sent_at, request.shortest_wait)
        if wait:
            query.append(f"wait={format_seconds(wait)}")
        if not request.stream:
            # The node gives up first, so that it can say whether it has changed anything.
            query.append(f"timeout={format_seconds(0.8 * patience)}")
        headers = self._headers | request.headers
        if request.certainty.key:
            headers["Idempotency-Key"] = request.certainty.key
        return self._pools[request.sent_to].urlopen(
            request.method,
            f"{request.path}?{'&'.join(query)}",
            request.body,
            headers,
            retries=False,
            redirect=False,
            timeout=Timeout(connect=patience, read=_STREAM_SILENCE if request.stream else wait + patience),
            preload_content=not request.stream,
        )


def node_time(response: BaseHTTPResponse) -> float | None:
    date = parsedate_tz(response.headers.get("Date"))
    return mktime_tz(date) if date else None


def _summary(problems: dict[str, NotDoneError]) -> NotDoneError:
    """Takes the type from a node that has answered, because an answer explains more than silence."""
    cause = max(problems.values(), key=lambda problem: problem.status)
    reasons = "".join(f"\n  {url}: {problem}" for url, problem in problems.items())
    return NotDoneError(f"No node has completed the call in time.{reasons}", cause.type, cause.status, cause.details)
