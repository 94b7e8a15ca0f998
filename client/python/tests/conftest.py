"""The tests use the cluster that the TRIVET_* variables name. They leave their keys under python-tests/."""

import asyncio
import contextlib
import inspect
import threading
import time
from collections.abc import Awaitable, Callable, Iterator
from typing import Any, cast
from uuid import uuid4

import pytest

from trivet import (
    AsyncBatch,
    AsyncLease,
    AsyncRegistration,
    AsyncTransaction,
    AsyncTrivet,
    AsyncView,
    AsyncWatch,
    Trivet,
)
from trivet._transport import Request, Transport

Connect = Callable[..., Trivet]


class Bridge:
    """Gives an object of the asyncio client the calls of its blocking twin, so that each test runs with both."""

    def __init__(self, target: Any, loop: asyncio.AbstractEventLoop) -> None:
        self.target = target
        self.loop = loop

    def finish(self, result: Any) -> Any:
        async def complete(pending: Awaitable[Any]) -> Any:
            return await pending

        if inspect.isawaitable(result):
            result = asyncio.run_coroutine_threadsafe(complete(result), self.loop).result()
        twins = AsyncBatch | AsyncLease | AsyncRegistration | AsyncTransaction | AsyncTrivet | AsyncView | AsyncWatch
        return Bridge(result, self.loop) if isinstance(result, twins) or inspect.isasyncgen(result) else result

    def __getattr__(self, name: str) -> Any:
        found = getattr(self.target, name)
        return (lambda *arguments, **options: self.finish(found(*arguments, **options))) if callable(found) else found

    def __enter__(self) -> Any:
        return self.__aenter__()

    def __exit__(self, *exception: object) -> None:
        self.__aexit__(*exception)

    def __iter__(self) -> "Bridge":
        return self

    def __next__(self) -> Any:
        try:
            return self.__anext__()
        except StopAsyncIteration:
            raise StopIteration from None


def await_that(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.01)


@pytest.fixture(autouse=True)
def patient_attempts(monkeypatch: pytest.MonkeyPatch) -> None:
    """Otherwise a slow machine causes retries, which put a write in doubt."""
    retry = Transport.retry

    def retry_patiently(transport: Transport, request: Request, *arguments: Any) -> Any:
        request.patience = 20
        return retry(transport, request, *arguments)

    monkeypatch.setattr(Transport, "retry", retry_patiently)


@pytest.fixture(scope="session", params=["blocking", "asyncio"])
def connect(request: pytest.FixtureRequest) -> Iterator[Connect]:
    """Creates a client of one form."""
    if request.param == "blocking":
        yield Trivet
        return
    with contextlib.closing(asyncio.new_event_loop()) as loop:
        thread = threading.Thread(target=loop.run_forever, daemon=True)
        thread.start()
        yield lambda *urls, **options: cast(Trivet, Bridge(AsyncTrivet(*urls, **options), loop))
        loop.call_soon_threadsafe(loop.stop)
        thread.join()


@pytest.fixture(scope="session")
def db(connect: Connect) -> Iterator[Trivet]:
    with connect(timeout=25) as client:
        yield client


@pytest.fixture(scope="session")
def other() -> Iterator[Trivet]:
    with Trivet(timeout=25) as client:
        yield client


@pytest.fixture
def key() -> str:
    """An unused key, which also serves as a prefix."""
    return f"python-tests/{uuid4()}/"
