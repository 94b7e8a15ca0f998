import itertools
import os
import socket
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any
from unittest import mock

import pytest
from conftest import Connect, Proxy, await_that

from trivet import BatchError, DiskFullError, LockLostError, NotDoneError, OutcomeUnknownError, Trivet
from trivet._lease import KeyLease
from trivet._transport import Request


@pytest.mark.parametrize("fault", [None, 502, 503])
def test_a_write_counts_once_after_a_lost_answer(proxied: Trivet, proxy: Proxy, key: str, fault: int | None) -> None:
    proxy.faults = iter([fault])
    assert proxied.increment(key) == 1
    proxy.faults = iter([fault])
    assert list(proxied.batch().increment(key).increment(key).execute()) == [2, 3]
    proxy.faults = iter([fault])
    result = proxied.transaction().get(key).increment(key).commit()
    assert result.replayed
    assert repr(result).startswith("Results([<lost>, ")
    with pytest.raises(LookupError, match="was committed"):
        list(result)
    assert proxied.increment(key) == 5


@pytest.mark.parametrize("fault", [None, 503])
def test_a_refused_retry_leaves_the_outcome_unknown(proxied: Trivet, proxy: Proxy, key: str, fault: int | None) -> None:
    proxy.faults = itertools.chain([fault], itertools.repeat(403))
    with pytest.raises(OutcomeUnknownError):
        proxied.increment(key)
    proxy.faults = itertools.chain([fault], itertools.repeat(403))
    with pytest.raises(NotDoneError):
        proxied.get(key)
    proxy.faults = itertools.chain([fault], itertools.repeat(403))
    with pytest.raises(BatchError) as caught:
        proxied.batch().increment(key).increment(key).execute()
    assert [type(result) for result in caught.value.results] == [OutcomeUnknownError, NotDoneError]


def test_a_later_call_resolves_an_unknown_outcome(proxied: Trivet, proxy: Proxy, db: Trivet, key: str) -> None:
    def key_in_doubt(write: Callable[[], object]) -> str:
        proxy.faults = iter([None, 403])
        with pytest.raises((OutcomeUnknownError, BatchError)) as caught:
            write()
        error = caught.value.errors[key] if isinstance(caught.value, BatchError) else caught.value
        assert isinstance(error, OutcomeUnknownError) and error.idempotency_key
        return error.idempotency_key

    assert db.increment(key, idempotency_key=key_in_doubt(lambda: proxied.increment(key))) == 1
    of_batch = key_in_doubt(proxied.batch().increment(key).execute)
    assert db.batch().increment(key, idempotency_key=of_batch).execute().sum(key) == 2
    transaction = proxied.transaction().increment(key)
    of_transaction = key_in_doubt(transaction.commit)
    with pytest.raises(ValueError, match="outcome is unknown"):
        transaction.delete("another")
    assert transaction.commit().replayed
    assert db.transaction().increment(key).commit(idempotency_key=of_transaction).replayed
    assert db.increment(key) == 4
    # The first call may have been applied, so a refusal of the later call proves nothing.
    proxy.faults = iter([403])
    with pytest.raises(OutcomeUnknownError):
        proxied.transaction().increment(key).commit(idempotency_key=of_transaction)


@pytest.mark.parametrize("fields", [{}, {"quota": "shop/"}])
def test_a_full_disk_or_quota_is_final(proxied: Trivet, proxy: Proxy, key: str, fields: dict[str, str]) -> None:
    for call in (lambda: proxied.put(key, "x"), lambda: proxied.lock("a", prefix=key)):
        proxy.faults = iter([{"type": "disk-full", "status": 507, **fields}])
        with pytest.raises(DiskFullError) as caught:
            call()
        assert caught.value.quota == fields.get("quota")


def test_a_lost_answer_stays_in_doubt_after_a_refusal(proxied: Trivet, proxy: Proxy, key: str) -> None:
    """An HTTP library that repeats a PUT by itself would hide the first attempt."""
    proxy.faults = iter([None, {"type": "disk-full", "status": 507}])
    with pytest.raises(OutcomeUnknownError):
        proxied.put(key, "x")


