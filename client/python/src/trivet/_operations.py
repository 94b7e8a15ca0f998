import base64
import re
from abc import ABC, abstractmethod
from dataclasses import dataclass, field
from typing import Any, Generic, TypeVar, cast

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
    to_json,
)

Put = TypeVar("Put")
Deleted = TypeVar("Deleted")
Sum = TypeVar("Sum")


@dataclass(slots=True)
class Operation:
    """A checked operation. Its fields and conditions have the names that a batch uses."""

    name: str
    key: str
    fields: Json = field(default_factory=dict)
    conditions: dict[str, str] = field(default_factory=dict)
    value: bytes | None = None

    def __post_init__(self) -> None:
        check_key(self.key)

    def encode(self) -> Json:
        value = {} if self.value is None else {"value": {"base64": base64.b64encode(self.value).decode()}}
        return {"op": self.name, "key": self.key, **self.fields, **value}

    def decode(self, result: Json) -> Any:
        match self.name:
            case "get":
                return None if result["status"] == 404 else entry_of(result)
            case "put":
                return WriteResult(result["etag"], result["version"])
            case "delete":
                return result["status"] != 404
            case _:
                return result["counter"]


class Writes(ABC, Generic[Put, Deleted, Sum]):
    """The writes that a client runs at once, and that a batch or a transaction collects."""

    @abstractmethod
    def _submit(self, operation: Operation) -> Any: ...

    def put(
        self,
        key: str,
        value: str | bytes,
        *,
        ttl: Duration | None = None,
        if_match: str | None = None,
        if_absent: bool = False,
        content_type: str | None = None,
    ) -> Put:
        """Stores text or bytes. The key expires after `ttl` seconds; a put without `ttl` clears the expiry."""
        if isinstance(value, str):
            data, default_type = value.encode(), "text/plain; charset=utf-8"
        elif isinstance(value, bytes | bytearray | memoryview):
            data, default_type = bytes(value), "application/octet-stream"
        else:
            raise TypeError(f"value must be a str or bytes, not {type(value).__name__}. Use put_json for other values.")
        fields = {"type": check_header(content_type or default_type, "content_type"), **expiry(ttl)}
        return cast(Put, self._submit(Operation("put", key, fields, _conditions(if_match, if_absent), data)))

    def put_json(
        self, key: str, value: Any, *, ttl: Duration | None = None, if_match: str | None = None, if_absent: bool = False
    ) -> Put:
        """Stores a value as JSON, with the options of `put`."""
        data = to_json(value)
        return self.put(key, data, ttl=ttl, if_match=if_match, if_absent=if_absent, content_type="application/json")

    def delete(self, key: str, *, if_match: str | None = None) -> Deleted:
        """Deletes a key. The result says whether the key existed."""
        return cast(Deleted, self._submit(Operation("delete", key, conditions=_conditions(if_match, False))))

    def increment(
        self,
        key: str,
        by: int = 1,
        *,
        min: int | None = None,
        max: int | None = None,
        ttl: Duration | None = None,
        if_match: str | None = None,
        if_absent: bool = False,
    ) -> Sum:
        """Adds to a counter, unless the sum passes `min` or `max`. A new counter starts at 0, and gets the `ttl`."""
        limits = {name: check_integer(limit, name) for name, limit in (("min", min), ("max", max)) if limit is not None}
        if min is not None and max is not None and min > max:
            raise ValueError("min must not exceed max.")
        fields = {"by": check_integer(by, "by"), **limits, **expiry(ttl)}
        return cast(Sum, self._submit(Operation("increment", key, fields, _conditions(if_match, if_absent))))


def expiry(ttl: Duration | None) -> Json:
    return {} if ttl is None else {"ttl": format_seconds(check_seconds(ttl, "ttl", 0.001))}


def check_etag(etag: str) -> str:
    if not re.fullmatch(r'\*|"[^"]+"', check_header(etag, "if_match")):
        raise ValueError('if_match must be "*", or an ETag with its quotes, as in Entry.etag.')
    return etag


def _conditions(if_match: str | None, if_absent: bool) -> dict[str, str]:
    if if_match is None:
        return {"if_none_match": "*"} if if_absent else {}
    if if_absent:
        raise ValueError("if_match and if_absent cannot both hold.")
    return {"if_match": check_etag(if_match)}
