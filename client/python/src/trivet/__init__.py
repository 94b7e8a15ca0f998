"""A client for Trivet, the fault-tolerant key-value store. Start with the class `Trivet`."""

from ._batch import Batch
from ._client import Trivet
from ._errors import (
    BatchError,
    ConditionFailedError,
    LimitExceededError,
    LockLostError,
    LockTimeoutError,
    NotDoneError,
    OutcomeUnknownError,
    TrivetError,
)
from ._lock import Lease
from ._transaction import Transaction, TransactionResult
from ._values import Entry, Snapshot, WriteResult
from ._watch import Event, Watch

__all__ = [
    "Batch",
    "BatchError",
    "ConditionFailedError",
    "Entry",
    "Event",
    "Lease",
    "LimitExceededError",
    "LockLostError",
    "LockTimeoutError",
    "NotDoneError",
    "OutcomeUnknownError",
    "Snapshot",
    "Transaction",
    "TransactionResult",
    "Trivet",
    "TrivetError",
    "Watch",
    "WriteResult",
]
