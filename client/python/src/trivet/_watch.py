import json
import math
import time
from collections import deque
from contextlib import closing
from dataclasses import dataclass, field
from typing import Literal

from ._errors import NotDoneError, closed_error, is_temporary
from ._follower import Follower
from ._reader import Reader
from ._runtime import NetworkError, Response, Stream, log
from ._transport import Request, backoff_seconds
from ._values import Duration, Entry, check_seconds, entry_of

EventType = Literal["put", "delete", "expire", "ready", "interrupted", "reset"]

_BUFFERED_EVENTS = 16
# Each watch needs its own TLS handshake. If many start together, early retries would keep them all from finishing.
_CONNECT_PATIENCE = 4


@dataclass(frozen=True, slots=True)
class Event:
    """A change of a key, or of the watch itself. Only a "put" has an entry.

    "ready" means that the watch has caught up, and "interrupted" that it has lost its node. "reset" means that you must
    forget all keys: a "put" for each existing key follows, and then "ready".

    A watch with this `position` as `since` reports all later events, and may repeat some earlier events.
    """

    type: EventType
    key: str = ""
    entry: Entry | None = None
    position: str | None = field(default=None, repr=False, compare=False)


class AsyncWatch(Follower):
    """An iterator of events, which resumes at another node until you close it or leave its block."""

    def __init__(self, reader: Reader, prefix: str, existing: bool, since: str | None) -> None:
        super().__init__(reader._transport, prefix)
        self._reader = reader
        self._lists_after_gap = existing or since is not None
        self._last_id = since
        self._events: deque[Event] = deque()
        self._is_ready = False
        self._failures = 0
        self._start_by = time.monotonic() + self._transport.timeout

    async def poll(self, timeout: Duration) -> Event | None:
        """Returns the next event. Returns None after `timeout`, or if the watch is closed."""
        return await self._take(check_seconds(timeout, "timeout", 0))

    def __aiter__(self) -> "AsyncWatch":
        return self

    async def __anext__(self) -> Event:
        if event := await self._take(math.inf):
            return event
        raise StopAsyncIteration

    async def _take(self, seconds: float) -> Event | None:
        await self._until(lambda: self._events, seconds)
        if self._events and (self.error or not self.closed):
            event = self._events.popleft()
            self._notify()
            return event
        if self.error:
            raise self.error
        return None

    async def _start(self) -> "AsyncWatch":
        self._launch()
        try:
            # The first event proves that a node reports every later change.
            await self._until(lambda: self._events)
        except BaseException:
            await self.close()
            raise
        if not self._events:
            raise self.error or closed_error()
        return self

    async def _emit(self, type: EventType, key: str = "", entry: Entry | None = None) -> None:
        self._start_by = math.inf
        await self._until(lambda: len(self._events) < _BUFFERED_EVENTS)
        if self.closed:
            raise closed_error()
        self._events.append(Event(type, key, entry, self._last_id))
        self._notify()

    async def _follow(self) -> None:
        while not self.closed:
            query = {"prefix": self.prefix, "values": "true", "heartbeat": "1s", "since": self._last_id}
            request = Request("GET", "/v1/watch", query, stream=True, patience=_CONNECT_PATIENCE)
            try:
                with closing(await self._transport.call(request, _stream_of)) as stream:
                    while True:
                        await self._translate(await self._read_frame(stream))
            except NotDoneError as error:
                if self._last_id and error.status in (400, 414):
                    self._last_id = None  # The node cannot use this id, so the next stream starts with a list.
                elif not self._may_resume(error):
                    raise
                log.warning("The watch of %r reconnects after a failure: %s", self.prefix, error)
                self._transport.nodes.avoid(request.sent_to)
                if self._is_ready:
                    self._is_ready = False
                    await self._emit("interrupted")
                self._failures += 1
                await self._pause(backoff_seconds(self._failures, longest=2))

    def _may_resume(self, error: NotDoneError) -> bool:
        if self._start_by < math.inf:
            return is_temporary(error) and time.monotonic() + 1 < self._start_by
        # A proxy may send any error while its nodes restart.
        is_from_proxy = error.type == "unexpected-response" and error.status not in (401, 403)
        return is_temporary(error) or is_from_proxy or error.type in ("no-token", "client-overloaded")

    async def _translate(self, frame: dict[str, str]) -> None:
        data = json.loads(frame.get("data", "{}"))
        match frame.get("event"):
            # A reset before "ready" needs no action, because "ready" then reports the gap too.
            case "ready" | "reset" as name if name == "ready" or self._is_ready:
                if self._lists_after_gap and not data.get("resumed"):
                    await self._list_all()
                self._last_id = frame.get("id")
                self._is_ready = self._lists_after_gap = True
                self._failures = 0
                await self._emit("ready")
            case "put" if self._is_ready or self._last_id:
                # A large value is missing. If its key is gone by now, a later event says so.
                if entry := entry_of(data) if "value" in data else await self._reader.get(data["key"]):
                    await self._emit("put", entry.key, entry)
            case "delete" | "expire" as name if self._is_ready or self._last_id:
                await self._emit(name, data["key"])
            case "end":
                raise NotDoneError(f"The node has ended the stream: {data.get('reason')}.", "unreachable")
        # An id counts only once all events before it are safe in the buffer.
        if self._is_ready and frame.get("id"):
            self._last_id = frame["id"]

    async def _list_all(self) -> None:
        self._last_id = None
        entries = self._reader.list(self.prefix)
        # The caller forgets its keys at the reset, so that waits until lists work.
        entry = await anext(entries, None)
        await self._emit("reset")
        while entry:
            await self._emit("put", entry.key, entry)
            entry = await anext(entries, None)

    async def _read_frame(self, stream: Stream) -> dict[str, str]:
        frame: dict[str, str] = {}
        try:
            while line := await stream.read_line():
                if self.closed:
                    raise closed_error()
                if time.monotonic() > self._start_by:
                    raise NotDoneError("No node has started the watch in time.", "unreachable")
                if not line.strip():
                    return frame
                name, _, value = line.decode(errors="replace").partition(":")
                frame[name] = value.strip()
        except NetworkError as error:
            raise NotDoneError(f"The stream is broken: {error}", "unreachable") from error
        raise NotDoneError("The node has closed the stream.", "unreachable")


def _stream_of(response: Response) -> Stream:
    if response.stream and response.headers.get("Content-Type", "").startswith("text/event-stream"):
        return response.stream
    if response.stream:
        response.stream.close()
    raise ValueError("The response is not an event stream.")
