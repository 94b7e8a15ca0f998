from collections.abc import Sequence
from typing import Any

from ._certainty import Certainty
from ._lock import Lease
from ._operations import Operation, Writes, check_etag
from ._transport import Request, Transport
from ._values import Json, check_integer, check_key, to_json

_LOST = object()


class TransactionResult(Sequence[Any]):
    """The result of each operation, as from a single call.

    If `replayed` is true, a retry has found that an earlier attempt was committed. The results of gets are then lost,
    and those of writes may be. Reading a lost result raises a `LookupError`.
    """

    def __init__(self, operations: list[Operation], answer: Json) -> None:
        self.replayed: bool = answer["replayed"]
        pairs = zip(operations, answer["results"], strict=True)
        self._results = [operation.decode(result) if "status" in result else _LOST for operation, result in pairs]

    def __repr__(self) -> str:
        results = ", ".join("<lost>" if result is _LOST else repr(result) for result in self._results)
        return f"TransactionResult([{results}], replayed={self.replayed})"

    def __len__(self) -> int:
        return len(self._results)

    def __getitem__(self, index: int | slice) -> Any:
        if isinstance(index, slice):
            return [self[position] for position in range(len(self))[index]]
        if self._results[index] is _LOST:
            raise LookupError("A retry has lost this result. The transaction was committed, so read the key instead.")
        return self._results[index]


class Transaction(Writes["Transaction", "Transaction", "Transaction"]):
    """Collects conditions and operations. If all conditions hold, all operations take effect at one moment."""

    def __init__(self, transport: Transport) -> None:
        self._transport = transport
        self._conditions: list[Json] = []
        self._operations: list[Operation] = []

    def _require(self, **condition: object) -> "Transaction":
        self._conditions.append(condition)
        return self

    def _submit(self, operation: Operation) -> "Transaction":
        is_get = operation.name == "get"
        if any(other.key == operation.key and (other.name == "get") == is_get for other in self._operations):
            raise ValueError(f"A transaction can have only one get and one write of {operation.key!r}.")
        self._operations.append(operation)
        return self._require(key=operation.key, **operation.conditions) if operation.conditions else self

    def if_absent(self, key: str) -> "Transaction":
        return self._require(key=check_key(key), if_none_match="*")

    def if_present(self, key: str) -> "Transaction":
        return self.if_match(key, "*")

    def if_match(self, key: str, etag: str) -> "Transaction":
        return self._require(key=check_key(key), if_match=check_etag(etag))

    def if_version(self, key: str, version: int) -> "Transaction":
        return self._require(key=check_key(key), version=check_integer(version, "version"))

    def if_held(self, lease: Lease) -> "Transaction":
        """Requires that the lease still holds its lock. The cluster checks that, so it also stops a frozen holder."""
        return self._require(lock=lease.name, prefix=lease.prefix, lease=lease.id, fencing_number=lease.fencing_number)

    def get(self, key: str) -> "Transaction":
        """Reads a key as it was before the transaction's writes."""
        return self._submit(Operation("get", key))

    def commit(self) -> TransactionResult:
        """Runs the transaction. Raises a `ConditionFailedError` if a condition does not hold."""
        operations = self._operations
        if not operations and not self._conditions:
            raise ValueError("A transaction needs a condition or an operation.")
        body = to_json({"conditions": self._conditions, "operations": [operation.encode() for operation in operations]})
        request = Request("POST", "/v1/txn", body=body)
        if any(operation.name != "get" for operation in operations):
            request.certainty = Certainty(writes=True, key=self._transport.clock.new_key())
        return self._transport.call(request, lambda response: TransactionResult(operations, response.json()))
