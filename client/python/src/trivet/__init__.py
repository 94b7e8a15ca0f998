"""A client for Trivet, the fault-tolerant key-value store. Start with the class `Trivet`, or with `AsyncTrivet`."""

from typing import TYPE_CHECKING

from ._batch import AsyncBatch, BatchError
from ._blocking import Batch, Lease, Registration, Transaction, Trivet, View, Watch
from ._errors import (
    ConditionFailedError,
    DiskFullError,
    LimitExceededError,
    LockLostError,
    LockTimeoutError,
    NotDoneError,
    OutcomeUnknownError,
    TrivetError,
)
from ._lease import AsyncLease
from ._registration import AsyncRegistration
from ._results import Results
from ._transaction import AsyncTransaction
from ._values import Entry, History, Snapshot, Version, WriteResult
from ._view import AsyncView, Change
from ._watch import AsyncWatch, Event

if TYPE_CHECKING:
    from ._asyncio import AsyncTrivet as AsyncTrivet
else:

    def __getattr__(name):
        """Imports aiohttp only for a program that uses it, because it is optional."""
        if name != "AsyncTrivet":
            raise AttributeError(f"module 'trivet' has no attribute {name!r}")
        try:
            from ._asyncio import AsyncTrivet
        except ModuleNotFoundError as error:
            raise ImportError("AsyncTrivet needs aiohttp. Install this package with its extra [asyncio].") from error
        return AsyncTrivet


# AsyncTrivet is left out, so that "import *" works without aiohttp.
__all__ = [
    "AsyncBatch",
    "AsyncLease",
    "AsyncRegistration",
    "AsyncTransaction",
    "AsyncView",
    "AsyncWatch",
    "Batch",
    "BatchError",
    "Change",
    "ConditionFailedError",
    "DiskFullError",
    "Entry",
    "Event",
    "History",
    "Lease",
    "LimitExceededError",
    "LockLostError",
    "LockTimeoutError",
    "NotDoneError",
    "OutcomeUnknownError",
    "Registration",
    "Results",
    "Snapshot",
    "Transaction",
    "Trivet",
    "TrivetError",
    "Version",
    "View",
    "Watch",
    "WriteResult",
]
