import json
import os
import socket
import traceback
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime, timedelta, timezone
from pathlib import Path
from typing import Any

import pytest
from conftest import Connect, await_that

from trivet import (
    BatchError,
    ConditionFailedError,
    LimitExceededError,
    LockLostError,
    LockTimeoutError,
    NotDoneError,
    Trivet,
)
from trivet._threads import run
from trivet._transport import Request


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
        lambda db: db.put("a", "", if_match=None),
        lambda db: db.delete("a", if_match=None),
        lambda db: db.put("a", "", idempotency_key="mine"),
        lambda db: db.touch("a", None),
        lambda db: db.list("a", limit=0),
        lambda db: db.delete_prefix(""),
        lambda db: db.put_owned("a", "", lease=0.5),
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
def test_a_bad_argument_fails_before_any_request(connect: Connect, call: Callable[[Any], object]) -> None:
    closed = connect()
    closed.close()
    with pytest.raises(NotDoneError) as caught:
        closed.get("a")
    assert caught.value.type == "closed"
    with pytest.raises((ValueError, TypeError)):
        call(closed)


@pytest.mark.parametrize("name", ["urls", "token", "token_file", "cacert", "cert", "key"])
def test_an_error_never_repeats_a_secret(name: str) -> None:
    options: dict[str, Any] = {"urls": "https://a", "cert": "tls.crt", name: "https://ann:s3cret@a:\nport"}
    with pytest.raises(ValueError) as caught:
        Trivet(**options)
    assert "s3cret" not in "".join(traceback.format_exception(caught.value))


