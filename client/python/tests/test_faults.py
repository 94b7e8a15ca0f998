import itertools
import os
import socket
import subprocess
import sys
import time
from unittest import mock

import pytest
from conftest import Proxy

from trivet import BatchError, LockLostError, NotDoneError, OutcomeUnknownError, Trivet


@pytest.mark.parametrize("fault", [None, 502, 503])
def test_a_write_counts_once_after_a_lost_answer(proxied: Trivet, proxy: Proxy, key: str, fault: int | None) -> None:
    proxy.faults = iter([fault])
    assert proxied.increment(key) == 1
    proxy.faults = iter([fault])
    assert proxied.batch().increment(key).increment(key).execute() == [2, 3]
    proxy.faults = iter([fault])
    result = proxied.transaction().get(key).increment(key).commit()
    assert result.replayed
    assert repr(result).startswith("TransactionResult([<lost>, ")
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


@pytest.mark.parametrize(
    ("scheme", "listens", "expected"),
    [("http", False, NotDoneError), ("http", True, OutcomeUnknownError), ("https", True, NotDoneError)],
)
def test_only_a_sent_write_is_in_doubt(scheme: str, listens: bool, expected: type[Exception]) -> None:
    with socket.socket() as silent:
        silent.bind(("127.0.0.1", 0))
        if listens:
            silent.listen()
        url = f"{scheme}://127.0.0.1:{silent.getsockname()[1]}"
        with Trivet(url, timeout=0.3) as client, pytest.raises(expected, match=url):
            client.put("a", "x")


@pytest.mark.skipif("TRIVET_CACERT" not in os.environ, reason="needs a secure cluster")
def test_both_sides_authenticate(key: str, monkeypatch: pytest.MonkeyPatch) -> None:
    with Trivet(token="wrong", timeout=25) as client:
        with pytest.raises(NotDoneError) as caught:
            client.get(key)
        assert caught.value.type == "unauthenticated"
        with pytest.raises(NotDoneError) as caught:
            client.watch(key)
        assert caught.value.type == "unauthenticated"
    monkeypatch.delenv("TRIVET_CACERT")
    with Trivet(timeout=0.5) as client, pytest.raises(NotDoneError, match=r"CERTIFICATE_VERIFY_FAILED|timed out"):
        client.put(key, "x")


@pytest.mark.parametrize("error", [-3600, 3600])
def test_a_wrong_clock_does_no_harm(key: str, monkeypatch: pytest.MonkeyPatch, error: int) -> None:
    monkeypatch.setattr(time, "time", lambda: time.time_ns() / 1e9 + error)
    with Trivet(timeout=25) as first, Trivet(timeout=25) as second:
        assert first.increment(key) == 1
        assert second.batch().increment(key).execute() == [2]


def test_a_holder_that_is_cut_off_learns_of_its_loss(proxied: Trivet, proxy: Proxy, key: str) -> None:
    with pytest.raises(LockLostError) as caught, proxied.lock("a", prefix=key, lease=3, wait=60) as lease:
        proxy.faults = itertools.repeat(None)
        assert lease.lost.wait(30)
        assert not lease.held
        proxy.faults = iter([])
    assert caught.value.__cause__ is None


def test_an_error_does_not_hide_the_loss_of_a_lock(proxied: Trivet, key: str) -> None:
    with pytest.raises(LockLostError) as caught, proxied.lock("a", prefix=key):
        proxied.close()
        raise KeyError
    assert isinstance(caught.value.__cause__, KeyError)


def test_a_lock_does_not_wait_at_a_wrong_url() -> None:
    with Trivet("http://127.0.0.1:1", timeout=0.2) as client, pytest.raises(NotDoneError):
        client.lock("a")


@pytest.mark.parametrize("forgets", [False, True])
def test_a_broken_watch_misses_nothing(db: Trivet, proxied: Trivet, proxy: Proxy, key: str, forgets: bool) -> None:
    with proxied.watch(key) as events:
        proxy.forgets_watch_ids, proxy.ends_streams = forgets, True
        db.put(key, "missed")
        before = [event.type for event in itertools.takewhile(lambda event: not event.entry, events)]
    assert ("reset" in before) == forgets


def test_a_watch_goes_on_after_an_interrupt(db: Trivet, key: str) -> None:
    db.put(key, "x")
    with db.watch(key, existing=True) as events:
        with mock.patch.object(db, "list", side_effect=KeyboardInterrupt), pytest.raises(KeyboardInterrupt):
            list(events)
        assert next(event.key for event in events if event.entry) == key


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
