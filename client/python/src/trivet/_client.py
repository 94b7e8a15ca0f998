import copy
import math
import os
import socket
import time
from collections.abc import Callable, Coroutine
from typing import Any, TypeVar

from ._batch import AsyncBatch
from ._certainty import Certainty, unrepeatable
from ._errors import ConditionFailedError, OutcomeUnknownError
from ._lease import AsyncLease, KeyLease, LockLease
from ._opening import opening
from ._operations import Operation, WritesWithTouch, conditions, expiry, put_of
from ._reader import Reader, range_query
from ._registration import AsyncRegistration
from ._transaction import AsyncTransaction
from ._transport import Request
from ._values import Duration, WriteResult, check_integer, check_key, check_seconds, to_json
from ._view import AsyncView
from ._watch import AsyncWatch

T = TypeVar("T")
Call = Coroutine[Any, Any, T]


class Client(Reader, WritesWithTouch[Call[WriteResult], Call[bool], Call[int]]):
    """The calls of both clients. `AsyncTrivet` inherits them, and `Trivet` runs them on the caller's thread."""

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

    async def delete_prefix(self, prefix: str, *, start: str | None = None, end: str | None = None) -> int:
        """Deletes the keys with a prefix, one by one, and returns their number. After a retry, that may be too low."""
        request = Request("DELETE", "/v1/kv", range_query(check_key(prefix, "prefix"), start, end))
        request.certainty = Certainty(writes=True)
        return await self._add_up(request, "deleted")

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
        try:
            return await owned.create(put_of(key, value, lease, content_type, conditions(if_absent=True)))
        except OutcomeUnknownError as error:
            raise unrepeatable(error, "Nobody renews the key, so it expires with its lease.") from None

    @opening
    async def register(
        self, key: str, value: str | bytes, *, lease: Duration = 15, content_type: str | None = None
    ) -> AsyncRegistration:
        """Keeps an owned key, and creates it again after each loss. It never replaces the key of another instance.

        The call returns after the first attempt, and fails only for a mistake such as a missing permission.
        """
        put = put_of(key, value, lease, content_type, conditions(if_absent=True))
        return await AsyncRegistration(self._transport, put, lease)._start()

    async def close(self) -> None:
        """Ends all watches, views and connections. Leases are lost, but stay taken until their release or expiry."""
        await self._transport.runtime.close()

    def _submit(self, operation: Operation) -> Call[object]:
        return operation.send(self._transport)
