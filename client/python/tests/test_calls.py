import traceback
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from typing import Any

import pytest

from trivet import BatchError, ConditionFailedError, LimitExceededError, LockTimeoutError, NotDoneError, Trivet


def test_values_keep_their_form(db: Trivet, key: str) -> None:
    db.put(key + "bytes", b"\xff\0")
    db.put(key + "empty", "")
    db.put_json(key + "json", {"big": 2**63})
    db.put(key + "text", "größe", ttl=timedelta(hours=1))
    entries = binary, empty, document, text = list(db.list(key))
    assert (binary.value, empty.text, document.json(), text.text) == (b"\xff\0", "", {"big": 2**63}, "größe")
    assert document.content_type == "application/json"
    assert text.expires_at and not binary.expires_at
    assert [db.get(entry.key) for entry in entries] == entries
    read = db.get(text.key)
    assert read and read.modified_at and read.fencing_number
    assert (read.modified_at, read.fencing_number) == (text.modified_at, text.fencing_number)


@pytest.mark.parametrize("name", ["user#42", "a b", "..", ".", "a/../b", "/a//", "?%41+&", "ü🔑\n", "a/increment"])
def test_any_key_works(db: Trivet, name: str) -> None:
    db.put(name, "1", if_absent=True, ttl=600)
    assert db.increment(name) == 2
    assert db.snapshot(name)[name] == db.get(name)
    with db.lock(name, prefix="python-tests/") as lease:
        db.transaction().if_held(lease).commit()
    assert db.delete(name)
    assert db.get(name) is None


def test_conditions_and_limits(db: Trivet, key: str) -> None:
    old = db.put(key, "1", if_absent=True)
    assert db.put(key, "2", if_match=old.etag).version == 2
    with pytest.raises(ConditionFailedError):
        db.put(key, "3", if_absent=True)
    with pytest.raises(ConditionFailedError):
        db.increment(key, if_match=old.etag)
    with pytest.raises(ConditionFailedError):
        db.delete(key, if_match=old.etag)
    with pytest.raises(LimitExceededError):
        db.increment(key, -3, min=0)
    assert db.increment(key, -2, min=0) == 0
    assert [db.delete(key), db.delete(key)] == [True, False]


@pytest.mark.parametrize(
    "call",
    [
        lambda db: db.get(""),
        lambda db: db.get("ü" * 513),
        lambda db: db.get("\ud800"),
        lambda db: db.list(b"a"),
        lambda db: db.put("a", 1),
        lambda db: db.put("a", "", ttl=0),
        lambda db: db.put("a", "", if_match="unquoted"),
        lambda db: db.put("a", "", content_type="a\r\nb"),
        lambda db: db.put_json("a", float("nan")),
        lambda db: db.increment("a", 1.5),
        lambda db: db.batch().increment("a", 2**63),
        lambda db: db.update("a", str, ttl=-1),
        lambda db: db.transaction().delete("a").increment("a"),
        lambda db: db.lock("a", lease=0.5),
        lambda db: Trivet([]),
        lambda db: Trivet("localhost:8000"),
        lambda db: Trivet("https://a,http://b"),
        lambda db: Trivet("https://a", cacert="missing.crt"),
    ],
)
def test_a_bad_argument_fails_before_any_request(call: Callable[[Any], object]) -> None:
    closed = Trivet()
    closed.close()
    with pytest.raises(NotDoneError) as caught:
        closed.get("a")
    assert caught.value.type == "closed"
    with pytest.raises((ValueError, TypeError)):
        call(closed)


@pytest.mark.parametrize("name", ["urls", "token", "cacert", "cert", "key"])
def test_an_error_never_repeats_a_secret(name: str) -> None:
    options: dict[str, Any] = {"urls": "https://a", "cert": "tls.crt", name: "https://ann:s3cret@a:\nport"}
    with pytest.raises(ValueError) as caught:
        Trivet(**options)
    assert "s3cret" not in "".join(traceback.format_exception(caught.value))


