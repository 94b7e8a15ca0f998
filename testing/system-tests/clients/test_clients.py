"""Runs the same scenarios with the installed packages of all three clients. Start it with ../clients-test.

The tests print their times. They assert only generous limits, because a busy machine can miss the goals.
"""

import contextlib
import json
import os
import re
import signal
import socket
import subprocess
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
import urllib3

from trivet import Trivet

HERE = Path(__file__).parent
ROOT = HERE.parents[2]
SCRATCH = Path(os.environ["CLIENTS_SCRATCH"])
WORKERS = {url: f"w{number}" for number, url in enumerate(os.environ["TRIVET_URL"].split(","), 1)}
LANGUAGES = ["python", "asyncio", "typescript"]
# With -I, Python ignores PYTHONPATH, so it finds only the installed wheel.
RUNTIMES = {name: [SCRATCH / name / "bin/python", "-I"] for name in ("python", "asyncio")} | {"typescript": ["node"]}
SUFFIXES = {"python": "py", "asyncio": "py", "typescript": "mjs"}
PACKAGES = {"python": "python", "asyncio": "python", "typescript": "typescript"}
WRITERS = range(8)
PATIENCE = 120


class Program(subprocess.Popen):
    """Collects the JSON objects that a process prints."""

    def __init__(self, *command):
        super().__init__(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.reports = []
        self.reader = threading.Thread(target=self.read, daemon=True)
        self.reader.start()

    def read(self):
        for line in self.stdout:
            if line.startswith(b"{"):
                self.reports.append(json.loads(line))
            else:
                print(line)  # The JVM writes its warnings to stdout.

    def expect(self, condition, since=0):
        deadline = time.monotonic() + PATIENCE
        while not condition(self.reports[since:]):
            assert self.poll() is None and time.monotonic() < deadline, f"{self.args}: {self.reports[-10:]}"
            time.sleep(0.05)

    def finish(self):
        self.stdin.close()
        assert self.wait(PATIENCE) == 0
        self.reader.join(PATIENCE)
        return self.reports


def cluster(*arguments):
    command = [ROOT / "deploy/local", *arguments, "--data", SCRATCH / "cluster"]
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL, timeout=2 * PATIENCE)


@contextlib.contextmanager
def fault(kind, worker):
    cluster(kind, worker)
    try:
        yield
    finally:
        cluster("start", worker)


@pytest.fixture
def db():
    with Trivet(timeout=25) as client:
        yield client


@pytest.fixture
def start():
    """Starts a scenario in a language, and kills it after the test."""

    def start_program(language, *arguments):
        if language == "java":
            jar = ROOT / "deploy/distribution/target/trivet/lib/trivet.jar"
            command = ["java", "-cp", jar, HERE / "JavaContender.java"]
        else:
            command = [*RUNTIMES[language], SCRATCH / language / f"scenarios.{SUFFIXES[language]}"]
        program = Program(*command, *arguments)
        programs.callback(program.kill)
        return program

    with contextlib.ExitStack() as programs:
        yield start_program


@pytest.mark.parametrize("language", LANGUAGES)
def test_a_get_costs_little_more_than_a_bare_request(start, language):
    [medians] = start(language, "measure", "measured").finish()
    ratio = medians["client"] / medians["bare"]
    print(f"\n{language}: a get takes {medians['client'] * 1000:.2f} ms, or {ratio:.2f} bare requests (goal: 1.3)")
    assert ratio < 3


def test_the_clients_never_hold_a_lock_together(start, tmp_path):
    journal = tmp_path / "journal"
    journal.touch()
    contenders = {"java": start("java", "contest", journal)}
    contenders["java"].expect(len)
    contenders |= {language: start(language, "contend", "contest", journal) for language in LANGUAGES}
    for program in reversed(contenders.values()):
        program.expect(lambda turns: len(turns) >= 10, since=len(program.reports))
    turns = {language: program.finish() for language, program in contenders.items()}
    numbers = sorted({report["turn"] for reports in turns.values() for report in reports})
    assert journal.read_text() == "".join(f"enter {number}\nleave {number}\n" for number in numbers)
    print("\nTurns:", {language: len(reports) for language, reports in turns.items()})


