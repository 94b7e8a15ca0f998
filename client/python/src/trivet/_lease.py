import threading
import time
from abc import ABC, abstractmethod
from typing import TYPE_CHECKING, cast
from uuid import uuid4

from ._certainty import Certainty
from ._errors import LockLostError, LockTimeoutError, NotDoneError, closed_error, is_temporary
from ._operations import Operation
from ._runtime import Response, log
from ._transport import Request, Transport
from ._values import Duration, Json, check_key, check_seconds, format_seconds, key_path, path_segment

if TYPE_CHECKING:
    import asyncio

# Only the end of a wait shows that a node is paused. The next request keeps the place in the queue.
_LONGEST_WAIT = 2
# The last fifth covers differences between the clocks of the workers, and gives the holder time to stop.
_USABLE_PART = 0.8
_CLEAN_UP_SECONDS = 3
# Timers stand still while the machine is suspended, so a long one would report the loss late.
_LONGEST_EXPIRY_WAIT = 1
_ENDED = ("no-such-lease", "no-such-key", "precondition-failed")


class _LeaseClock:
    """The monotonic clock, plus the time for which this machine has been suspended since the clock's creation.

    Only the wall clock shows that time. Create a clock before you ask for a lease or its renewal.
    """

    def __init__(self) -> None:
        # Here and below, the order of the two readings keeps a stall between them from counting as a suspension.
        self._offset = -time.monotonic() + time.time()
        self._suspended = 0.0

    def now(self) -> float:
        """Never goes back, even if the wall clock does."""
        self._suspended = max(self._suspended, time.time() - time.monotonic() - self._offset)
        return time.monotonic() + self._suspended


class AsyncLease(ABC):
    """Holds a lock or an owned key, and renews it in the background until you release it or leave its block.

    The event `lost` is set if the lease ends for any other reason. `fencing_number` grows with each holder.
    """

    _condition: Json  # Holds in a transaction as long as this lease lasts.

    def __init__(self, transport: Transport, key: str, lease: Duration) -> None:
        self._seconds = check_seconds(lease, "lease", 1)
        if self._seconds > 86_400:
            raise ValueError("lease must not exceed one day.")
        self.key = key
        self.fencing_number = 0
        self.lost = cast("asyncio.Event", transport.runtime.flag())
        self._transport = transport
        self._runtime = transport.runtime
        self._started_at = 0.0
        self._clock = _LeaseClock()
        self._last_failure = ""
        self._ended = transport.runtime.flag()
        # No renewal may revive a lease that a thread has seen as over.
        self._mutex = threading.RLock()

    @property
    def held(self) -> bool:
        """Whether you still hold the lease. Check it between the steps of your work."""
        with self._mutex:
            return not self._ended.is_set() and self._time_until(_USABLE_PART) > 0

    async def release(self) -> None:
        """Releases the lock, or deletes the key. If that fails, a warning is logged, and the lease expires."""
        with self._mutex:
            if not self.held:
                self._lose("It was not renewed in time.")
            self._ended.set()
        if self._abandon in self._runtime.on_close:
            self._runtime.on_close.discard(self._abandon)
            await self._runtime.shield(self._send_release(self._transport.timeout))

    async def __aenter__(self) -> "AsyncLease":
        return self

    async def __aexit__(self, error_type: object, error: BaseException | None, traceback: object) -> None:
        await self.release()
        if self.lost.is_set() and isinstance(error, Exception | None):
            message = f"The lease of {self.key!r} was lost during your work. Check that work."
            raise LockLostError(message, "lease-lost") from error

    @abstractmethod
    def _renewal(self) -> Request: ...

    @abstractmethod
    def _is_same_grant(self, renewed: Response) -> bool: ...

    @abstractmethod
    def _removal(self) -> Request: ...

    async def _keep(self) -> "AsyncLease":
        self._runtime.on_close.add(self._abandon)
        if self._runtime.closed.is_set():
            await self.release()
            raise closed_error()
        # The expiry is watched apart from the renewals, because a renewal can hang, for example in a DNS lookup.
        for work in (self._keep_renewing, self._await_expiry):
            self._runtime.spawn(work(), f"trivet-lease-{self.key}")
        return self

    async def _keep_renewing(self) -> None:
        while not await self._runtime.wait(self._ended, max(self._time_until(1 / 4), self._seconds / 50)) and self.held:
            request, clock = self._renewal(), _LeaseClock()
            try:
                is_same = await self._transport.call(request, self._is_same_grant, self._time_until(_USABLE_PART))
            except NotDoneError as error:
                if error.type in _ENDED:
                    self._lose("It has expired, or somebody else has ended it.")
                self._last_failure = f" The last renewal has failed: {error}"
                continue
            with self._mutex:
                if not is_same:
                    self._lose("Others may have held the lock meanwhile.")
                elif self.held:
                    self._started_at, self._clock, self._last_failure = request.sent_at, clock, ""

    async def _await_expiry(self) -> None:
        while self.held:
            await self._runtime.wait(self._ended, min(_LONGEST_EXPIRY_WAIT, self._time_until(_USABLE_PART)))
        self._lose(f"It was not renewed in time.{self._last_failure}")

    def _lose(self, reason: str) -> None:
        with self._mutex:
            if not self._ended.is_set():
                self._ended.set()
                self.lost.set()
                log.warning("The lease of %r is lost. %s", self.key, reason)

    def _abandon(self) -> None:
        """Does not release the lease. Otherwise the next holder could start while this one still works."""
        self._lose("The client was closed.")

    async def _clean_up(self) -> None:
        """Removes a grant that the caller does not get."""
        await self._runtime.shield(self._send_release(min(_CLEAN_UP_SECONDS, self._transport.timeout)))

    async def _send_release(self, timeout: float) -> None:
        request = self._removal()
        # A paused node must leave time for the next one.
        request.patience = min(request.patience, timeout / 3)
        request.survives_close = True
        try:
            await self._transport.call(request, lambda response: None, timeout)
        except NotDoneError as error:
            if error.type not in _ENDED:
                log.warning("%r may stay taken until its lease expires. The release failed: %s", self.key, error)

    def _time_until(self, part: float) -> float:
        return self._started_at + part * self._seconds - self._clock.now()

    def _urgent(self, method: str, path: str, query: Json, headers: dict[str, str]) -> Request:
        # Even a short lease must have the time to get past a paused node.
        return Request(method, path, query, headers=headers, patience=min(1, self._seconds / 5), queued=False)


