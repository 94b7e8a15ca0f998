import base64
import re
from abc import ABC, abstractmethod
from dataclasses import dataclass, field
from types import EllipsisType
from typing import Any, Generic, TypeVar, cast

from ._certainty import Certainty, ClusterClock, check_idempotency_key
from ._runtime import Response
from ._transport import Request, Transport
from ._values import (
    Duration,
    Json,
    WriteResult,
    check_header,
    check_integer,
    check_key,
    check_seconds,
    entry_of,
    format_seconds,
    key_path,
    to_json,
)

Put = TypeVar("Put")
Existed = TypeVar("Existed")
Sum = TypeVar("Sum")


@dataclass(slots=True)
class Operation:
    """A checked operation. Its fields and conditions have the names that a batch uses."""

    name: str
    key: str
    fields: Json = field(default_factory=dict)
    conditions: dict[str, str] = field(default_factory=dict)
    idempotency_key: str | None = None
    value: bytes | None = None

    def __post_init__(self) -> None:
        check_key(self.key)
        check_idempotency_key(self.idempotency_key)

    def encode(self) -> Json:
        value = {} if self.value is None else {"value": {"base64": base64.b64encode(self.value).decode()}}
        return {"op": self.name, "key": self.key, **self.fields, **value}

    def decode(self, result: Json) -> Any:
        match self.name:
            case "get":
                return None if result["status"] == 404 else entry_of(result)
            case "put":
                return WriteResult(result["etag"], result["version"], result["status"] == 201)
            case "delete" | "touch":
                return result["status"] != 404
            case _:
                return result["counter"]

    def request(self, clock: ClusterClock) -> Request:
        """Returns the request for this write alone."""
        method = {"put": "PUT", "delete": "DELETE"}.get(self.name, "POST")
        request = Request(method, key_path(self.key), dict(self.fields), self.value)
        request.headers = {name.replace("_", "-"): etag for name, etag in self.conditions.items()}
        request.certainty = Certainty(True, self.idempotency_key).with_key(clock.new_key())
        match self.name:
            case "put":
                request.headers["Content-Type"] = request.query.pop("type")
            case "increment":
                request.query["increment"] = request.query.pop("by")
            case "touch":
                request.query["touch"] = ""
        return request

    async def send(self, transport: Transport) -> WriteResult | bool | int:
        request = self.request(transport.clock)
        match self.name:
            case "put":
                return await transport.call(request, _write_result_of)
            case "increment":
                return await transport.call(request, lambda response: int(response.data))
            case "touch":
                return bool(await transport.call_unless_absent(request, _write_result_of))
            case _:
                return bool(await transport.call_unless_absent(request, _is_deleted))


class Writes(ABC, Generic[Put, Existed, Sum]):
    """The writes that a client runs at once, and that a batch or a transaction collects.

    To repeat a write after an `OutcomeUnknownError`, pass the error's `idempotency_key` with the same arguments.
    """

    @abstractmethod
    def _submit(self, operation: Operation) -> Any: ...

    def put(
        self,
        key: str,
        value: str | bytes,
        *,
        ttl: Duration | None = None,
        if_match: str | EllipsisType = ...,
        if_absent: bool = False,
        content_type: str | None = None,
        idempotency_key: str | None = None,
    ) -> Put:
        """Stores text or bytes. The key expires after `ttl` seconds; a put without `ttl` clears the expiry."""
        operation = put_of(key, value, ttl, content_type, conditions(if_match, if_absent), idempotency_key)
        return cast(Put, self._submit(operation))

    def put_json(
        self,
        key: str,
        value: Any,
        *,
        ttl: Duration | None = None,
        if_match: str | EllipsisType = ...,
        if_absent: bool = False,
        idempotency_key: str | None = None,
    ) -> Put:
        """Stores a value as JSON, with the options of `put`."""
        put = put_of(key, to_json(value), ttl, "application/json", conditions(if_match, if_absent), idempotency_key)
        return cast(Put, self._submit(put))

    def delete(self, key: str, *, if_match: str | EllipsisType = ..., idempotency_key: str | None = None) -> Existed:
        """Deletes a key. The result says whether the key existed."""
        return cast(Existed, self._submit(Operation("delete", key, {}, conditions(if_match), idempotency_key)))

    def increment(
        self,
        key: str,
        by: int = 1,
        *,
        min: int | None = None,
        max: int | None = None,
        ttl: Duration | None = None,
        if_match: str | EllipsisType = ...,
        if_absent: bool = False,
        idempotency_key: str | None = None,
    ) -> Sum:
        """Adds to a counter, unless the sum passes `min` or `max`. A new counter starts at 0, and gets the `ttl`."""
        limits = {name: check_integer(limit, name) for name, limit in (("min", min), ("max", max)) if limit is not None}
        if min is not None and max is not None and min > max:
            raise ValueError("min must not exceed max.")
        fields = {"by": check_integer(by, "by"), **limits, **expiry(ttl)}
        operation = Operation("increment", key, fields, conditions(if_match, if_absent), idempotency_key)
        return cast(Sum, self._submit(operation))


class WritesWithTouch(Writes[Put, Existed, Sum]):
    """Adds the write that a transaction cannot have."""

    def touch(
        self, key: str, ttl: Duration, *, if_match: str | EllipsisType = ..., idempotency_key: str | None = None
    ) -> Existed:
        """Sets a new expiry, and keeps the value and its ETag. The result says whether the key existed."""
        fields = {"ttl": format_seconds(check_seconds(ttl, "ttl", 0.001))}
        return cast(Existed, self._submit(Operation("touch", key, fields, conditions(if_match), idempotency_key)))


def put_of(
    key: str,
    value: str | bytes,
    ttl: Duration | None,
    content_type: str | None,
    conditions: dict[str, str],
    idempotency_key: str | None = None,
) -> Operation:
    if isinstance(value, str):
        data, default_type = value.encode(), "text/plain; charset=utf-8"
    elif isinstance(value, bytes | bytearray | memoryview):
        data, default_type = bytes(value), "application/octet-stream"
    else:
        raise TypeError(f"value must be a str or bytes, not {type(value).__name__}. Use put_json for other values.")
    fields = {"type": check_header(content_type or default_type, "content_type"), **expiry(ttl)}
    return Operation("put", key, fields, conditions, idempotency_key, data)


def expiry(ttl: Duration | None) -> Json:
    return {} if ttl is None else {"ttl": format_seconds(check_seconds(ttl, "ttl", 0.001))}


def check_etag(etag: str) -> str:
    if etag is None:
        raise TypeError("if_match must not be None. If get has found no entry, write with if_absent=True.")
    if not re.fullmatch(r'\*|"[^"]+"', check_header(etag, "if_match")):
        raise ValueError('if_match must be "*", or an ETag with its quotes, as in Entry.etag.')
    return etag


def conditions(if_match: str | EllipsisType = ..., if_absent: bool = False) -> dict[str, str]:
    """The default is not None, because `if_match=entry and entry.etag` would then write without any condition."""
    if isinstance(if_match, EllipsisType):
        return {"if_none_match": "*"} if if_absent else {}
    if if_absent:
        raise ValueError("if_match and if_absent cannot both hold.")
    return {"if_match": check_etag(if_match)}


def _is_deleted(response: Response) -> bool:
    if response.status != 204:
        raise ValueError("This is not the answer of a node, but perhaps the login page of a proxy.")
    return True


def _write_result_of(response: Response) -> WriteResult:
    return WriteResult(response.headers["ETag"], int(response.headers["Trivet-Version"]), response.status == 201)
