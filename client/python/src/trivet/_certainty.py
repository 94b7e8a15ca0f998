import re
import secrets
import time
from uuid import UUID

from ._errors import NotDoneError, OutcomeUnknownError, TrivetError

# The leader stores these answers under the idempotency key, so they hold for every attempt of a write.
_LEADER_DECISIONS = {
    "precondition-failed",
    "no-such-key",
    "not-a-number",
    "limit-exceeded",
    "not-at-home",
    "needs-home",
    "idempotency-key-reused",
}


class ClusterClock:
    """Follows the cluster's time, so that a wrong clock on this machine does no harm."""

    offset = 0.0

    def new_key(self, after_millis: int = 0) -> str:
        """Returns a version 7 UUID."""
        millis = max(int((time.time() + self.offset) * 1000), after_millis + 1)
        return str(UUID(int=millis << 80 | 7 << 76 | secrets.randbits(12) << 64 | 2 << 62 | secrets.randbits(62)))


class Certainty:
    """Holds the idempotency key of an operation, and knows whether any attempt may have been applied."""

    def __init__(self, writes: bool, key: str | None = None) -> None:
        self.writes = writes
        self.key = key
        self.in_doubt = False

    def add_doubt(self) -> None:
        self.in_doubt = self.writes

    def note(self, problem: TrivetError) -> None:
        # A proxy may send a 503 after it has forwarded the request, so only the refusal of a node is certain.
        refused_by_node = problem.status in (503, 507) and problem.details
        if 200 <= problem.status < 300 or (problem.status >= 500 and not refused_by_node):
            self.add_doubt()

    def renew_key(self, problem: TrivetError, clock: ClusterClock, node_time: float | None) -> bool:
        """Replaces a key whose time was rejected, unless the write could then be applied twice."""
        if problem.type not in ("idempotency-key-too-old", "idempotency-key-from-the-future"):
            return False
        newest = problem.details.get("newest_time_ms", 0)
        if node_time is not None:
            # The node's time is rounded down to seconds, so a busy key must not set the clock back.
            offset = node_time - time.time()
            clock.offset = max(clock.offset, offset) if newest else offset
        if not self.in_doubt:
            self.key = clock.new_key(newest)
        return not self.in_doubt

    def failure(self, problem: NotDoneError) -> TrivetError:
        if not self.in_doubt or problem.type in _LEADER_DECISIONS:
            return problem
        # A node's verdict and advice hold only for one attempt.
        reason = re.sub(r" Nothing was changed.*", "", str(problem))
        message = f"The write may have been applied, or may still be. Read the data to check. The cause: {reason}"
        return OutcomeUnknownError(message, problem.type, problem.status, problem.details)
