"""Tests the installed packages, their documents and the example, and then all clients while real nodes fail.

The tests print their times. They assert only generous limits, because a busy machine can miss the goals.
"""

import contextlib
import re
import signal
import socket
import subprocess
import threading
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
import urllib3
from conftest import PATIENCE, ROOT, RUNTIMES, SCRATCH, URLS, await_that, cluster
from test_conformance import Follower, change_keys, create_keys

WORKERS = {url: f"w{number}" for number, url in enumerate(URLS, 1)}
LANGUAGES = ["python", "asyncio", "typescript"]
SUFFIXES = {"python": "py", "asyncio": "py", "typescript": "mjs"}
PACKAGES = {"python": "python", "asyncio": "python", "typescript": "typescript"}


@pytest.mark.parametrize("language", LANGUAGES)
def test_a_get_costs_little_more_than_a_bare_request(drivers, store, language):
    store.put("measured", "hello")
    client, bare = drivers[language].connect().measure("measured").value
    print(f"\n{language}: a get takes {client * 1000:.2f} ms, or {client / bare:.2f} bare requests (goal: 1.3)")
    assert client / bare < 3


@pytest.mark.parametrize(
    ("language", "page"),
    [
        ("python", "client/python/README.md"),
        ("python", "docs/reference/python-client.md"),
        ("asyncio", "docs/reference/python-client.md"),
        ("typescript", "client/typescript/README.md"),
        ("typescript", "docs/reference/typescript-client.md"),
    ],
)
def test_the_first_program_of_a_page_runs(language, page):
    text = (ROOT / page).read_text()
    if language == "asyncio":
        text = text[text.index("## asyncio") :]
    program = SCRATCH / language / f"first.{SUFFIXES[language]}"
    program.write_text(re.search(r"(?s)```(?:python|js|ts)\n(.*?)```", text)[1])
    output = subprocess.check_output([*RUNTIMES[language], program], text=True, timeout=PATIENCE)
    assert output == re.search(r"(?s)```text\n(.*?)```", text)[1]


def test_the_tests_of_the_packages_pass():
    """They mostly wait, so they run side by side."""

    def run(language):
        pytest = ["pytest", "--quiet", "-k", "asyncio" if language == "asyncio" else "not asyncio"]
        command = ["npm", "test"] if language == "typescript" else pytest
        folder = ROOT / "client" / PACKAGES[language]
        return subprocess.run(command, cwd=folder, capture_output=True, text=True, timeout=2 * PATIENCE)

    with ThreadPoolExecutor() as threads:
        results = list(threads.map(run, LANGUAGES))
    for result in results:
        print(result.stdout + result.stderr if result.returncode else result.stdout[-120:])
    assert [result.returncode for result in results] == [0] * len(LANGUAGES)


class Counter:
    """Keeps incrementing one key, and notes how long each call takes."""

    def __init__(self, db, key):
        self.db, self.key, self.seconds = db, key, []

    def run(self, stopping):
        while not stopping.wait(0.05):
            start = time.monotonic()
            assert self.db.increment(self.key).value == len(self.seconds) + 1
            self.seconds.append(time.monotonic() - start)


def await_quick_calls(counters, runs):
    """A call that tries a paused node takes over 0.5 s. So five quicker calls in a row have avoided that node."""
    starts = {counter: len(counter.seconds) for counter in counters}

    def are_quick():
        assert not any(run.done() and run.result() for run in runs)
        for counter, start in list(starts.items()):
            if len(counter.seconds) >= start + 5 and max(counter.seconds[-5:]) < 0.5:
                del starts[counter]
        return not starts

    await_that(are_quick)


