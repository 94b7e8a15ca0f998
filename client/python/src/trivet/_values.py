import base64
import json
import math
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any
from urllib.parse import quote

Duration = float | timedelta
Json = dict[str, Any]


@dataclass(frozen=True, slots=True)
class WriteResult:
    """The state of a key after a put. Pass `etag` as `if_match` to replace exactly this value."""

    etag: str
    version: int
    created: bool


@dataclass(frozen=True, slots=True)
class Entry:
    """A key with its value. The `repr` leaves out the value, which may be large or secret."""

    key: str
    value: bytes = field(repr=False)
    etag: str
    version: int
    content_type: str | None
    expires_at: datetime | None
    # The ETag and the version already tell states apart, so comparisons ignore these fields.
    modified_at: datetime | None = field(default=None, compare=False)
    fencing_number: int | None = field(default=None, compare=False)

    @property
    def text(self) -> str:
        return self.value.decode()

    def json(self) -> Any:
        return json.loads(self.value)


class Snapshot(dict[str, Entry]):
    """The entries of one moment, by key."""

    etag: str
    _query: Json


@dataclass(frozen=True, slots=True)
class Version:
    """A key after one change, such as "put" or "expire". It has no entry if it was absent, a lock or above 32 KiB."""

    change: str
    time: datetime
    user: str | None
    entry: Entry | None


@dataclass(frozen=True, slots=True)
class History:
    """Has every change after `complete_since`, newest first. It is `truncated` if older versions were dropped."""

    versions: list[Version]
    complete_since: datetime
    truncated: bool


def history_of(key: str, answer: Json) -> History:
    def version_of(item: Json) -> Version:
        entry = entry_of({**item, "key": key}) if "value" in item else None
        return Version(item["change"], _parse_time(item["time"]), item.get("user"), entry)

    versions = [version_of(item) for item in answer["versions"]]
    return History(versions, _parse_time(answer["complete_since"]), answer["truncated"])


def entry_of(item: Json) -> Entry:
    value = item["value"]
    data = value["text"].encode() if "text" in value else base64.b64decode(value["base64"])
    return Entry(
        item["key"],
        data,
        item["etag"],
        item["version"],
        item.get("type"),
        time_of(item.get("expires_at")),
        time_of(item.get("modified_at")),
        item.get("fencing_number"),
    )


def time_of(text: str | None) -> datetime | None:
    return _parse_time(text) if text else None


def _parse_time(text: str) -> datetime:
    return datetime.fromisoformat(text.replace("Z", "+00:00"))


def to_json(value: object) -> bytes:
    return json.dumps(value, ensure_ascii=False, allow_nan=False, separators=(",", ":")).encode()


def path_segment(key: str) -> str:
    """Encodes slashes and dots too, because proxies rewrite paths such as /../."""
    return quote(key, safe="").replace(".", "%2E")


def key_path(key: str) -> str:
    return f"/v1/kv/{path_segment(key)}"


def check_key(key: str, name: str = "key", shortest: int = 1) -> str:
    if not isinstance(key, str):
        raise TypeError(f"{name} must be a str, not {type(key).__name__}.")
    if not shortest <= len(key.encode()) <= 1024:
        raise ValueError(f"{name} must have {shortest} to 1,024 bytes of UTF-8.")
    return key


def check_integer(number: int, name: str) -> int:
    if not isinstance(number, int) or isinstance(number, bool):
        raise TypeError(f"{name} must be an int, not {type(number).__name__}.")
    if not -(2**63) <= number < 2**63:
        raise ValueError(f"{name} must fit into 64 bits.")
    return number


def check_header(text: str, name: str) -> str:
    if not (isinstance(text, str) and text.strip() and text.isascii() and text.isprintable()):
        raise ValueError(f"{name} must be a str of printable ASCII characters, and not empty.")
    return text


def check_seconds(duration: Duration, name: str, shortest: float) -> float:
    seconds = duration.total_seconds() if isinstance(duration, timedelta) else duration
    if not isinstance(seconds, int | float):
        raise TypeError(f"{name} must be a number of seconds or a timedelta, not {type(duration).__name__}.")
    if not shortest <= seconds < math.inf:
        raise ValueError(f"{name} must be finite, and at least {shortest} s.")
    return seconds


def format_seconds(seconds: float) -> str:
    return f"{round(seconds * 1000)}ms"
