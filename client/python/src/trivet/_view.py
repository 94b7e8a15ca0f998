from collections.abc import AsyncIterator
from dataclasses import dataclass
from datetime import datetime, timezone

from ._errors import NotDoneError, is_temporary
from ._follower import Follower
from ._reader import Reader
from ._runtime import log
from ._transport import backoff_seconds
from ._values import Entry, Snapshot

# Only the end of a wait shows that a node is paused, or that nothing has changed.
_WAIT = 5
# A snapshot of changing keys holds back their writes, so a view must not ask without a break.
_PAUSE_AFTER_CHANGE = 0.1


@dataclass(frozen=True, slots=True)
class Change:
    """A new state of a view. `keys` were written or have disappeared since the previous change that you got."""

    snapshot: Snapshot
    keys: frozenset[str]


class AsyncView(Follower):
    """A local copy of the keys with a prefix. It never gives up, and keeps its keys during an outage.

    `snapshot` is one moment of the keys. A change replaces that object, so read related keys from the same `snapshot`.
    It has every write from before `current_at`. `error` is the reason why it is not updated at present, or None.
    """

    snapshot: Snapshot
    current_at: datetime

    def __init__(self, reader: Reader, prefix: str) -> None:
        super().__init__(reader._transport, prefix)
        self._reader = reader

    def get(self, key: str) -> Entry | None:
        """Returns the local state of a key, without a request. The key includes the prefix."""
        return self.snapshot.get(key)

    async def changes(self) -> AsyncIterator[Change]:
        """Yields the present state, and then each newer state. If you are slow, it skips the states in between."""
        seen = self.snapshot
        yield Change(seen, frozenset(seen))
        while True:
            await self._until(lambda: self.snapshot is not seen)  # noqa: B023
            if self.closed:
                return
            before, seen = seen, self.snapshot
            if keys := frozenset(key for key in {*before, *seen} if _content(before, key) != _content(seen, key)):
                yield Change(seen, keys)

    async def _start(self) -> "AsyncView":
        await self._refresh(waits=False)
        self._launch()
        return self

    async def _refresh(self, waits: bool) -> None:
        # A node promises only that its answer is newer than the request.
        asked_at = datetime.now(timezone.utc)
        if waits:
            self.snapshot = await self._reader.wait_for_change(self.snapshot, wait=_WAIT)
        else:
            self.snapshot = await self._reader.snapshot(self.prefix)
        self.current_at, self.error = asked_at, None
        self._notify()

    async def _follow(self) -> None:
        failures = 0
        while not self.closed:
            known = self.snapshot
            try:
                # After a failure, a wait would delay the news that the view is current again.
                await self._refresh(waits=not failures)
                failures = 0
                await self._pause(0 if self.snapshot is known else _PAUSE_AFTER_CHANGE)
            except NotDoneError as error:
                if not self.closed:
                    log.warning("The view of %r keeps its old state after a failure: %s", self.prefix, error)
                    self.error = error
                failures += 1
                await self._pause(backoff_seconds(failures + 4, longest=2 if is_temporary(error) else 30))


def _content(snapshot: Snapshot, key: str) -> object:
    """A touch is not a change. The value counts too, because a new cluster can repeat the ETags of an old one."""
    entry = snapshot.get(key)
    return entry and (entry.etag, entry.value)