class Shop:
    """Runs the FastAPI example, and keeps calling it. Meanwhile, transactions change its prices, but not their sum."""

    def __init__(self, db, stack):
        db.delete_prefix("shop/")
        db.transaction().put_json("shop/prices/pear", 0).put_json("shop/prices/plum", 0).commit()
        with socket.create_server(("127.0.0.1", 0)) as listener:
            self.http = urllib3.HTTPConnectionPool(*listener.getsockname(), maxsize=3, retries=False, timeout=PATIENCE)
            options = ["--app-dir", ROOT / "examples/fastapi", "--fd", str(listener.fileno()), "--no-access-log"]
            command = [*RUNTIMES["asyncio"], "-m", "uvicorn", *options, "shop:app"]
            self.server = subprocess.Popen(command, pass_fds=[listener.fileno()])
        self.db = db
        self.stopping = threading.Event()
        self.calls = {
            "prices": lambda: self.call("GET", "/prices")["prices"],
            "visits": lambda: self.call("POST", "/visits")["visits"],
            "reports": lambda: self.call("POST", "/reports"),
            "changes": lambda: (
                db.transaction().increment("shop/prices/pear", -1).increment("shop/prices/plum").commit()
            ),
        }
        self.answers = {name: [] for name in self.calls}
        threads = stack.enter_context(ThreadPoolExecutor(len(self.calls)))
        stack.callback(self.server.kill)
        stack.callback(self.stopping.set)
        self.callers = [threads.submit(self.repeat, name) for name in self.calls]

    def call(self, method, path):
        response = self.http.request(method, path)
        assert response.status == 200, (path, response.data)
        return response.json()

    def repeat(self, name):
        # A retry of an increment is safe only while its key has had few other writes, so each key has one writer.
        while not self.stopping.wait(0.05 if name == "prices" else 0.2):
            self.answers[name].append(self.calls[name]())

    def await_progress(self):
        """Returns once every kind of call has succeeded again, and the view has shown a later transaction."""
        before, deadline = {name: len(each) for name, each in self.answers.items()}, time.monotonic() + PATIENCE
        while not (
            all(len(self.answers[name]) > count for name, count in before.items())
            and self.answers["prices"][-1]["plum"] > before["changes"]
        ):
            assert not any(caller.done() and caller.result() for caller in self.callers) and time.monotonic() < deadline
            time.sleep(0.05)

    def finish(self):
        self.stopping.set()
        for caller in self.callers:
            caller.result()
        prices, visits, reports = (self.answers[name] for name in ("prices", "visits", "reports"))
        assert {each["pear"] + each["plum"] for each in prices} == {0}
        assert [each["plum"] for each in prices] == sorted(each["plum"] for each in prices)
        assert visits == list(range(1, len(visits) + 1))
        assert [report["number"] for report in reports] == list(range(1, len(reports) + 1))
        assert reports[-1]["instances"] == ["http://localhost:8080"]
        self.server.terminate()
        self.server.wait(PATIENCE)
        assert self.db.count("shop/instances/") == 0
        print("The shop has answered every request:", {name: len(each) for name, each in self.answers.items()})


@pytest.mark.parametrize("kind", ["pause", "kill"])
def test_counts_stay_exact_and_the_example_serves_during_a_fault(drivers, store, kind):
    """New clients all use the first node, so one fault usually hits them all. ClientFaultsIT does this for Java."""
    spared = {language: drivers[language].connect() for language in LANGUAGES}
    counters = [Counter(db, f"counts/{kind}/{name}/{number}") for name, db in spared.items() for number in range(8)]
    with ThreadPoolExecutor(len(counters)) as threads, contextlib.ExitStack() as stack:
        shop = Shop(store, stack)
        runs = [threads.submit(counter.run, shop.stopping) for counter in counters]
        shop.await_progress()
        while spared:
            await_quick_calls(counters, runs)
            urls = {language: db.url().value for language, db in spared.items()}
            url = min(urls.values())
            hit = {language: spared.pop(language) for language in urls if urls[language] == url}
            starts = {counter: len(counter.seconds) for counter in counters}
            cluster(kind, WORKERS[url])
            await_quick_calls(counters, runs)
            shop.await_progress()
            for language, db in hit.items():
                longest = max(max(each.seconds[start:]) for each, start in starts.items() if each.db is db)
                print(f"\n{language}: the longest call after a {kind} of its node: {longest:.2f} s (goal: 1.5 s)")
                assert longest < 15
            cluster("start", WORKERS[url])
        shop.await_progress()
        shop.finish()
    for counter, run in zip(counters, runs, strict=True):
        run.result()
        assert store.get(counter.key).json() == len(counter.seconds)
    print(f"{sum(len(counter.seconds) for counter in counters)} increments have counted once each")


def test_views_and_watches_end_with_the_state_of_the_store_after_a_failover(drivers, store):
    before = create_keys(store, "watched/")
    # A new client uses its first URL. This test is the last, so it saves the time of a restart.
    followers = [Follower(driver.connect(), "watched/") for driver in drivers.values()]
    for follower, driver in zip(followers, drivers.values(), strict=True):
        follower.await_state(before)
        # A frozen client cannot reconnect before the changes, so it has to catch up.
        driver.send_signal(signal.SIGSTOP)
    cluster("kill", "w1")
    after = change_keys(store, "watched/")
    for follower, driver in zip(followers, drivers.values(), strict=True):
        driver.send_signal(signal.SIGCONT)
        follower.await_state(after)
