import time
from collections import deque
from itertools import islice
from typing import Any, TypeVar, cast

from ._certainty import Certainty
from ._errors import NotDoneError, OutcomeUnknownError, TrivetError, is_temporary, problem_of
from ._operations import Operation, WritesWithTouch
from ._results import Results
from ._runtime import Response
from ._transport import SHORTEST_ATTEMPT, Request, Transport, node_time
from ._values import Json, to_json

Builder = TypeVar("Builder")

_ROUND_OPERATIONS = 250
_ROUND_BYTES = 1 << 20


class BatchError(TrivetError):
    """Some operations of a batch have failed. `results` has the result or the error of each operation."""

    results: Results
    errors: dict[str, TrivetError]
    """The first error of each key that has one."""


class BatchBuilder(WritesWithTouch[Builder, Builder, Builder]):
    """Collects operations to send them in few requests. Each succeeds or fails on its own."""

    def __init__(self, transport: Transport) -> None:
        self._transport = transport
        self._operations: list[Operation] = []
        self._executed = False

    def _check_not_executed(self) -> None:
        if self._executed:
            raise ValueError("This batch was already executed. Create another batch.")

    def _submit(self, operation: Operation) -> Builder:
        self._check_not_executed()
        self._operations.append(operation)
        return cast(Builder, self)

    def get(self, key: str) -> Builder:
        return self._submit(Operation("get", key))

    async def _execute(self) -> Results:
        self._check_not_executed()
        self._executed, operations = True, self._operations
        results = Results(operations, await _Rounds(self._transport, operations).run())
        errors = {index: result for index, result in enumerate(results) if isinstance(result, TrivetError)}
        if errors:
            message = f"{len(errors)} of {len(results)} operations have failed, and the others are done."
            error = BatchError(f"{message} The attribute 'results' has each outcome.", "batch-failed")
            error.results, error.errors = results, {}
            for index, failure in errors.items():
                error.errors.setdefault(operations[index].key, failure)
            raise error from errors[min(errors)]
        return results


class AsyncBatch(BatchBuilder["AsyncBatch"]):
    async def execute(self) -> Results:
        """Returns the result of each operation, as from a single call. Raises a `BatchError` if any has failed."""
        return await self._execute()


class _Rounds:
    """A round has at most one operation for each key. Otherwise a retry could run after its successor."""

    def __init__(self, transport: Transport, operations: list[Operation]) -> None:
        self._transport = transport
        self._operations = operations
        self._certainties = [Certainty(each.name != "get", each.idempotency_key) for each in operations]
        self._results: dict[int, Any] = {}
        self._last_problem = NotDoneError("No node has completed the operation in time.", "unreachable")
        self._queues: dict[str, deque[int]] = {}
        for index, operation in enumerate(operations):
            self._queues.setdefault(operation.key, deque()).append(index)

    async def run(self) -> list[Any]:
        progress_at, failures = time.monotonic(), 0
        try:
            while self._queues:
                left = progress_at + self._transport.timeout - time.monotonic()
                if failures and left < SHORTEST_ATTEMPT:
                    raise self._last_problem
                finished = len(self._results)
                await self._send(self._next_round(), left, patience=2 ** min(failures, 4))
                if len(self._results) > finished:
                    progress_at, failures = time.monotonic(), 0
                else:
                    failures += 1
                    await self._transport.back_off(failures)
        except NotDoneError as problem:
            for index, certainty in enumerate(self._certainties):
                self._results.setdefault(index, certainty.failure(problem))
        return [self._results[index] for index in range(len(self._operations))]

    def _next_round(self) -> list[int]:
        indexes: list[int] = []
        size = 0
        for queue in islice(self._queues.values(), _ROUND_OPERATIONS):
            size += len(self._operations[queue[0]].value or b"")
            if indexes and size > _ROUND_BYTES:
                break
            indexes.append(queue[0])
        return indexes

    async def _send(self, indexes: list[int], timeout: float, patience: float) -> None:
        def decode(response: Response) -> tuple[dict[int, Any], float | None]:
            answers = zip(indexes, response.json()["results"], strict=True)
            return {index: self._decode(index, answer) for index, answer in answers}, node_time(response)

        body = to_json({"operations": [self._encode(index) for index in indexes]})
        request = Request("POST", "/v1/batch", body=body, certainty=Certainty(writes=True), patience=patience)
        try:
            results, now = await self._transport.retry(request, decode, timeout)
        finally:
            if request.certainty.in_doubt:
                for index in indexes:
                    self._certainties[index].add_doubt()
        for index, result in results.items():
            if not isinstance(result, NotDoneError):
                self._finish(index, result)
                continue
            certainty = self._certainties[index]
            certainty.note(result)
            is_response_full = result.status == 413 and not certainty.writes
            if is_temporary(result):
                self._last_problem = result
                self._transport.nodes.avoid(request.sent_to)
            elif not is_response_full and not certainty.renew_key(result, self._transport.clock, now):
                self._finish(index, certainty.failure(result))

    def _encode(self, index: int) -> Json:
        operation, certainty = self._operations[index], self._certainties[index]
        if not certainty.writes:
            return operation.encode()
        certainty.with_key(self._transport.clock.new_key())
        return {**operation.encode(), **operation.conditions, "idempotency_key": certainty.key}

    def _decode(self, index: int, answer: Json) -> Any:
        if answer["status"] < 300 or answer["status"] == 404:
            return self._operations[index].decode(answer)
        return problem_of(answer["status"], answer["problem"])

    def _finish(self, index: int, result: Any) -> None:
        key = self._operations[index].key
        queue = self._queues[key]
        self._results[queue.popleft()] = result
        while queue and isinstance(result, OutcomeUnknownError):
            skipped = NotDoneError("An earlier write to this key has an unknown outcome.", "skipped")
            index = queue.pop()
            self._results[index] = self._certainties[index].failure(skipped)
        if not queue:
            del self._queues[key]
