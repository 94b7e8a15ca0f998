import copy
import math
import os
import ssl
import time
from collections.abc import Callable, Iterable, Iterator
from typing import Any, TypeVar

from urllib3 import BaseHTTPResponse
from urllib3.util import parse_url

from ._batch import Batch
from ._certainty import Certainty
from ._errors import ConditionFailedError, NotDoneError
from ._lock import Lease
from ._operations import Operation, Writes, expiry
from ._transaction import Transaction
from ._transport import SHORTEST_ATTEMPT, Request, Transport
from ._values import (
    Duration,
    Entry,
    Json,
    Snapshot,
    WriteResult,
    check_header,
    check_key,
    check_seconds,
    entry_of,
    path_segment,
    time_of,
    to_json,
)
from ._watch import Watch

T = TypeVar("T")
File = str | os.PathLike[str]

_SHORTEST_WAIT = 0.1


class Trivet(Writes[WriteResult, bool, int]):
    """A client of one cluster. Create one, and share it between threads.

    Missing arguments come from TRIVET_URL, TRIVET_TOKEN, TRIVET_CACERT, TRIVET_CERT and TRIVET_KEY.
    `timeout` limits each call with its retries. Every duration is a number of seconds or a `timedelta`.
    """

    def __init__(
        self,
        urls: str | Iterable[str] | None = None,
        *,
        token: str | None = None,
        cacert: File | None = None,
        cert: File | None = None,
        key: File | None = None,
        timeout: Duration = 10,
    ) -> None:
        nodes = _check_urls((_variable("URL") or "http://127.0.0.1:8000") if urls is None else urls)
        if token := _variable("TOKEN") if token is None else token:
            token = check_header(token.strip(), "token")
        tls = None
        if nodes[0].startswith("https:"):
            tls = _tls_context(cacert or _variable("CACERT"), cert or _variable("CERT"), key or _variable("KEY"))
        self._transport = Transport(nodes, token, tls, check_seconds(timeout, "timeout", SHORTEST_ATTEMPT))

    @property
    def urls(self) -> tuple[str, ...]:
        """The nodes in the order in which calls try them. A node that fails moves to the end."""
        return self._transport.urls

    def get(self, key: str) -> Entry | None:
        """Returns the key's newest state, or None if the key is absent."""

        def decode(response: BaseHTTPResponse) -> Entry:
            headers = response.headers
            fencing_number = headers.get("Trivet-Fencing-Number")
            return Entry(
                key,
                response.data,
                headers["ETag"],
                int(headers["Trivet-Version"]),
                headers.get("Content-Type"),
                time_of(headers.get("Trivet-Expires-At")),
                time_of(headers.get("Trivet-Modified-At")),
                int(fencing_number) if fencing_number else None,
            )

        return self._unless_absent(Request("GET", f"/v1/kv/{path_segment(check_key(key))}"), decode)

    def update(self, key: str, change: Callable[[Any], T], *, default: Any = None, ttl: Duration | None = None) -> T:
        """Replaces a JSON value with `change(value)`, and returns the new value. An absent key counts as `default`.

        If another client writes first, `change` runs again, so it must have no side effects. Conflicts that outlast
        the timeout raise a `ConditionFailedError`. A key that expires needs a new `ttl`.
        """
        expiry(ttl)
        deadline, conflicts = time.monotonic() + self._transport.timeout, 0
        while True:
            old = self.get(key)
            if old and old.expires_at and ttl is None:
                raise ValueError(f"An update cannot keep the expiry of {key!r}. Nothing was changed. Pass a ttl.")
            value = change(old.json() if old else copy.deepcopy(default))
            if value is None:
                raise TypeError("change has returned None. Nothing was changed. Return the new value.")
            transaction = self.transaction()
            if old:
                # A new expiry changes only the version. The ETag is needed too, because versions restart at a deletion.
                transaction.if_version(key, old.version)
                transaction.put(key, to_json(value), ttl=ttl, if_match=old.etag, content_type=old.content_type)
            else:
                transaction.put_json(key, value, ttl=ttl, if_absent=True)
            try:
                transaction.commit()
                return value
            except ConditionFailedError:
                if time.monotonic() >= deadline:
                    raise
            self._transport.back_off(conflicts, longest=0.25)
            conflicts += 1

    def list(
        self, prefix: str = "", *, start: str | None = None, end: str | None = None, reverse: bool = False
    ) -> Iterator[Entry]:
        """Yields the keys with a prefix in byte order, from `start` and below `end`. It fetches pages as you go."""
        return self._pages(_range(prefix, start, end) | {"limit": 500, "reverse": "true" if reverse else None})

    def snapshot(self, prefix: str = "", *, start: str | None = None, end: str | None = None) -> Snapshot:
        """Returns up to 10,000 keys as they were at one moment, so it never shows half a transaction."""
        query = _range(prefix, start, end) | {"consistency": "snapshot"}
        return self._transport.call(Request("GET", "/v1/kv", query), lambda response: _snapshot_of(response, query))

    def wait_for_change(self, known: Snapshot, *, wait: Duration = 30) -> Snapshot:
        """Returns a new snapshot of the same keys once they have changed, or `known` itself after `wait`."""
        seconds = check_seconds(wait, "wait", _SHORTEST_WAIT)
        if seconds > 30:
            raise ValueError("wait must not exceed 30 seconds.")
        # A node of release 1.2 rejects every wait, so a loop cannot spin on its answers.
        query, until = known._query, time.monotonic() + seconds
        request = Request("GET", "/v1/kv", query, wait_until=until, shortest_wait=_SHORTEST_WAIT)
        if known.etag:
            request.headers["If-None-Match"] = known.etag
        return self._transport.call(request, lambda reply: known if reply.status == 304 else _snapshot_of(reply, query))

    def batch(self) -> Batch:
        """Starts a batch, which `execute()` sends. Operations on the same key run in order."""
        return Batch(self._transport)

    def transaction(self) -> Transaction:
        """Starts a transaction, which `commit()` sends."""
        return Transaction(self._transport)

    def watch(self, prefix: str = "", *, existing: bool = False) -> Watch:
        """Reports the changes after this call. With `existing`, it starts with a "reset" and the present keys."""
        return Watch(self, self._transport, check_key(prefix, "prefix", 0), existing)

    def lock(
        self, name: str, *, lease: Duration = 15, wait: Duration | None = None, prefix: str = "locks/", owner: str = ""
    ) -> Lease:
        """Acquires a lock, which is not reentrant. Raises a `LockTimeoutError` after `wait`; None waits without limit.

        If this process dies, the lock is free after `lease`. Others can read `owner`.
        """
        check_key(check_key(prefix, "prefix") + check_key(name, "name"), "prefix + name")
        seconds = check_seconds(lease, "lease", 1)
        if seconds > 86_400:
            raise ValueError("lease must not exceed one day.")
        if not prefix.endswith("/"):
            raise ValueError("prefix must end with a slash.")
        if len(owner) > 512:
            raise ValueError("owner must not exceed 512 characters.")
        wait = math.inf if wait is None else check_seconds(wait, "wait", 0)
        return Lease(self._transport, prefix, name, seconds)._acquire(wait, owner or None)

    def close(self) -> None:
        """Ends all watches and connections. Leases are lost, but keep their locks until their release or expiry."""
        self._transport.close()

    def __enter__(self) -> "Trivet":
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    def _submit(self, operation: Operation) -> WriteResult | bool | int:
        method = {"put": "PUT", "delete": "DELETE", "increment": "POST"}[operation.name]
        request = Request(method, f"/v1/kv/{path_segment(operation.key)}", operation.fields, operation.value)
        request.headers = {name.replace("_", "-"): etag for name, etag in operation.conditions.items()}
        request.certainty = Certainty(writes=True, key=self._transport.clock.new_key())
        match operation.name:
            case "put":
                request.headers["Content-Type"] = request.query.pop("type")
                return self._transport.call(request, _write_result_of)
            case "delete":
                return self._unless_absent(request, lambda response: True) or False
            case _:
                request.query["increment"] = request.query.pop("by")
                return self._transport.call(request, lambda response: int(response.data))

    def _unless_absent(self, request: Request, decode: Callable[[BaseHTTPResponse], T]) -> T | None:
        try:
            return self._transport.call(request, decode)
        except NotDoneError as error:
            if error.type != "no-such-key":
                raise
            return None

    def _pages(self, query: Json) -> Iterator[Entry]:
        while True:
            entries, query["after"] = self._transport.call(Request("GET", "/v1/kv", query), _page_of)
            yield from entries
            if query["after"] is None:
                return