def test_an_update_repeats_after_a_conflict(db: Trivet, key: str) -> None:
    rivals = [20, 10]

    def add_one(number: int) -> int:
        if rivals:
            db.put_json(key, rivals.pop())
        return number + 1

    assert db.update(key, add_one, default=0, ttl=600) == 21
    with pytest.raises(ValueError, match="expiry"):
        db.update(key, add_one)
    with pytest.raises(TypeError, match="None"):
        db.update(key, lambda number: None, ttl=600)
    assert db.snapshot(key)[key].json() == 21


def test_batches_and_lists_span_several_requests(db: Trivet, key: str) -> None:
    keys = [f"{key}{number:03}" for number in range(510)]
    batch = db.batch()
    for name in keys:
        batch.increment(name)
    assert batch.execute() == [1] * len(keys)
    assert [entry.key for entry in db.list(key)] == keys
    assert [entry.key for entry in db.list(key, start=keys[1], end=keys[3], reverse=True)] == [keys[2], keys[1]]
    assert list(db.snapshot(key)) == keys


def test_waits_until_a_snapshot_changes(db: Trivet, key: str) -> None:
    known = db.snapshot(key)
    assert known.etag
    assert db.wait_for_change(known, wait=0.1) is known
    db.put(key, "1")
    changed = db.wait_for_change(known)
    assert changed[key].text == "1"
    assert changed.etag == db.snapshot(key).etag != known.etag


def test_a_batch_keeps_its_order_and_reports_each_outcome(db: Trivet, key: str) -> None:
    with pytest.raises(BatchError) as caught:
        db.batch().get(key).increment(key).put(key, "x", if_absent=True).get(key).delete(key).execute()
    absent, total, refusal, entry, deleted = caught.value.results
    assert (absent, total, type(refusal), entry.text, deleted) == (None, 1, ConditionFailedError, "1", True)


def test_a_transaction_does_everything_or_nothing(db: Trivet, key: str) -> None:
    other = key + "other"
    assert db.transaction().if_absent(key).increment(key, 5).commit()[:] == [5]
    with pytest.raises(LimitExceededError):
        db.transaction().put(other, "x").increment(key, -6, min=0).commit()
    with pytest.raises(ConditionFailedError):
        db.transaction().put(other, "x").put(key, "x", if_absent=True).commit()
    entry, absent = db.transaction().if_present(key).if_version(key, 1).get(key).get(other).commit()
    assert (entry.text, absent) == ("5", None)


def test_a_lock_outlasts_its_lease(db: Trivet, key: str) -> None:
    with db.lock("a", prefix=key, lease=8) as first:
        with pytest.raises(LockTimeoutError):
            db.lock("a", prefix=key, wait=0)
        with pytest.raises(LockTimeoutError):
            db.lock("a", prefix=key, wait=8.5)
        assert first.held
    assert (first.held, first.lost.is_set()) == (False, False)
    with pytest.raises(ConditionFailedError):
        db.transaction().if_held(first).put(key, "x").commit()


def test_closing_ends_watches_and_leaves_the_release_to_the_holder(db: Trivet, key: str) -> None:
    with ThreadPoolExecutor() as threads, Trivet(timeout=25) as client:
        lease = client.lock("a", prefix=key, lease=600)
        waiter = threads.submit(client.lock, "a", prefix=key, lease=600)
        events = threads.submit(list, client.watch(key + "quiet/"))
    assert events.exception() is None
    assert isinstance(waiter.exception(), NotDoneError)
    assert lease.lost.is_set()
    db.transaction().if_held(lease).put(key, "still locked").commit()
    lease.release()
    with db.lock("a", prefix=key, wait=30) as successor:
        assert successor.fencing_number > lease.fencing_number


def test_a_watch_reports_large_values_and_expiry(db: Trivet, key: str) -> None:
    with db.watch(key) as events:
        db.put(key, "x" * 100_000)
        assert next(event.entry for event in events if event.entry).text == "x" * 100_000
        db.put(key, "x", ttl=0.1)
        assert next(event.key for event in events if event.type == "expire") == key
    assert list(events) == []