class LockLease(AsyncLease):
    def __init__(self, transport: Transport, prefix: str, name: str, lease: Duration) -> None:
        key = check_key(check_key(prefix, "prefix") + check_key(name, "name"), "prefix + name")
        if not prefix.endswith("/"):
            raise ValueError("prefix must end with a slash.")
        super().__init__(transport, key, lease)
        self._prefix = prefix
        self._name = name
        self._id = str(uuid4())

    async def acquire(self, wait: float, permits: int, owner: str) -> AsyncLease:
        certainty = Certainty(writes=True).with_key(self._id)
        query = {"lease": format_seconds(self._seconds), "permits": permits, "owner": owner or None}
        try:
            await self._await_grant(time.monotonic() + wait, query, certainty)
        except BaseException as error:
            # A lost answer, a cancellation or a KeyboardInterrupt can hide a grant, which would block others.
            if certainty.in_doubt or not isinstance(error, NotDoneError) or error.status == 503:
                await self._clean_up()
            raise
        self._condition = {"lock": self._name, "prefix": self._prefix, "lease": self._id}
        self._condition["fencing_number"] = self.fencing_number
        return await self._keep()

    async def _await_grant(self, deadline: float, query: Json, certainty: Certainty) -> None:
        nodes = self._transport.nodes
        while True:
            request, self._clock = self._request("POST", query), _LeaseClock()
            request.certainty = certainty
            request.wait_until = min(deadline, time.monotonic() + (_LONGEST_WAIT if nodes.was_reached else 0))
            try:
                self.fencing_number, waited = await self._transport.retry(request, _grant_of, self._transport.timeout)
                self._started_at = request.sent_at + waited
                if self.held:
                    return
                certainty.add_doubt()
                raise _expired_error()
            except LockTimeoutError as error:
                # A node ends a wait early if the lease has lost its place in the queue.
                if time.monotonic() >= deadline:
                    message = f"The lock {self.key!r} was not acquired in time, because others hold it or wait for it."
                    raise LockTimeoutError(message, error.type, error.status, error.details) from None
            except NotDoneError as error:
                may_pass = is_temporary(error) or error.type == "lease-expired"
                if not may_pass or not nodes.was_reached or time.monotonic() >= deadline:
                    # Even after an unknown outcome, the caller certainly has no lease.
                    reason = "The cluster did not confirm the request. Try again." if error.status == 504 else error
                    message = f"The lock {self.key!r} was not acquired. {reason}"
                    raise type(error)(message, error.type, error.status, error.details) from error.__cause__
                log.warning("The wait for the lock %r continues after a failure: %s", self.key, error)
                await self._runtime.wait(self._runtime.closed, 0.5)

    def _renewal(self) -> Request:
        return self._request("PUT", {"lease_id": self._id})

    def _is_same_grant(self, renewed: Response) -> bool:
        """A delayed copy of the first request can acquire the lock again, after others have held it."""
        return _grant_of(renewed)[0] == self.fencing_number

    def _removal(self) -> Request:
        return self._request("DELETE", {"lease_id": self._id})

    def _request(self, method: str, query: Json) -> Request:
        return self._urgent(method, f"/v1/locks/{path_segment(self._name)}", {"prefix": self._prefix, **query}, {})


class KeyLease(AsyncLease):
    """Every request requires the owner's ETag, so not even a late request can harm a successor."""

    _etag: str

    async def write(self, put: Operation) -> tuple[str, int]:
        def decode(response: Response) -> tuple[str, int]:
            return response.headers["ETag"], int(response.headers["Trivet-Fencing-Number"])

        return await self._transport.call(put.request(self._transport.clock), decode)

    async def create(self, put: Operation) -> AsyncLease:
        # The lease counts from before the first attempt, because a retry may only repeat that attempt's answer.
        self._started_at, self._clock = time.monotonic(), _LeaseClock()
        self._etag, self.fencing_number = await self.write(put)
        if not self.held:
            await self._clean_up()
            raise _expired_error()
        self._condition = {"key": self.key, "if_match": self._etag}
        return await self._keep()

    async def release(self) -> None:
        if self._time_until(1 + _USABLE_PART) < 0:
            # This skips the deletion. The key has expired, and a new cluster could repeat its ETag.
            self._runtime.on_close.discard(self._abandon)
        await super().release()

    def _renewal(self) -> Request:
        query = {"touch": "", "ttl": format_seconds(self._seconds)}
        return self._urgent("POST", key_path(self.key), query, {"If-Match": self._etag})

    def _is_same_grant(self, renewed: Response) -> bool:
        return renewed.headers["ETag"] == self._etag

    def _removal(self) -> Request:
        return self._urgent("DELETE", key_path(self.key), {}, {"If-Match": self._etag})


def _expired_error() -> NotDoneError:
    return NotDoneError("The lease was over before it was confirmed. Use a longer lease.", "lease-expired")


def _grant_of(response: Response) -> tuple[int, float]:
    grant = response.json()
    return grant["fencing_number"], grant.get("waited_ms", 0) / 1000
