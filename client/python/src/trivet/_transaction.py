import threading
import time
from typing import Any, Protocol, TypeVar, cast

from ._certainty import Certainty, check_idempotency_key
from ._errors import NotDoneError, OutcomeUnknownError
from ._operations import Operation, Writes, check_etag
from ._results import LOST, Results
from ._runtime import Response
from ._transport import Request, Transport
from ._values import Json, check_integer, check_key, to_json

Builder = TypeVar("Builder")


class _Lease(Protocol):
    _condition: Json


class TransactionBuilder(Writes[Builder, Builder, Builder]):
    """Collects conditions and operations. If all conditions hold, all operations take effect at one moment."""

    def __init__(self, transport: Transport) -> None:
        self._transport = transport
        self._conditions: list[Json] = []
        self._operations: list[Operation] = []
        # Together, these three let all commits of this object apply it at most once.
        self._committing = threading.Lock()
        self._key_in_doubt: str | None = None
        self._results: Results | None = None

    def _check_changeable(self) -> None:
        # The cluster may not recognize a changed transaction as a retry, and would then apply it a second time.
        if self._committing.locked() or self._key_in_doubt or self._results is not None:
            raise ValueError(
                "You cannot change a transaction that is committed, or may be. Commit it again to find out."
            )

    def _require(self, **condition: object) -> Builder:
        self._check_changeable()
        self._conditions.append(condition)
        return cast(Builder, self)

    def _submit(self, operation: Operation) -> Any:
        self._check_changeable()
        if operation.idempotency_key:
            raise ValueError("A transaction has one idempotency key for all its writes. Pass it to commit.")
        is_get = operation.name == "get"
        if any(other.key == operation.key and (other.name == "get") == is_get for other in self._operations):
            raise ValueError(f"A transaction can have only one get and one write of {operation.key!r}.")
        self._operations.append(operation)
        return self._require(key=operation.key, **operation.conditions) if operation.conditions else self

    def if_absent(self, key: str) -> Builder:
        return self._require(key=check_key(key), if_none_match="*")

    def if_present(self, key: str) -> Builder:
        return self.if_match(key, "*")

    def if_match(self, key: str, etag: str) -> Builder:
        return self._require(key=check_key(key), if_match=check_etag(etag))

    def if_version(self, key: str, version: int) -> Builder:
        return self._require(key=check_key(key), version=check_integer(version, "version"))

    def if_held(self, lease: _Lease) -> Builder:
        """Requires that the lease still lasts. The cluster checks that, so it also stops a frozen holder."""
        return self._require(**lease._condition)

    def get(self, key: str) -> Builder:
        """Reads a key as it was before the transaction's writes."""
        return cast(Builder, self._submit(Operation("get", key)))

    async def _commit(self, idempotency_key: str | None) -> Results:
        if not self._operations and not self._conditions:
            raise ValueError("A transaction needs a condition or an operation.")
        if all(operation.name == "get" for operation in self._operations):
            return await self._send(Certainty(writes=False), self._transport.timeout)
        deadline = time.monotonic() + self._transport.timeout
        # A blocking wait would stop an event loop.
        while not self._committing.acquire(blocking=False):
            if time.monotonic() >= deadline:
                message = "An earlier commit of this transaction is still running. Commit it again to find out."
                raise OutcomeUnknownError(message, "commit-running")
            await self._transport.runtime.wait(self._transport.runtime.flag(), 0.01)
        try:
            if self._results is None:
                await self._write(check_idempotency_key(idempotency_key), deadline - time.monotonic())
            return cast(Results, self._results)
        finally:
            self._committing.release()

    async def _write(self, callers_key: str | None, timeout: float) -> None:
        if callers_key and self._key_in_doubt and callers_key.lower() != self._key_in_doubt.lower():
            raise ValueError("idempotency_key must not change after an unknown outcome.")
        certainty = Certainty(True, self._key_in_doubt or callers_key).with_key(self._transport.clock.new_key())
        try:
            self._results = await self._send(certainty, timeout)
        except BaseException as error:
            # A cancellation or a KeyboardInterrupt leaves the outcome unknown too.
            if not isinstance(error, NotDoneError):
                self._key_in_doubt = certainty.key
            raise

    async def _send(self, certainty: Certainty, timeout: float) -> Results:
        operations = self._operations.copy()

        def decode(response: Response) -> Results:
            answer = response.json()
            pairs = zip(operations, answer["results"], strict=True)
            results = [operation.decode(result) if "status" in result else LOST for operation, result in pairs]
            return Results(operations, results, answer["replayed"])

        body = to_json({"conditions": self._conditions, "operations": [operation.encode() for operation in operations]})
        return await self._transport.call(Request("POST", "/v1/txn", body=body, certainty=certainty), decode, timeout)


class AsyncTransaction(TransactionBuilder["AsyncTransaction"]):
    async def commit(self, *, idempotency_key: str | None = None) -> Results:
        """Runs the transaction. Raises a `ConditionFailedError` if a condition does not hold.

        A transaction applies its writes at most once, so you can always call `commit` again. That waits for the earlier
        call, and returns its result after a success. A transaction without writes reads again each time.
        """
        return await self._commit(idempotency_key)
