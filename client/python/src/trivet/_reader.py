import json
import math
import time
from collections.abc import AsyncIterator, Callable, Iterable
from typing import TypeVar

from ._connection import Connection
from ._runtime import Response
from ._transport import Request
from ._values import (
    Duration,
    Entry,
    History,
    Json,
    Snapshot,
    check_integer,
    check_key,
    check_seconds,
    entry_of,
    history_of,
    key_path,
    path_segment,
    time_of,
)

T = TypeVar("T")

_SHORTEST_WAIT = 0.1
_PAGE_KEYS = 500
# A node counts or deletes for half of this time, and then returns a page.
_PREFIX_PATIENCE = 3


class Reader(Connection):
    """The calls that only read. Views and watches are built on them."""

    async def get(self, key: str) -> Entry | None:
        """Returns the key's newest state, or None if the key is absent."""

        def decode(response: Response) -> Entry:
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

        return await self._transport.call_unless_absent(Request("GET", key_path(check_key(key))), decode)

    async def history(self, key: str) -> History:
        """Returns the key's versions, newest first. An operator must have turned on the history for its prefix."""
        request = Request("GET", f"/v1/history/{path_segment(check_key(key))}")
        return await self._transport.call(request, lambda response: history_of(key, response.json()))

    def list(
        self,
        prefix: str = "",
        *,
        start: str | None = None,
        end: str | None = None,
        reverse: bool = False,
        limit: int | None = None,
        delimiter: str | None = None,
    ) -> AsyncIterator[Entry]:
        """Yields the entries with a prefix in byte order, from `start` and below `end`. It fetches pages as you go.

        With `delimiter="/"`, it leaves out the keys in subfolders.
        """
        query = range_query(prefix, start, end) | {"values": "true"}
        return self._list(query, reverse, limit, delimiter, lambda page: [entry_of(item) for item in page["keys"]])

    def keys(
        self,
        prefix: str = "",
        *,
        start: str | None = None,
        end: str | None = None,
        reverse: bool = False,
        limit: int | None = None,
        delimiter: str | None = None,
    ) -> AsyncIterator[str]:
        """Like `list`, but fetches no values. With `delimiter="/"`, each subfolder appears once, with its slash."""

        def names_of(page: Json) -> Iterable[str]:
            return sorted([*(item["key"] for item in page["keys"]), *page.get("folders", [])], reverse=reverse)

        return self._list(range_query(prefix, start, end), reverse, limit, delimiter, names_of)

    async def count(self, prefix: str = "", *, start: str | None = None, end: str | None = None) -> int:
        """Returns the number of keys with a prefix, from `start` and below `end`."""
        return await self._add_up(Request("GET", "/v1/count", range_query(prefix, start, end)), "count")

    async def snapshot(self, prefix: str = "", *, start: str | None = None, end: str | None = None) -> Snapshot:
        """Returns up to 10,000 keys as they were at one moment of this site."""
        query = range_query(prefix, start, end) | {"values": "true", "consistency": "snapshot"}
        return await self._transport.call(Request("GET", "/v1/kv", query), lambda reply: _snapshot_of(reply, query))

    async def wait_for_change(self, known: Snapshot, *, wait: Duration = 30) -> Snapshot:
        """Returns a new snapshot of the same keys once they have changed, or `known` itself after `wait`."""
        seconds = check_seconds(wait, "wait", _SHORTEST_WAIT)
        if seconds > 30:
            raise ValueError("wait must not exceed 30 seconds.")
        query, until = known._query, time.monotonic() + seconds
        request = Request("GET", "/v1/kv", query, wait_until=until, shortest_wait=_SHORTEST_WAIT, queued=False)
        request.headers["If-None-Match"] = known.etag
        return await self._transport.call(
            request, lambda reply: known if reply.status == 304 else _snapshot_of(reply, query)
        )

    def _list(
        self, query: Json, reverse: bool, limit: int | None, delimiter: str | None, read: Callable[[Json], Iterable[T]]
    ) -> AsyncIterator[T]:
        if limit is not None and check_integer(limit, "limit") < 1:
            raise ValueError("limit must be at least 1.")
        size = min(limit or _PAGE_KEYS, _PAGE_KEYS)
        query |= {"limit": size, "reverse": "true" if reverse else None, "delimiter": delimiter}
        return self._pages(Request("GET", "/v1/kv", query), read, limit or math.inf)

    async def _add_up(self, request: Request, field: str) -> int:
        request.patience = _PREFIX_PATIENCE
        return sum([number async for number in self._pages(request, lambda page: [int(page[field])])])

    async def _pages(
        self, request: Request, read: Callable[[Json], Iterable[T]], limit: float = math.inf
    ) -> AsyncIterator[T]:
        def decode(response: Response) -> tuple[Iterable[T], str | None]:
            page = response.json()
            return read(page), page.get("next")

        while True:
            items, request.query["after"] = await self._transport.call(request, decode)
            # After one page of a deletion, a failure cannot mean that nothing was changed.
            request.certainty.add_doubt()
            for item in items:
                yield item
                if (limit := limit - 1) == 0:
                    return
            if request.query["after"] is None:
                return


def _snapshot_of(response: Response, query: Json) -> Snapshot:
    # Without a hook, the parser keeps the interpreter's lock to its end, and so blocks an event loop in another thread.
    items = json.loads(response.data, object_hook=lambda fields: fields)["keys"]
    snapshot = Snapshot((item["key"], entry_of(item)) for item in items)
    snapshot.etag, snapshot._query = response.headers["ETag"], query
    return snapshot


def range_query(prefix: str, start: str | None, end: str | None) -> Json:
    bounds = {name: check_key(key, name) for name, key in (("start", start), ("end", end)) if key is not None}
    return {"prefix": check_key(prefix, "prefix", 0), **bounds}