def test_each_call_asks_for_its_token_and_headers(connect: Connect, proxy: Proxy, key: str) -> None:
    tokens = [os.environ.get("TRIVET_TOKEN", "unused")]
    trace = {"traceparent": f"00-{'1' * 32}-{'2' * 16}-00"}
    with connect(proxy.url, token=tokens.pop, headers=lambda: trace, timeout=25) as client:
        assert client.get(key) is None
        assert proxy.headers["traceparent"] == trace["traceparent"]
        with pytest.raises(NotDoneError) as caught:
            client.put(key, "x")
    assert (caught.value.type, type(caught.value.__cause__)) == ("no-token", IndexError)


def test_the_token_follows_its_file(proxy: Proxy, key: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    token, file = os.environ.get("TRIVET_TOKEN", "unused"), tmp_path / "token"
    monkeypatch.delenv("TRIVET_TOKEN", raising=False)
    monkeypatch.setenv("TRIVET_TOKEN_FILE", str(file))
    file.write_text("old\n")
    with Trivet(proxy.url, timeout=25) as client:
        for content in (f"{token}\n", ""):
            file.write_text(content)
            monkeypatch.setattr(time, "monotonic", lambda now=time.monotonic: now() + 2)
            assert client.get(key) is None
            assert proxy.headers["Authorization"] == f"Bearer {token}"


def test_an_empty_token_does_not_hide_a_token_file() -> None:
    with pytest.raises(ValueError, match="not both"):
        Trivet(token="", token_file="token")


@pytest.mark.parametrize(
    ("scheme", "listens", "expected"),
    [("http", False, NotDoneError), ("http", True, OutcomeUnknownError), ("https", True, NotDoneError)],
)
def test_only_a_sent_write_is_in_doubt(connect: Connect, scheme: str, listens: bool, expected: type[Exception]) -> None:
    with socket.socket() as silent:
        silent.bind(("127.0.0.1", 0))
        if listens:
            silent.listen()
        url = f"{scheme}://127.0.0.1:{silent.getsockname()[1]}"
        with connect(url, timeout=600) as client, pytest.raises(expected, match=url):
            client.with_timeout(0.3).put("a", "x")


@pytest.mark.skipif("TRIVET_CACERT" not in os.environ, reason="needs a secure cluster")
def test_both_sides_authenticate(connect: Connect, key: str, monkeypatch: pytest.MonkeyPatch) -> None:
    with connect(token="wrong", timeout=25) as client:
        with pytest.raises(NotDoneError) as caught:
            client.get(key)
        assert caught.value.type == "unauthenticated"
        with pytest.raises(NotDoneError) as caught:
            client.watch(key)
        assert caught.value.type == "unauthenticated"
    monkeypatch.delenv("TRIVET_CACERT")
    with connect(timeout=0.5) as client, pytest.raises(NotDoneError, match=r"CERTIFICATE_VERIFY_FAILED|timed out"):
        client.put(key, "x")


@pytest.mark.parametrize("error", [-3600, 3600])
def test_a_wrong_clock_does_no_harm(key: str, monkeypatch: pytest.MonkeyPatch, error: int) -> None:
    monkeypatch.setattr(time, "time", lambda: time.time_ns() / 1e9 + error)
    with Trivet(timeout=25) as first, Trivet(timeout=25) as second:
        assert first.increment(key) == 1
        assert second.batch().increment(key).execute().sum(key) == 2


def test_a_holder_that_is_cut_off_learns_of_its_loss(proxied: Trivet, proxy: Proxy, key: str) -> None:
    with pytest.raises(LockLostError) as caught, proxied.lock("a", prefix=key, lease=3, wait=60) as lease:
        proxy.faults = itertools.repeat(None)
        await_that(lease.lost.is_set)
        assert not lease.held
        proxy.faults = iter([])
    assert caught.value.__cause__ is None


def test_an_error_does_not_hide_the_loss_of_a_lock(proxied: Trivet, key: str) -> None:
    with pytest.raises(LockLostError) as caught, proxied.lock("a", prefix=key):
        proxied.close()
        raise KeyError
    assert isinstance(caught.value.__cause__, KeyError)


def test_a_lock_does_not_wait_at_a_wrong_url(connect: Connect) -> None:
    with connect("http://127.0.0.1:1", timeout=0.2) as client, pytest.raises(NotDoneError):
        client.lock("a")


@pytest.mark.parametrize("forgets", [False, True])
def test_a_broken_watch_misses_nothing(db: Trivet, proxied: Trivet, proxy: Proxy, key: str, forgets: bool) -> None:
    with proxied.watch(key) as events:
        proxy.forgets_watch_ids, proxy.ends_streams = forgets, True
        db.put(key, "missed")
        before = [event.type for event in itertools.takewhile(lambda event: not event.entry, events)]
    assert ("interrupted" in before, "reset" in before) == (True, forgets)


def test_a_view_keeps_its_keys_during_an_outage(db: Trivet, proxied: Trivet, proxy: Proxy, key: str) -> None:
    db.put(key, "old")
    with proxied.view(key) as view:
        proxy.faults = itertools.repeat(403)
        db.put(key, "new")
        written_at = time.time()
        await_that(lambda: view.error)
        assert (view.snapshot[key].text, view.current_at.timestamp() < written_at) == ("old", True)
        proxy.faults = iter([])
        await_that(lambda: view.current_at.timestamp() > written_at)
        assert (view.snapshot[key].text, view.error) == ("new", None)


def test_a_watch_goes_on_after_an_interrupt(other: Trivet, key: str) -> None:
    with other.watch(key) as events:
        with mock.patch.object(events._shared._runtime, "flag") as flag, pytest.raises(KeyboardInterrupt):
            flag.return_value.wait.side_effect = KeyboardInterrupt
            list(events)
        other.put(key, "x")
        assert next(event.key for event in events if event.entry) == key


def test_a_dropped_watch_ends_its_thread(other: Trivet, key: str) -> None:
    next(other.watch(key))
    await_that(lambda: not any(key in thread.name for thread in threading.enumerate()))


@pytest.mark.skipif(not hasattr(os, "fork"), reason="needs fork")
def test_a_forked_process_leaves_its_parent_alone(key: str) -> None:
    program = f"""
import os, trivet
with trivet.Trivet(timeout=25) as db, db.lock("a", prefix="{key}") as lease:
    if os.fork():
        assert os.wait()[1] == 0
        db.transaction().if_held(lease).if_present("{key}").commit()
    else:
        db.put("{key}", "child")
"""
    environment = os.environ | {"PYTHONPATH": os.pathsep.join(sys.path)}
    subprocess.run([sys.executable, "-c", program], env=environment, check=True, timeout=60)


def test_a_registration_returns_after_another_instance(db: Trivet, key: str) -> None:
    with db.register(key, "me", lease=2) as registration:
        db.put(key, "rival")
        await_that(lambda: "Another instance" in str(registration.error))
        assert db.snapshot(key)[key].text == "rival"
        db.delete(key)
        await_that(lambda: registration.error is None)
        assert db.snapshot(key)[key].text == "me"
    await_that(lambda: db.get(key) is None)


def test_a_registration_recognizes_its_own_key(proxied: Trivet, proxy: Proxy, other: Trivet, key: str) -> None:
    """The key never expires here, so the registration must find out that it has created the key."""
    proxy.faults = iter([None, {"type": "unauthenticated", "status": 401}])
    with proxied.register(key, "me", lease=3600) as registration:
        assert isinstance(registration.error, OutcomeUnknownError)
        await_that(lambda: registration.error is None)
    assert other.get(key) is None


def test_a_repeated_answer_is_not_ownership(
    proxied: Trivet, proxy: Proxy, other: Trivet, key: str, caplog: pytest.LogCaptureFixture
) -> None:
    def faults() -> Iterator[dict[str, Any] | None]:
        yield None
        other.put(key, "rival")
        yield {"type": "unauthenticated", "status": 401}

    proxy.faults = faults()
    with caplog.at_level("INFO", "trivet"), proxied.register(key, "me", lease=3600) as registration:
        await_that(lambda: "Another instance" in str(registration.error))
    assert "is registered" not in caplog.text


def test_a_release_does_not_use_an_old_etag(other: Trivet, key: str) -> None:
    with other.register(key, "me", lease=3600) as registration:
        registration._shared._lease._started_at -= 7200
    assert other.get(key)


def test_a_registration_replaces_a_key_that_outlasts_its_lease(db: Trivet, other: Trivet, key: str) -> None:
    outage = mock.patch.object(KeyLease, "_renewal", lambda lease: Request("GET", "/v1/no-such-path"))
    with outage, db.register(key, "me", lease=2):
        other.touch(key, 3600)
        first = other.snapshot(key)[key].etag
        await_that(lambda: (entry := other.get(key)) and entry.etag != first)


def test_a_registration_fails_at_once_without_its_permission(proxied: Trivet, proxy: Proxy, key: str) -> None:
    proxy.faults = iter([{"type": "key-not-allowed", "status": 403}])
    with pytest.raises(NotDoneError):
        proxied.register(key, "me")
