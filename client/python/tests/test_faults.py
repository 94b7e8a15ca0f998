import os
import socket
import subprocess
import sys
import threading
import time
from pathlib import Path
from unittest import mock

import pytest
from conftest import Connect, await_that

from trivet import LockLostError, NotDoneError, OutcomeUnknownError, Trivet


def test_the_token_follows_its_file(key: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    token, file = os.environ.get("TRIVET_TOKEN", "unused"), tmp_path / "token"
    monkeypatch.delenv("TRIVET_TOKEN", raising=False)
    monkeypatch.setenv("TRIVET_TOKEN_FILE", str(file))
    file.write_text("old\n")
    with Trivet(timeout=25) as client:
        for content in (f"{token}\n", ""):
            file.write_text(content)
            monkeypatch.setattr(time, "monotonic", lambda now=time.monotonic: now() + 2)
            assert client.get(key) is None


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


def test_an_error_does_not_hide_the_loss_of_a_lock(connect: Connect, key: str) -> None:
    client = connect(timeout=25)
    with pytest.raises(LockLostError) as caught, client.lock("a", prefix=key):
        client.close()
        raise KeyError
    assert isinstance(caught.value.__cause__, KeyError)


def test_a_lock_does_not_wait_at_a_wrong_url(connect: Connect) -> None:
    with connect("http://127.0.0.1:1", timeout=0.2) as client, pytest.raises(NotDoneError):
        client.lock("a")


def test_a_view_tells_of_an_outage(connect: Connect, other: Trivet, key: str) -> None:
    tokens = [os.environ.get("TRIVET_TOKEN", "unused")]
    with connect(token=lambda: tokens[0], timeout=25) as client, client.view(key) as view:
        token = tokens.pop()
        other.put(key, "old")
        await_that(lambda: view.error)
        other.put(key, "new")
        written_at = time.time()
        assert view.current_at.timestamp() < written_at
        tokens.append(token)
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


def test_a_release_does_not_use_an_old_etag(other: Trivet, key: str) -> None:
    with other.register(key, "me", lease=3600) as registration:
        registration._shared._lease._started_at -= 7200
    assert other.get(key)
