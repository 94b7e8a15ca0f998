import threading
import time
from uuid import uuid4

from urllib3 import BaseHTTPResponse

from ._certainty import Certainty
from ._errors import LockLostError, LockTimeoutError, NotDoneError, is_temporary
from ._transport import Request, Transport, log
from ._values import format_seconds, path_segment

# Only the end of a wait shows that a node is paused. The next request keeps the place in the queue.
_LONGEST_WAIT = 2
# The last fifth covers differences between the clocks of the workers, and gives the holder time to stop.
_USABLE_PART = 0.8


class Lease:
    """Holds a lock, and renews it in the background until you release it or leave its `with` block.

    The event `lost` is set if the lease ends for any other reason. `fencing_number` grows with each holder.
    """

    def __init__(self, transport: Transport, prefix: str, name: str, seconds: float) -> None:
        self.prefix = prefix
        self.name = name
        self.id = str(uuid4())
        self.fencing_number = 0
        self.lost = threading.Event()
        self._transport = transport
        self._seconds = seconds
        self._started_at = 0.0
        self._last_failure = ""
        self._ended = threading.Event()
        # No renewal may revive a lease that a thread has seen as over.
        self._mutex = threading.RLock()

    @property
    def held(self) -> bool:
        """Whether you still hold the lock. Check it between the steps of your work."""
        with self._mutex:
            return not self._ended.is_set() and self._time_until(_USABLE_PART) > 0

    def release(self) -> None:
        """Releases the lock. If no node confirms that, a warning is logged, and the lease expires by itself."""
        with self._mutex:
            if not self.held:
                self._lose("It was not renewed in time.")
            self._ended.set()
        if self._abandon in self._transport.on_close:
            self._transport.on_close.discard(self._abandon)
            self._send_release()

    def __enter__(self) -> "Lease":
        return self

    def __exit__(self, error_type: object, error: BaseException | None, traceback: object) -> None:
        self.release()
        if self.lost.is_set() and isinstance(error, Exception | None):
            message = f"The lock {self.name!r} was lost during your work. Check that work."
            raise LockLostError(message, "lease-lost") from error

    def _acquire(self, wait: float, owner: str | None) -> "Lease":
        certainty = Certainty(writes=True, key=self.id)
        try:
            self._await_grant(time.monotonic() + wait, owner, certainty)
        except BaseException as error:
            # A lost answer or a KeyboardInterrupt can hide a grant, which would block others for one lease.
            if certainty.in_doubt or not isinstance(error, NotDoneError) or error.status == 503:
                self._send_release(timeout=min(1, self._transport.timeout))
            raise
        self._transport.on_close.add(self._abandon)
        if self._transport.closed.is_set():
            self.release()
            raise NotDoneError("The client is closed.", "closed")
        # The expiry has its own thread, because a renewal can hang, for example in a DNS lookup.
        for task in (self._keep_renewing, self._await_expiry):
            threading.Thread(target=task, name=f"trivet-lease-{self.name}", daemon=True).start()
        return self

    def _await_grant(self, deadline: float, owner: str | None, certainty: Certainty) -> None:
        while True:
            request = self._request("POST", lease=format_seconds(self._seconds), owner=owner)
            request.certainty = certainty
            request.wait_until = min(deadline, time.monotonic() + (_LONGEST_WAIT if self._transport.was_reached else 0))
            try:
                self.fencing_number, waited = self._transport.retry(request, _grant_of, self._transport.timeout)
                self._started_at = request.sent_at + waited
                if self.held:
                    return
                certainty.add_doubt()
                raise NotDoneError("The lease was over before it was confirmed. Use a longer lease.", "lease-expired")
            except LockTimeoutError as error:
                if request.wait_until == deadline:
                    message = f"The lock {self.name!r} was not acquired in time, because others hold it or wait for it."
                    raise LockTimeoutError(message, error.type, error.status, error.details) from None
            except NotDoneError as error:
                may_pass = is_temporary(error) or error.type in ("lease-expired", "disk-full")
                if not may_pass or not self._transport.was_reached or time.monotonic() >= deadline:
                    # Even after an unknown outcome, the caller certainly has no lease.
                    reason = "The cluster did not confirm the request. Try again." if error.status == 504 else error
                    message = f"The lock {self.name!r} was not acquired. {reason}"
                    raise NotDoneError(message, error.type, error.status, error.details) from None
                log.warning("The wait for the lock %r continues after a failure: %s", self.name, error)
                self._transport.closed.wait(0.5)

    def _keep_renewing(self) -> None:
        while not self._ended.wait(max(self._time_until(1 / 4), self._seconds / 50)) and self.held:
            request = self._request("PUT", lease_id=self.id)
            try:
                number, _ = self._transport.call(request, _grant_of, self._time_until(_USABLE_PART))
            except NotDoneError as error:
                if error.type == "no-such-lease":
                    self._lose("It has expired, or somebody else has released it.")
                self._last_failure = f" The last renewal has failed: {error}"
                continue
            with self._mutex:
                # A delayed copy of the first request can acquire the lock again, after others have held it.
                if number != self.fencing_number:
                    self._lose("Others may have held the lock meanwhile.")
                elif self.held:
                    self._started_at, self._last_failure = request.sent_at, ""

    def _await_expiry(self) -> None:
        while self.held:
            self._ended.wait(self._time_until(_USABLE_PART))
        self._lose(f"It was not renewed in time.{self._last_failure}")

    def _lose(self, reason: str) -> None:
        with self._mutex:
            if not self._ended.is_set():
                self._ended.set()
                self.lost.set()
                log.warning("The lease of the lock %r is lost. %s", self.name, reason)

    def _abandon(self) -> None:
        """Does not release the lock. Otherwise the next holder could start while this one still works."""
        self._lose("The client was closed.")

    def _send_release(self, timeout: float | None = None) -> None:
        request = self._request("DELETE", lease_id=self.id)
        request.survives_close = True
        try:
            self._transport.call(request, lambda response: None, timeout)
        except NotDoneError as error:
            if error.type != "no-such-lease":
                log.warning("The lock %r may stay until its lease expires. The release failed: %s", self.name, error)

    def _time_until(self, part: float) -> float:
        return self._started_at + part * self._seconds - time.monotonic()

    def _request(self, method: str, **query: str | None) -> Request:
        # Even a short lease must have the time to get past a paused node.
        patience = min(1, self._seconds / 5)
        path = f"/v1/locks/{path_segment(self.name)}"
        return Request(method, path, {"prefix": self.prefix, **query}, patience=patience)


def _grant_of(response: BaseHTTPResponse) -> tuple[int, float]:
    grant = response.json()
    return grant["fencing_number"], grant.get("waited_ms", 0) / 1000
