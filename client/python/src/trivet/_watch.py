import json
import math
import threading
import time
from collections.abc import Generator, Iterator
from contextlib import closing
from dataclasses import dataclass
from itertools import chain, islice
from typing import TYPE_CHECKING, Literal

from urllib3 import BaseHTTPResponse
from urllib3.exceptions import HTTPError

from ._errors import NotDoneError, is_temporary
from ._transport import Request, Transport, log
from ._values import Entry, entry_of

if TYPE_CHECKING:
    from ._client import Trivet


@dataclass(frozen=True, slots=True)
class Event:
    """A change of a key, or of the watch itself. Only a "put" has an entry.

    "ready" means that the watch has caught up. "reset" means that you must forget all keys: a "put" for each existing
    key follows, and then "ready".
    """

    type: Literal["put", "delete", "expire", "ready", "reset"]
    key: str = ""
    entry: Entry | None = None


class Watch(Iterator[Event]):
    """An iterator of events, which resumes at another node until you close it or leave its `with` block."""

    def __init__(self, client: "Trivet", transport: Transport, prefix: str, existing: bool) -> None:
        self._client = client
        self._transport = transport
        self._prefix = prefix
        self._lists_after_gap = existing
        self._last_id: str | None = None
        self._failures = 0
        self._closed = False
        self._reading = threading.Lock()
        self._start_by = time.monotonic() + transport.timeout
        self._source = self._follow()
        # The first event proves that a node reports every later change.
        self._events: Iterator[Event] = chain(list(islice(self._source, 1)), self._source)

    @property
    def closed(self) -> bool:
        return self._closed or self._transport.closed.is_set()

    def __next__(self) -> Event:
        with self._reading:
            try:
                event = next(self._events)
            except BaseException:
                # An exception such as KeyboardInterrupt ends a generator, but the caller may want to go on.
                self._events = self._source = self._follow()
                raise
        if self.closed:
            self.close()
            raise StopIteration
        return event

    def close(self) -> None:
        """Ends the iteration. If another thread waits for an event, it notices at the node's next heartbeat."""
        self._closed = True
        if self._reading.acquire(blocking=False):
            self._source.close()
            self._reading.release()

    def __enter__(self) -> "Watch":
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    def _follow(self) -> Generator[Event, None, None]:
        while not self.closed:
            query = {"prefix": self._prefix, "values": "true", "heartbeat": "1s", "since": self._last_id}
            request = Request("GET", "/v1/watch", query, stream=True)
            try:
                with closing(self._transport.call(request, _check_stream)) as response:
                    yield from self._translate(response)
            except NotDoneError as error:
                if self.closed:
                    return
                if self._last_id and error.status in (400, 414):
                    self._last_id = None  # The node cannot use this id, so the next stream starts with a list.
                elif not self._may_resume(error):
                    raise
                log.warning("The watch of %r reconnects after a failure: %s", self._prefix, error)
                self._transport.avoid(request.sent_to)
                self._failures += 1
                self._transport.back_off(self._failures, longest=2)

    def _may_resume(self, error: NotDoneError) -> bool:
        if self._start_by < math.inf:
            return is_temporary(error) and time.monotonic() + 1 < self._start_by
        # A proxy may send any error while its nodes restart.
        return is_temporary(error) or (error.type == "unexpected-response" and error.status not in (401, 403))

    def _translate(self, response: BaseHTTPResponse) -> Iterator[Event]:
        ready = False
        for frame in self._frames(response):
            data = json.loads(frame.get("data", "{}"))
            match frame.get("event"):
                case "ready":
                    has_gap = self._lists_after_gap and not data.get("resumed")
                    ready = self._lists_after_gap = True
                    self._start_by = math.inf
                    yield from self._list_all() if has_gap else [Event("ready")]
                    self._failures = 0
                case "reset" if ready:
                    yield from self._list_all()
                case "put" if ready or self._last_id:
                    # A large value is missing. If its key is gone by now, a later event says so.
                    if entry := entry_of(data) if "value" in data else self._client.get(data["key"]):
                        yield Event("put", entry.key, entry)
                case "delete" | "expire" as name if ready or self._last_id:
                    yield Event(name, data["key"])
                case "end":
                    raise NotDoneError(f"The node has ended the stream: {data.get('reason')}.", "unreachable")
            # An id counts only after the caller has taken all events before it.
            if ready and frame.get("id"):
                self._last_id = frame["id"]

    def _list_all(self) -> Iterator[Event]:
        self._last_id = None
        yield Event("reset")
        yield from (Event("put", entry.key, entry) for entry in self._client.list(self._prefix))
        yield Event("ready")

    def _frames(self, response: BaseHTTPResponse) -> Iterator[dict[str, str]]:
        frame: dict[str, str] = {}
        try:
            for line in response:
                if self.closed or time.monotonic() > self._start_by:
                    raise NotDoneError("No node has started the watch in time.", "unreachable")
                if line.strip():
                    name, _, value = line.decode(errors="replace").partition(":")
                    frame[name] = value.strip()
                else:
                    yield frame
                    frame = {}
        except HTTPError as error:
            raise NotDoneError(f"The stream is broken: {error}", "unreachable") from error
        raise NotDoneError("The node has closed the stream.", "unreachable")


def _check_stream(response: BaseHTTPResponse) -> BaseHTTPResponse:
    if not response.headers.get("Content-Type", "").startswith("text/event-stream"):
        response.close()
        raise ValueError("The response is not an event stream.")
    return response