def test_the_client_file_serves_only_its_own_cluster(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    urls = Trivet().urls
    (tmp_path / "trivet").mkdir()
    (tmp_path / "trivet/client.json").symlink_to(tmp_path / "real.json")
    (tmp_path / "ann.token").write_text(os.environ.get("TRIVET_TOKEN", "unused") + "\n")
    fields = {"urls": urls, "cacert": os.environ.get("TRIVET_CACERT"), "token_file": "ann.token"}
    (tmp_path / "real.json").write_text(json.dumps(fields))
    monkeypatch.setenv("XDG_CONFIG_HOME", str(tmp_path))
    for name in ("URL", "TOKEN", "CACERT", "CLIENT_FILE"):
        monkeypatch.delenv(f"TRIVET_{name}", raising=False)
    with Trivet(timeout=25) as client:
        assert (client.urls, client.get("python-tests/absent")) == (urls, None)
    assert Trivet(urls[0])._transport.token
    assert Trivet("http://elsewhere")._transport.token is None
    (tmp_path / "real.json").write_text(json.dumps(fields | {"token": "misplaced"}))
    with pytest.raises(ValueError, match="client file"):
        Trivet()


def test_an_update_repeats_after_a_conflict(db: Trivet, other: Trivet, key: str) -> None:
    rivals = [20, 10]

    def add_one(number: int) -> int:
        if rivals:
            other.put_json(key, rivals.pop())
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
    assert list(batch.execute()) == [1] * len(keys)
    assert [entry.key for entry in db.list(key)] == keys
    assert [entry.key for entry in db.list(key, start=keys[1], end=keys[3], reverse=True)] == [keys[2], keys[1]]
    assert list(db.snapshot(key)) == keys
    assert list(db.keys(key, limit=501)) == keys[:501]
    assert (db.count(key), db.count(key, start=keys[500])) == (510, 10)
    assert db.delete_prefix(key, start=keys[500]) == 10
    assert db.count(key) == 500


def test_lists_one_folder(db: Trivet, key: str) -> None:
    db.batch().put(key + "a", "").put(key + "b/1", "").put(key + "b/2", "").put(key + "c", "").execute()
    assert list(db.keys(key, delimiter="/")) == [key + "a", key + "b/", key + "c"]
    assert list(db.keys(key, delimiter="/", reverse=True, limit=2)) == [key + "c", key + "b/"]
    assert [entry.key for entry in db.list(key, delimiter="/", limit=2)] == [key + "a", key + "c"]


def test_a_touch_changes_only_the_expiry(db: Trivet, key: str) -> None:
    assert not db.touch(key, 600)
    written = db.put(key, "x")
    assert written.created
    assert db.touch(key, 600, if_match=written.etag)
    entry = db.get(key)
    assert entry and entry.expires_at and entry.etag == written.etag
    assert list(db.batch().touch(key, 600).touch(key + "absent", 600).execute()) == [True, False]


def test_a_history_has_earlier_versions(db: Trivet, other: Trivet, key: str) -> None:
    run(other._transport.call(Request("PUT", "/v1/history-rules", {"prefix": "python-history/"}), lambda done: None))
    key = f"python-history/{key}"
    db.batch().put(key, "old").delete(key).execute()
    deletion, put, *_ = db.history(key).versions
    assert (deletion.change, deletion.entry, put.change, put.entry and put.entry.text) == ("delete", None, "put", "old")


def test_a_view_shows_whole_transactions(db: Trivet, key: str) -> None:
    a, b = key + "a", key + "b"
    db.put(a, "0")
    with db.view(key) as view:
        first, changes, before = view.snapshot, view.changes(), datetime.now(timezone.utc)
        assert next(changes).keys == {a}
        for _ in range(5):
            db.transaction().increment(a, -1).increment(b).commit()
            change = next(changes)
            assert change.keys == {a, b}
            assert sum(entry.json() for entry in change.snapshot.values()) == 0
        db.batch().touch(b, 600).delete(a).execute()
        assert next(changes).keys == {a}
        assert (view.get(a), first[a].text, view.error) == (None, "0", None)
        assert before < view.current_at
    assert list(changes) == []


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
    results = caught.value.results
    assert (results.sum(key), results.deleted(key), caught.value.errors) == (1, True, {key: results[2]})
    with pytest.raises(ConditionFailedError):
        results.written(key)
    absent, total, refusal, entry, deleted = results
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


def test_a_lock_and_an_owned_key_outlast_their_leases(db: Trivet, key: str) -> None:
    with db.lock("a", prefix=key, lease=8) as first, db.put_owned(key + "owned", "me", lease=8) as owned:
        with pytest.raises(ConditionFailedError):
            db.put_owned(owned.key, "rival")
        with pytest.raises(LockTimeoutError):
            db.lock("a", prefix=key, wait=0)
        with pytest.raises(LockTimeoutError):
            db.lock("a", prefix=key, wait=8.5)
        assert first.held
        db.transaction().if_held(owned).commit()
    assert db.get(owned.key) is None
    assert (first.held, first.lost.is_set()) == (False, False)
    with pytest.raises(ConditionFailedError):
        db.transaction().if_held(first).put(key, "x").commit()


def test_an_owner_leaves_the_value_of_another_writer_alone(db: Trivet, key: str) -> None:
    with pytest.raises(LockLostError), db.put_owned(key, "me", lease=4) as owned:
        db.put(key, "rival")
        await_that(owned.lost.is_set)
    assert db.snapshot(key)[key].text == "rival"


def test_a_semaphore_names_its_holders(db: Trivet, other: Trivet, key: str) -> None:
    with db.lock("a", prefix=key, permits=2), db.lock("a", prefix=key, permits=2, owner="second"):
        with pytest.raises(LockTimeoutError):
            db.lock("a", prefix=key, permits=2, wait=0)
        lock = run(other._transport.call(Request("GET", "/v1/locks/a", {"prefix": key}), lambda reply: reply.json()))
    assert {holder["owner"] for holder in lock["holders"]} == {f"{os.getpid()}@{socket.gethostname()}", "second"}


def test_closing_ends_watches_and_leaves_the_release_to_the_holder(connect: Connect, db: Trivet, key: str) -> None:
    with ThreadPoolExecutor() as threads, connect(timeout=25) as client:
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


def test_a_new_watch_resumes_at_a_position(db: Trivet, key: str) -> None:
    with db.watch(key) as events:
        ready = next(events)
        assert (ready.type, events.poll(0.01)) == ("ready", None)
    db.put(key, "missed")
    with db.watch(key, since=ready.position) as events:
        assert next(event.type for event in events if event.type != "ready") == "put"
    with db.watch(key, since="malformed") as events:
        assert [next(events).type for _ in range(3)] == ["reset", "put", "ready"]
