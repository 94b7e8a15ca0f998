# ruff: noqa: F401
from collections.abc import Callable
from datetime import datetime, timezone
from threading import Event
from uuid import uuid4

from trivet import Lease, LimitExceededError, OutcomeUnknownError, Trivet

db: Trivet
lease: Lease
report: str
score: int
lead: Callable[[Lease], None]
run_job: Callable[[int, Event], None]
serve: Callable[[], None]
