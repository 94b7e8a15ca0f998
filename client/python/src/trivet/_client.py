import copy
import math
import os
import socket
import time
from collections.abc import AsyncIterator, Callable, Coroutine, Iterable
from typing import Any, TypeVar

from ._batch import AsyncBatch
from ._certainty import Certainty, unrepeatable
from ._connection import Connection
from ._errors import ConditionFailedError, OutcomeUnknownError
from ._lease import AsyncLease, KeyLease, LockLease
from ._opening import opening
from ._operations import Operation, WritesWithTouch, conditions, expiry, put_of
from ._runtime import Response
from ._transaction import AsyncTransaction
from ._transport import Request
from ._values import (
    Duration,
    Entry,
    History,
    Json,
    Snapshot,
    WriteResult,
    check_integer,
    check_key,
    check_seconds,
    entry_of,
    history_of,
    key_path,
    path_segment,
    time_of,
    to_json,
)
from ._view import AsyncView
from ._watch import AsyncWatch

T = TypeVar("T")
Call = Coroutine[Any, Any, T]

_SHORTEST_WAIT = 0.1
_PAGE_KEYS = 500
# A node counts or deletes for half of this time, and then returns a page.
_PREFIX_PATIENCE = 3


class Client(Connection, WritesWithTouch[Call[WriteResult], Call[bool], Call[int]]):
    """The calls of both clients. `AsyncTrivet` inherits them, and `Trivet` runs them on the caller's thread."""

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

    async def update(
        self, key: str, change: Callable[[Any], T], *, default: Any = None, ttl: Duration | None = None
    ) -> T:
        """Replaces a JSON value with `change(value)`, and returns the new value. An absent key counts as `default`.

        If another client writes first, `change` runs again, so it must have no side effects. Conflicts that outlast
        the timeout raise a `ConditionFailedError`. A key that expires needs a new `ttl`.
        """
        expiry(ttl)
        deadline, conflicts = time.monotonic() + self._transport.timeout, 0
        while True:
            old = await self.get(key)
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
                await transaction.commit()
                return value
            except OutcomeUnknownError as error:
                raise unrepeatable(error, "Read the key before you update it again.") from None
            except ConditionFailedError:
                if time.monotonic() >= deadline:
                    raise
            await self._transport.back_off(conflicts, longest=0.25)
            conflicts += 1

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
        query = _range(prefix, start, end) | {"values": "true"}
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

        return self._list(_range(prefix, start, end), reverse, limit, delimiter, names_of)

    async def count(self, prefix: str = "", *, start: str | None = None, end: str | None = None) -> int:
        """Returns the number of keys with a prefix, from `start` and below `end`."""
        return await self._add_up(Request("GET", "/v1/count", _range(prefix, start, end)), "count")

    async def delete_prefix(self, prefix: str, *, start: str | None = None, end: str | None = None) -> int:
        """Deletes the keys with a prefix, one by one, and returns their number. After a retry, that may be too low."""
        request = Request("DELETE", "/v1/kv", _range(check_key(prefix, "prefix"), start, end))
        request.certainty = Certainty(writes=True)
        return await self._add_up(request, "deleted")

    async def snapshot(self, prefix: str = "", *, start: str | None = None, end: str | None = None) -> Snapshot:
        """Returns up to 10,000 keys as they were at one moment of this site."""
        query = _range(prefix, start, end) | {"values": "true", "consistency": "snapshot"}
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

    def batch(self) -> AsyncBatch:
        """Starts a batch, which `execute()` sends. Operations on the same key run in order."""
        return AsyncBatch(self._transport)

    def transaction(self) -> AsyncTransaction:
        """Starts a transaction, which `commit()` sends."""
        return AsyncTransaction(self._transport)

    @opening
    async def view(self, prefix: str) -> AsyncView:
        """Loads a local copy of up to 10,000 keys, which stays current and always shows one snapshot."""
        return await AsyncView(self, prefix)._start()

    @opening
    async def watch(self, prefix: str = "", *, existing: bool = False, since: str | None = None) -> AsyncWatch:
        """Reports the changes after this call. With `existing`, it starts with a "reset" and the present keys.

        With an event's `position` as `since`, it starts after that event instead, or with a "reset" if it cannot.
        """
        return await AsyncWatch(self, check_key(prefix, "prefix", 0), existing, since or None)._start()

    @opening
    async def lock(
        self,
        name: str,
        *,
        lease: Duration = 15,
        wait: Duration | None = None,
        prefix: str = "locks/",
        permits: int = 1,
        owner: str | None = None,
    ) -> AsyncLease:
        """Acquires a lock, which is not reentrant. Raises a `LockTimeoutError` after `wait`; None waits without limit.

        If this process dies, the lock is free after `lease`. With several `permits`, it is a semaphore.
        Others can read `owner`, which is PID@HOST by default.
        """
        owner = f"{os.getpid()}@{socket.gethostname()}" if owner is None else owner
        if len(owner) > 512:
            raise ValueError("owner must not exceed 512 characters.")
        if not 1 <= check_integer(permits, "permits") <= 1000:
            raise ValueError("permits must be from 1 to 1,000.")
        wait = math.inf if wait is None else check_seconds(wait, "wait", 0)
        return await LockLease(self._transport, prefix, name, lease).acquire(wait, permits, owner)

    @opening
    async def put_owned(
        self, key: str, value: str | bytes, *, lease: Duration = 15, content_type: str | None = None
    ) -> AsyncLease:
        """Creates a key that exists until you release it. If this process dies, the key expires after `lease`.

        Raises a `ConditionFailedError` if the key exists. The lease is lost if anybody writes or deletes the key.
        """
        owned = KeyLease(self._transport, key, lease)
        return await owned.create(put_of(key, value, lease, content_type, conditions(if_absent=True)))

    async def close(self) -> None:
        """Ends all watches, views and connections. Leases are lost, but stay taken until their release or expiry."""
        await self._transport.runtime.close()

    def _submit(self, operation: Operation) -> Call[object]:
        return operation.send(self._transport)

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
    snapshot = Snapshot((item["key"], entry_of(item)) for item in response.json()["keys"])
    snapshot.etag, snapshot._query = response.headers["ETag"], query
    return snapshot


def _range(prefix: str, start: str | None, end: str | None) -> Json:
    bounds = {name: check_key(key, name) for name, key in (("start", start), ("end", end)) if key is not None}
    return {"prefix": check_key(prefix, "prefix", 0), **bounds}