def test_a_frozen_holder_learns_of_its_loss_and_is_refused(start, db):
    holders = {language: start(language, "hold", language, f"guarded/{language}") for language in LANGUAGES}
    for holder in holders.values():
        holder.expect(len)
        holder.send_signal(signal.SIGSTOP)
    for language, holder in holders.items():
        with db.lock(language, wait=PATIENCE):
            holder.send_signal(signal.SIGCONT)
            assert holder.finish() == [{"held": True}, {"held": False}, {"refused": True}]
        assert db.get(f"guarded/{language}").text == "first"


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


def of_writer(calls, writer, field):
    return [call[field] for call in calls if call["writer"] == writer]


def await_quick_calls(programs):
    """A call that tries a paused node takes over 0.5 s. So five quicker calls in a row have avoided that node."""

    def are_quick(calls):
        latest = [of_writer(calls, writer, "seconds")[-5:] for writer in WRITERS]
        return all(len(seconds) == 5 and max(seconds) < 0.5 for seconds in latest)

    for program, since in [(program, len(program.reports)) for program in programs]:
        program.expect(are_quick, since)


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
            "changes": db.transaction().increment("shop/prices/pear", -1).increment("shop/prices/plum").commit,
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
def test_counts_stay_exact_and_the_example_serves_during_a_fault(start, db, kind):
    """New clients all use the first node, so one fault usually hits them all."""
    programs = {language: start(language, "write", f"counts/{kind}/{language}/") for language in LANGUAGES}
    with contextlib.ExitStack() as stack:
        shop = Shop(db, stack)
        shop.await_progress()
        spared = dict(programs)
        while spared:
            await_quick_calls(programs.values())
            urls = {language: program.reports[-1]["url"] for language, program in spared.items()}
            url = min(urls.values())
            hit = {language: len(spared.pop(language).reports) for language in urls if urls[language] == url}
            with fault(kind, WORKERS[url]):
                await_quick_calls(programs.values())
                shop.await_progress()
                for language, since in hit.items():
                    longest = max(call["seconds"] for call in programs[language].reports[since:])
                    print(f"\n{language}: the longest call after a {kind} of its node: {longest:.2f} s (goal: 1.5 s)")
                    assert longest < 15
        shop.await_progress()
        shop.finish()
    for language, program in programs.items():
        calls = program.finish()
        for writer in WRITERS:
            stored = db.get(f"counts/{kind}/{language}/{writer}").json()
            assert of_writer(calls, writer, "sum") == list(range(1, stored + 1))
        print(f"{language}: {len(calls)} increments have counted once each")


def state_after(events):
    state = {}
    for event in events:
        match event["type"]:
            case "put":
                state[event["key"]] = event["text"]
            case "delete" | "expire":
                state.pop(event["key"], None)
            case "reset":
                state.clear()
    return state


def test_a_watcher_ends_with_the_state_of_the_store(start, db):
    for name in ("kept", "changed", "deleted"):
        db.put(f"watched/{name}", "old")
    watchers = [start(language, "watch", "watched/") for language in LANGUAGES]
    for watcher in watchers:
        watcher.expect(lambda events: any(event["type"] == "ready" for event in events))
        # A frozen watcher cannot reconnect before the changes, so it has to catch up.
        watcher.send_signal(signal.SIGSTOP)
    # A new client uses its first URL. This test is the last, so it saves the time of a restart.
    cluster("kill", "w1")
    db.batch().put("watched/changed", "new").delete("watched/deleted").put("watched/large", "x" * 5000).execute()
    stored = {key: entry.text for key, entry in db.snapshot("watched/").items()}
    for watcher in watchers:
        watcher.send_signal(signal.SIGCONT)
        watcher.expect(lambda events: state_after(events) == stored)
