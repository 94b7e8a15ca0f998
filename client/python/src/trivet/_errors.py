from typing import Any

_URN = "urn:trivet:problem:"


class TrivetError(Exception):
    """A call has failed. `type` names the cause, and `details` has the fields of the server's error, if any."""

    def __init__(self, message: str, type: str = "", status: int = 0, details: dict[str, Any] | None = None) -> None:
        super().__init__(message)
        self.type = type
        self.status = status
        self.details = details or {}


class NotDoneError(TrivetError):
    """The call has changed nothing, and never will. You can safely call again."""


class ConditionFailedError(NotDoneError):
    """A condition did not hold. For a transaction, `details["failed_condition"]` is its position."""


class LimitExceededError(NotDoneError):
    """An increment would have passed its `min` or `max`."""


class LockTimeoutError(NotDoneError):
    """Others have held the lock for the whole wait."""


class DiskFullError(NotDoneError):
    """The cluster's disks or a quota are full. A retry fails too, until somebody makes room."""

    @property
    def quota(self) -> str | None:
        """The prefix whose quota is full, or None if the disks are full."""
        return self.details.get("quota")


class OutcomeUnknownError(TrivetError):
    """The write may have been applied, or may still be. Repeat it with `idempotency_key` to apply it at most once."""

    idempotency_key: str | None = None


class LockLostError(TrivetError):
    """The lease was lost before its `with` block ended, so the block's work may have overlapped with another holder."""


_CLASSES = {
    "precondition-failed": ConditionFailedError,
    "limit-exceeded": LimitExceededError,
    "lock-timeout": LockTimeoutError,
    "disk-full": DiskFullError,
}


def problem_of(status: int, body: object) -> NotDoneError:
    """Returns the failure of one attempt. `Certainty` decides what it means for the whole call."""
    if isinstance(body, dict) and str(body.get("type")).startswith(_URN):
        name = body["type"].removeprefix(_URN)
        return _CLASSES.get(name, NotDoneError)(body.get("detail", name), name, status, body)
    # A node and most proxies answer plain HTTP on an HTTPS port with a text.
    if status == 400 and isinstance(body, bytes) and b"HTTPS" in body:
        return NotDoneError("The port serves only HTTPS. Use https:// in its URL.", "unexpected-response", status)
    message = f"The response with the status {status} is not from Trivet. Check the URL, its scheme and any proxy."
    return NotDoneError(message, "unexpected-response", status)


def closed_error() -> NotDoneError:
    return NotDoneError("The client is closed.", "closed")


def is_temporary(error: TrivetError) -> bool:
    is_server_fault = error.status >= 500 and error.type != "disk-full"
    return is_server_fault or error.status in (408, 429) or error.type == "unreachable"
