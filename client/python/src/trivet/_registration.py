import random
import time
from dataclasses import replace

from ._certainty import unrepeatable
from ._errors import ConditionFailedError, LockLostError, NotDoneError, OutcomeUnknownError, TrivetError, is_temporary
from ._lease import KeyLease
from ._operations import Operation
from ._runtime import log
from ._transport import Transport
from ._values import Duration


class AsyncRegistration:
    """An owned key that the client creates again after each loss, until you release it or leave its block."""

    def __init__(self, transport: Transport, put: Operation, lease: Duration) -> None:
        self._error: TrivetError | None = None
        self._transport = transport
        self._runtime = transport.runtime
        self._released = transport.runtime.flag()
        self._lease = KeyLease(transport, put.key, lease)
        # Every write requires that the key is absent or has our last ETag, so it cannot replace another instance's key.
        self._if_absent = self._put = put
        self._etag_until = 0.0

    @property
    def error(self) -> TrivetError | None:
        """The reason why you do not own the key at present, or None while you are registered."""
        if self._error or self._lease.held:
            return self._error
        return LockLostError("The key is no longer renewed.", "lease-lost")

    async def release(self) -> None:
        """Ends the registration, and deletes your key. If that fails, the key expires with its lease."""
        self._released.set()
        if self._lease.fencing_number:
            await self._lease.release()

    async def __aenter__(self) -> "AsyncRegistration":
        return self

    async def __aexit__(self, *exception: object) -> None:
        await self.release()

    async def _start(self) -> "AsyncRegistration":
        """Fails only for a mistake that the caller must correct, so that a service can start during an outage."""
        try:
            await self._create()
        except TrivetError as error:
            is_refusal = isinstance(error, NotDoneError) and error.status // 100 == 4 and bool(error.details)
            if (is_refusal and error.status != 412 and not is_temporary(error)) or self._runtime.closed.is_set():
                raise
            self._prepare_retry(error)
        self._runtime.spawn(self._keep(), f"trivet-registration-{self._put.key}")
        return self

    async def _keep(self) -> None:
        while True:
            if self._error:
                await self._runtime.wait(self._released, random.uniform(0.5, 1))
            else:
                await self._await_loss()
            if self._released.is_set() or self._runtime.closed.is_set():
                return
            try:
                await self._create()
            except TrivetError as error:
                self._prepare_retry(error)

    async def _create(self) -> None:
        lease = KeyLease(self._transport, self._put.key, self._lease._seconds)
        try:
            if self._put.idempotency_key:
                # A repeated answer can be old, so only a new write shows that the key is still ours.
                etag, _ = await lease.write(self._put)
                self._prepare_replacement(etag)
            await lease.create(self._put)
        except ConditionFailedError as error:
            if "if_match" not in self._put.conditions:
                message = "Another instance, or an earlier start, has the key."
                raise ConditionFailedError(message, error.type, error.status, error.details) from None
            self._put, self._etag_until = self._if_absent, 0.0
            return await self._create()
        self._runtime.on_close.discard(self._lease._abandon)
        if self._error:
            log.info("%r is registered.", lease.key)
        self._lease, self._error = lease, None
        if self._released.is_set():
            await self.release()

    async def _await_loss(self) -> None:
        while self._lease.held:
            await self._runtime.wait(self._lease._ended, self._lease._seconds)
        self._error = self.error
        # The old key can outlast an outage. Replacing it leaves no moment without the key.
        self._prepare_replacement(self._lease._etag)

    def _prepare_replacement(self, etag: str) -> None:
        self._put = replace(self._if_absent, conditions={"if_match": etag})
        # By then the old key has expired, and a new cluster could repeat its ETag.
        self._etag_until = time.monotonic() + self._lease._seconds

    def _prepare_retry(self, error: TrivetError) -> None:
        if isinstance(error, OutcomeUnknownError) and not error.type.startswith("idempotency-key"):
            # Only a repetition can tell the key of this write from the key of another instance.
            self._put = replace(self._put, idempotency_key=error.idempotency_key)
        elif time.monotonic() > self._etag_until:
            self._put = self._if_absent
        else:
            self._put = replace(self._put, idempotency_key=None)
        if isinstance(error, OutcomeUnknownError):
            error = unrepeatable(error, "The client checks that by itself.")
        if not self._error or self._error.type != error.type:
            log.warning("%r is not registered, and the client keeps trying. %s", self._put.key, error)
        self._error = error