def _write_result_of(response: BaseHTTPResponse) -> WriteResult:
    return WriteResult(response.headers["ETag"], int(response.headers["Trivet-Version"]))


def _page_of(response: BaseHTTPResponse) -> tuple[list[Entry], str | None]:
    page = response.json()
    return [entry_of(item) for item in page["keys"]], page.get("next")


def _snapshot_of(response: BaseHTTPResponse, query: Json) -> Snapshot:
    snapshot = Snapshot((entry.key, entry) for entry in _page_of(response)[0])
    snapshot.etag, snapshot._query = response.headers.get("ETag"), query
    return snapshot


def _range(prefix: str, start: str | None, end: str | None) -> Json:
    bounds = {name: check_key(key, name) for name, key in (("start", start), ("end", end)) if key is not None}
    return {"prefix": check_key(prefix, "prefix", 0), "values": "true", **bounds}


def _variable(name: str) -> str | None:
    return os.environ.get(f"TRIVET_{name}") or None


def _check_urls(urls: str | Iterable[str]) -> tuple[str, ...]:
    try:
        parsed = [parse_url(url.strip().rstrip("/")) for url in (urls.split(",") if isinstance(urls, str) else urls)]
    except ValueError:
        # The parser's message repeats the URL, which may contain a token.
        raise ValueError("Each URL must look like http://localhost:8000.") from None
    if {url.scheme for url in parsed} not in ({"http"}, {"https"}):
        raise ValueError("urls needs at least one URL, and all must start with http://, or all with https://.")
    if any(not url.host or url.auth or url.path or url.query for url in parsed):
        raise ValueError("A URL can have only a scheme, a host and a port, as in http://localhost:8000.")
    return tuple(dict.fromkeys(url.url for url in parsed))


def _tls_context(cacert: File | None, cert: File | None, key: File | None) -> ssl.SSLContext:
    if key and not cert:
        raise ValueError("key needs cert, the file of your client certificate.")
    try:
        context = ssl.create_default_context(cafile=cacert)
        if cert:
            context.load_cert_chain(cert, key)
    except OSError as error:
        # The message omits the arguments, because one of them may be the private key itself.
        raise ValueError(f"Cannot load cacert, cert or key. Each must be the path of a PEM file: {error}") from error
    return context
