"""The blocking forms of the client's classes. They have no rules of their own, and only run the shared coroutines."""

import inspect
import threading
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from datetime import datetime
from typing import Any, Concatenate, Generic, ParamSpec, TypeVar, cast

from ._batch import BatchBuilder
from ._client import Client
from ._connection import Connection
from ._errors import TrivetError
from ._follower import Follower
from ._lease import AsyncLease
from ._operations import Operation, WritesWithTouch
from ._registration import AsyncRegistration
from ._results import Results
from ._threads import ThreadRuntime, run
from ._transaction import TransactionBuilder
from ._values import Entry, Snapshot, WriteResult
from ._view import AsyncView, Change
from ._watch import AsyncWatch, Event

P = ParamSpec("P")
A = TypeVar("A")
T = TypeVar("T")
F = TypeVar("F", bound=Follower)
B = TypeVar("B", bound="_BlockingFollower[Any]")


def _blocking(method: Callable[Concatenate[Any, P], A], finish: Callable[[A], T]) -> Callable[Concatenate[Any, P], T]:
    """Returns a method with the same arguments. It calls `method` of the object in `_shared`, and then `finish`."""

    def call(self: Any, /, *arguments: P.args, **options: P.kwargs) -> T:
        return finish(method(self._shared, *arguments, **options))

    # With functools.wraps, unittest.mock would take this method for a coroutine function.
    call.__name__, call.__doc__ = method.__name__, method.__doc__
    vars(call)["__signature__"] = inspect.signature(method).replace(return_annotation=inspect.Signature.empty)
    return call


def _iterate(items: AsyncIterator[T]) -> Iterator[T]:
    while True:
        try:
            yield run(anext(items))
        except StopAsyncIteration:
            return


class Batch(BatchBuilder["Batch"]):
    def execute(self) -> Results:
        """Returns the result of each operation, as from a single call. Raises a `BatchError` if any has failed."""
        return run(self._execute())


class Transaction(TransactionBuilder["Transaction"]):
    def commit(self, *, idempotency_key: str | None = None) -> Results:
        """Runs the transaction. Raises a `ConditionFailedError` if a condition does not hold.

        A transaction applies its writes at most once, so you can always call `commit` again. That waits for the earlier
        call, and returns its result after a success. A transaction without writes reads again each time.
        """
        return run(self._commit(idempotency_key))


class Lease:
    __doc__ = AsyncLease.__doc__

    def __init__(self, opening: Awaitable[AsyncLease]) -> None:
        self._shared = run(opening)
        self._condition = self._shared._condition
        self.key = self._shared.key
        self.fencing_number = self._shared.fencing_number
        self.lost = cast(threading.Event, self._shared.lost)

    @property
    def held(self) -> bool:
        """Whether you still hold the lease. Check it between the steps of your work."""
        return self._shared.held

    release = _blocking(AsyncLease.release, run)

    def __enter__(self) -> "Lease":
        return self

    def __exit__(self, error_type: object, error: BaseException | None, traceback: object) -> None:
        run(self._shared.__aexit__(error_type, error, traceback))


class Registration:
    __doc__ = AsyncRegistration.__doc__

    def __init__(self, opening: Awaitable[AsyncRegistration]) -> None:
        self._shared = run(opening)

    @property
    def error(self) -> TrivetError | None:
        return self._shared.error

    release = _blocking(AsyncRegistration.release, run)

    def __enter__(self) -> "Registration":
        return self

    def __exit__(self, *exception: object) -> None:
        self.release()


class _BlockingFollower(Generic[F]):
    def __init__(self, opening: Awaitable[F]) -> None:
        self._shared = run(opening)
        self.prefix = self._shared.prefix

    @property
    def closed(self) -> bool:
        return self._shared.closed

    @property
    def error(self) -> Exception | None:
        return self._shared.error

    close = _blocking(Follower.close, run)

    def __enter__(self: B) -> B:
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    def __del__(self) -> None:
        """Otherwise a `break` out of `for event in db.watch()` would leave a thread and a connection behind."""
        if hasattr(self, "_shared"):
            self._shared._closed = True


class Watch(_BlockingFollower[AsyncWatch], Iterator[Event]):
    __doc__ = AsyncWatch.__doc__

    poll = _blocking(AsyncWatch.poll, run)

    def __next__(self) -> Event:
        return next(_iterate(self._shared))


class View(_BlockingFollower[AsyncView]):
    __doc__ = AsyncView.__doc__

    @property
    def snapshot(self) -> Snapshot:
        return self._shared.snapshot

    @property
    def current_at(self) -> datetime:
        return self._shared.current_at

    def get(self, key: str) -> Entry | None:
        """Returns the local state of a key, without a request. The key includes the prefix."""
        return self._shared.get(key)

    def changes(self) -> Iterator[Change]:
        """Yields the present state, and then each newer state. If you are slow, it skips the states in between."""
        yield from _iterate(self._shared.changes())


class Trivet(Connection, WritesWithTouch[WriteResult, bool, int]):
    """A blocking client of one cluster. Create one, and share it between threads."""

    _runtime_type = ThreadRuntime

    @property
    def _shared(self) -> Client:
        return Client._on(self._transport)

    get = _blocking(Client.get, run)
    update = _blocking(Client.update, run)
    history = _blocking(Client.history, run)
    list = _blocking(Client.list, _iterate)
    keys = _blocking(Client.keys, _iterate)
    count = _blocking(Client.count, run)
    delete_prefix = _blocking(Client.delete_prefix, run)
    snapshot = _blocking(Client.snapshot, run)
    wait_for_change = _blocking(Client.wait_for_change, run)
    batch = _blocking(Client.batch, lambda batch: Batch(batch._transport))
    transaction = _blocking(Client.transaction, lambda transaction: Transaction(transaction._transport))
    view = _blocking(Client.view, View)
    watch = _blocking(Client.watch, Watch)
    lock = _blocking(Client.lock, Lease)
    put_owned = _blocking(Client.put_owned, Lease)
    register = _blocking(Client.register, Registration)
    close = _blocking(Client.close, run)

    def __enter__(self) -> "Trivet":
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    def _submit(self, operation: Operation) -> object:
        return run(operation.send(self._transport))
