"""Starts a driver for each client, and lets the tests call it.

A driver reads one JSON request a line: {"id": 7, "verb": "get", "on": 3, "arguments": ["a"]}. It runs all requests side
by side, and keeps each result as the target "on" of later requests. An answer has the id, an "outcome", and a "value"
or the error's "type", "message" and idempotency "key". The outcomes are done, not-done, unknown, cancelled, illegal
(the client has refused its arguments or its state) and crashed.
"""

import itertools
import json
import os
import subprocess
import threading
import time
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path
from types import SimpleNamespace

import pytest

from trivet import Trivet

HERE = Path(__file__).parent
ROOT = HERE.parents[2]
SCRATCH = Path(os.environ["CLIENTS_SCRATCH"])
URLS = os.environ["TRIVET_URL"].split(",")
PATIENCE = 120

# With -I, Python ignores PYTHONPATH, so it finds only the installed wheel.
RUNTIMES = {name: [SCRATCH / name / "bin/python", "-I"] for name in ("python", "asyncio")} | {"typescript": ["node"]}
JAVA = ["java", "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED", "-cp", f"{SCRATCH}/java/*:{SCRATCH}/java"]
COMMANDS = {
    "vertx": [*JAVA, "VertxDriver"],
    "blocking": [*JAVA, "BlockingDriver"],
    "python": [*RUNTIMES["python"], HERE / "driver.py", "blocking"],
    "asyncio": [*RUNTIMES["asyncio"], HERE / "driver.py", "asyncio"],
    "typescript": ["node", SCRATCH / "typescript/driver.mjs"],
}


class Driver(subprocess.Popen):
    def __init__(self, name):
        super().__init__(COMMANDS[name], stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0)
        self.name, self.ids, self.answers, self.sending = name, itertools.count(), {}, threading.Lock()
        threading.Thread(target=self.read, daemon=True).start()

    def read(self):
        for line in open(self.stdout.fileno(), "rb", closefd=False):  # noqa: SIM115
            if line.startswith(b"{"):
                answer = SimpleNamespace(**dict.fromkeys(["value", "type", "key"]) | json.loads(line))
                self.answers.pop(answer.id).set_result(answer)
            else:
                print(line)  # The JVM writes its warnings to stdout.

    def connect(self, urls=URLS, timeout=25):
        return Call(self, None, "connect", [urls, timeout]).done()


class Call:
    """A running request. Its other attributes are the verbs, which start requests on its result."""

    def __init__(self, driver, on, verb, arguments):
        self.driver, self.answered = driver, Future()
        with driver.sending:
            self.id = next(driver.ids)
            driver.answers[self.id] = self.answered
            request = {"id": self.id, "on": on, "verb": verb, "arguments": arguments}
            os.write(driver.stdin.fileno(), json.dumps(request).encode() + b"\n")

    def __getattr__(self, verb):
        return lambda *arguments: Call(self.driver, self.id, verb, arguments)

    @property
    def answer(self):
        return self.answered.result(PATIENCE)

    @property
    def outcome(self):
        assert self.answer.outcome != "crashed", self.answer
        return self.answer.outcome

    @property
    def value(self):
        return self.done().answer.value

    def done(self):
        assert self.outcome == "done", self.answer
        return self


def side_by_side(test, cases):
    """Runs the test with each case's arguments at the same time, because most tests only wait."""
    with ThreadPoolExecutor(len(cases)) as threads:
        runs = {name: threads.submit(test, *arguments) for name, arguments in cases.items()}
    if failures := {name: run.exception() for name, run in runs.items() if run.exception()}:
        raise AssertionError("\n".join(f"{name}: {error!r}" for name, error in failures.items())) from next(
            iter(failures.values())
        )


def await_that(condition):
    deadline = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < deadline, "The condition has not held in time."
        time.sleep(0.05)


def cluster(*arguments):
    command = [ROOT / "deploy/local", *arguments, "--data", SCRATCH / "cluster"]
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL, timeout=2 * PATIENCE)


@pytest.fixture(scope="session")
def drivers():
    started = {name: Driver(name) for name in COMMANDS}
    yield started
    for driver in started.values():
        driver.kill()


@pytest.fixture(scope="session")
def store():
    """Reaches the cluster without the proxy, and so shows what has really happened."""
    with Trivet(timeout=25) as client:
        yield client
