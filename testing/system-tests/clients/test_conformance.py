"""The promises of the clients. Each case runs with all five, and compares what a client reports with the store."""

import contextlib
import re
import signal
import socket
import time
from base64 import b64encode
from uuid import uuid4

import pytest
from conftest import PATIENCE, ROOT, await_that, side_by_side
from proxy import Proxy, answer_with, apply_and, forward, hang_up, late, refuse, silence

# The clients that cannot run a case. SuspendedLeaseTest covers the suspension in Java.
LACKS = {"cancel": {"vertx", "python"}, "suspend": {"vertx", "blocking"}}

# Each kind of write takes a key, and perhaps an idempotency key.
WRITES = {
    "put": lambda db, key, id=None: db.put(key, "MQ==", id),
    "delete": lambda db, key, id=None: db.delete(key, id),
    "touch": lambda db, key, id=None: db.touch(key, id),
    "increment": lambda db, key, id=None: db.increment(key, id),
    "batch": lambda db, key, id=None: with_increment(db.batch(), key, id).execute(),
    "transaction": lambda db, key, id=None: with_increment(db.transaction(), key).commit(id),
    "update": lambda db, key: db.update(key),
    "delete_prefix": lambda db, key: db.delete_prefix(key),
    "put_owned": lambda db, key: db.put_owned(key, 600),
}
REPEATABLE = ["put", "delete", "touch", "increment", "batch", "transaction"]

LOST = apply_and(hang_up)
TIMED_OUT = apply_and(refuse(504, "outcome-unknown"))
FORBIDDEN = refuse(403, "key-not-allowed")
ELSEWHERE = refuse(421, "not-at-home")
TOO_OLD = refuse(400, "idempotency-key-too-old")

# The faults that a write's attempts meet, the outcome that the client must report, and the client's timeout.
FAULTS = {
    "the answer is lost": ([LOST, forward], "done", 25),
    "the answer is late": ([late(1.5), forward], "done", 25),
    "the answer follows a 504": ([TIMED_OUT, forward], "done", 25),
    "a proxy answers with its own page": ([apply_and(answer_with(502, "<html>")), forward], "done", 25),
    "a node is silent": ([silence, forward], "done", 6),
    "all nodes are silent": ([silence], "unknown", 1),
    "all answers are too late": ([late()], "unknown", 1),
    "all nodes are unavailable": ([refuse(503, "unavailable")], "not-done", 1),
    "a refusal follows a 503": ([refuse(503, "unavailable"), FORBIDDEN], "not-done", 25),
    "a refusal follows a proxy's 503": ([apply_and(answer_with(503, "<html>")), FORBIDDEN], "unknown", 25),
    "a refusal follows a proxy's 200": ([apply_and(answer_with(200, "<html>")), FORBIDDEN], "unknown", 25),
    "a refusal follows a 504": ([TIMED_OUT, FORBIDDEN], "unknown", 25),
    "a full disk follows a lost answer": ([LOST, refuse(507, "disk-full")], "unknown", 25),
    "the key is too old after a lost answer": ([LOST, TOO_OLD], "unknown", 25),
    "the disk is full": ([refuse(507, "disk-full"), forward], "not-done", 25),
    "a node names another site": ([ELSEWHERE, forward], "not-done", 25),
    "a proxy redirects": ([answer_with(307, "", [("Location", "/v1/kv/elsewhere")]), forward], "not-done", 25),
}


def with_increment(steps, key, *id):
    steps.done().increment(key, *id).done()
    return steps


class Case:
    """One client behind its own proxy, and a key that no other case uses."""

    def __init__(self, stack, driver, store, timeout):
        self.name, self.store, self.key = driver.name, store, f"cases/{uuid4()}"
        self.proxy = stack.enter_context(Proxy())
        self.db = driver.connect([self.proxy.url], timeout)
        stack.callback(lambda: self.db.close().done())
        stack.callback(self.proxy.ended.set)
        stack.callback(self.proxy.cause, forward)

    def prepare(self, kind):
        self.kind = kind
        if kind != "put_owned":
            self.store.put(self.key, '{"visits": 0}' if kind == "update" else "0")

    def write(self, *id):
        return WRITES[self.kind](self.db, self.key, *id)

    def times_applied(self):
        if self.kind == "delete" and not self.store.get(self.key):
            # A second deletion shows only if the key exists again.
            self.store.put(self.key, "again")
            self.proxy.deliver_held_requests()
            return 1 if self.store.get(self.key) else 2
        self.proxy.deliver_held_requests()
        entry = self.store.get(self.key)
        if self.kind == "put_owned":
            return entry.version if entry else 0
        return entry.version - 1 if entry else 1

    def check(self, outcome):
        possible = {"done": [1], "not-done": [0], "unknown": [0, 1], "cancelled": [0, 1]}[outcome]
        assert self.times_applied() in possible, f"The client has reported {outcome}."
        assert len(set(self.proxy.keys)) <= 1, "The client has changed an idempotency key that a node has seen."


@pytest.fixture
def each(drivers, store):
    """Runs a test for each client, and for each of the kinds. A test returns a text if a slow machine has spoilt it."""

    def run_all(test, kinds=(None,), timeout=25, needs=None):
        def run(driver, kind):
            for _ in range(3):
                with contextlib.ExitStack() as stack:
                    case = Case(stack, driver, store, timeout)
                    if kind in WRITES:
                        case.prepare(kind)
                    case.kind = kind
                    if not (surprise := test(case)):
                        return
            raise AssertionError(surprise)

        able = [driver for name, driver in drivers.items() if name not in LACKS.get(needs, ())]
        side_by_side(run, {f"{driver.name} {kind}": (driver, kind) for driver in able for kind in kinds})

    return run_all


@pytest.mark.parametrize("fault", FAULTS)
def test_a_write_reports_what_has_happened(each, fault):
    faults, expected, timeout = FAULTS[fault]

    def test(case):
        case.proxy.cause(*faults)
        write = case.write()
        case.check(write.outcome)
        return write.outcome != expected and f"expected {expected}, but got {write.answer}"

    each(test, WRITES, timeout)


@pytest.mark.parametrize("end", ["cancel", "close"])
def test_a_caller_that_gives_up_is_never_told_not_done(each, end):
    def test(case):
        case.proxy.cause(late())
        write = case.write()
        assert case.proxy.applied.wait(PATIENCE)
        if end == "cancel":
            write.cancel()
        else:
            case.db.close().done()
            # The blocking client for Python cannot interrupt a running request.
            case.proxy.ended.set()
        case.check(write.outcome)

    each(test, WRITES, needs=end)


def test_a_caller_can_retry_with_the_key_of_the_error(each):
    def test(case):
        case.proxy.cause(LOST, FORBIDDEN)
        id = case.write().answer.key
        assert case.write(id).outcome == "unknown", "The refusal of a retry says nothing about the first call."
        case.proxy.cause(forward)
        case.write(id).done()
        case.check("done")

    each(test, REPEATABLE)


def test_a_deletion_by_prefix_stays_unknown_if_it_stops_at_the_keys_of_another_site(each):
    def test(case):
        case.proxy.cause(TIMED_OUT, ELSEWHERE)
        assert case.write().outcome == "unknown"

    each(test, ["delete_prefix"])


def test_a_batch_runs_only_once(each):
    def test(case):
        batch = with_increment(case.db.batch(), case.key).done()
        batch.execute().done()
        assert [batch.execute().outcome, batch.increment(case.key).outcome] == ["illegal"] * 2
        case.check("done")

    each(test, ["batch"])


@pytest.mark.parametrize("first", ["succeeds", "still runs", "is cancelled", "is unknown"])
def test_a_further_commit_applies_nothing(each, first):
    def test(case):
        transaction = with_increment(case.db.transaction(), case.key)
        case.proxy.cause(*{"succeeds": [late(0)], "is unknown": [LOST, FORBIDDEN]}.get(first, [late()]))
        earlier = transaction.commit()
        assert case.proxy.applied.wait(PATIENCE)
        if first == "is cancelled":
            earlier.cancel()
        elif first != "still runs":
            assert earlier.outcome == ("done" if first == "succeeds" else "unknown")
        case.proxy.cause(forward)
        further = [transaction.commit(), transaction.commit()]
        assert transaction.increment("another").outcome == "illegal"
        case.proxy.ended.set()
        assert [commit.outcome for commit in further] == ["done"] * 2
        assert transaction.increment("another").outcome == "illegal"
        case.check("done")

    each(test, ["transaction"], needs="cancel" if first == "is cancelled" else None)


def test_a_commit_that_is_cancelled_while_it_waits_for_another_is_not_told_not_done(each):
    def test(case):
        transaction = with_increment(case.db.transaction(), case.key)
        case.proxy.cause(late())
        transaction.commit()
        assert case.proxy.applied.wait(PATIENCE)
        waiting = transaction.commit()
        waiting.cancel()
        case.check(waiting.outcome)

    each(test, ["transaction"], needs="cancel")


def test_a_transaction_in_doubt_never_takes_a_new_key(each):
    def test(case):
        transaction = with_increment(case.db.transaction(), case.key)
        for faults in ([LOST, FORBIDDEN], [TOO_OLD], [ELSEWHERE], [TOO_OLD]):
            case.proxy.cause(*faults)
            # A node stores the refusal for another site under the key, so that one counts as the outcome.
            assert transaction.commit().outcome == ("not-done" if faults == [ELSEWHERE] else "unknown")
        assert transaction.commit("019a0000-0000-7000-8000-000000000000").outcome == "illegal"
        case.proxy.cause(forward)
        assert transaction.commit().value, "The result must say that it is a replay."
        case.check("done")

    each(test, ["transaction"])


def test_a_transaction_that_was_not_done_starts_afresh(each):
    def test(case):
        transaction = case.db.transaction().done()
        transaction.if_absent(case.key + "/stop").done()
        case.store.put(case.key + "/stop", "")
        assert with_increment(transaction, case.key).commit().answer.type == "precondition-failed"
        case.store.delete(case.key + "/stop")
        with_increment(transaction, case.key + "/more").commit().done()
        assert case.times_applied() == 1

    each(test, ["transaction"])


LEASES = {
    "lock": lambda case, seconds: case.db.lock(case.key, seconds, 0),
    "owned key": lambda case, seconds: case.db.put_owned(case.key, seconds),
}


def test_a_lease_that_is_granted_too_late_is_refused(each):
    def test(case):
        case.proxy.cause(late(0.85), on=lambda exchange: exchange.command != "DELETE" and exchange.is_write())
        answer = LEASES[case.kind](case, 1).answer
        assert answer.outcome == "not-done", answer
        if answer.type != "lease-expired":
            return str(answer)
        await_that(lambda: any(re.search("DELETE|delete", request) for request in case.proxy.requests))

    each(test, LEASES, timeout=5)


@pytest.mark.parametrize("renewal", [late(), late(1.5), refuse(503, "unavailable")], ids=["silent", "late", "refused"])
def test_a_holder_gives_up_before_the_next_one_starts(each, renewal):
    def test(case):
        lease = LEASES[case.kind](case, 3)
        if lease.outcome != "done":
            return str(lease.answer)
        case.proxy.cause(renewal, refuse(503, "unavailable"))
        await_that(lambda: not case.store.get(f"locks/{case.key}" if case.kind == "lock" else case.key))
        assert not lease.held().value, "The next holder could start now."
        case.proxy.ended.set()
        lease.await_loss().done()
        assert not lease.held().value, "A late answer must not revive the lease."

    each(test, LEASES)


def test_a_renewal_with_another_fencing_number_ends_a_lease(each):
    def test(case):
        lease = LEASES["lock"](case, 4).done()
        case.proxy.cause(answer_with(200, '{"fencing_number": 1000000, "permit": 0}', [("Trivet-Replica", "w1")]))
        lease.await_loss().done()

    each(test)


def test_a_lease_ends_while_the_machine_is_suspended(each):
    def test(case):
        asked, told = (take(case, 3600).done() for take in LEASES.values())
        loss = told.await_loss()
        try:
            case.db.suspend(3600).done()
            assert not asked.held().value
            loss.done()
        finally:
            case.db.suspend(0).done()
        assert not asked.held().value

    each(test, needs="suspend")


def test_a_frozen_holder_learns_of_its_loss_and_is_refused(each):
    def test(case):
        def write():
            transaction = with_increment(case.db.transaction(), case.key)
            transaction.if_held(lease.id).done()
            return transaction.commit()

        lease = LEASES["lock"](case, 6).done()
        write().done()
        case.db.driver.send_signal(signal.SIGSTOP)
        with case.store.lock(case.key, wait=PATIENCE):
            case.db.driver.send_signal(signal.SIGCONT)
            assert not lease.held().value
            assert write().answer.type == "precondition-failed"
        lease.await_loss().done()

    each(test, ["transaction"])


def test_the_clients_never_hold_a_lock_together(each):
    journal = []

    def test(case):
        for _ in range(10):
            lease = case.db.lock("contest", 15, PATIENCE).done()
            journal.append(lease.number().value)
            time.sleep(0.02)  # This stands for work, during which a second holder would show in the journal.
            journal.append(lease.number().value)
            lease.release().done()

    each(test)
    assert journal == sorted(journal) and len(set(journal)) == len(journal) / 2


def await_problem(registration, text):
    await_that(lambda: text in (registration.problem().value or "none"))


def test_a_registration_returns_after_another_instance(each):
    def test(case):
        registration = case.db.register(case.key, 3).done()
        await_problem(registration, "none")
        case.store.put(case.key, "rival")
        await_problem(registration, "Another instance")
        assert case.store.get(case.key).text == "rival"
        case.store.delete(case.key)
        await_that(lambda: (entry := case.store.get(case.key)) and entry.text == "me")

    each(test)


@pytest.mark.parametrize("has_rival", [False, True])
def test_a_registration_finds_out_whether_its_unknown_write_has_the_key(each, has_rival):
    def test(case):
        case.proxy.cause(LOST, refuse(401, "unauthenticated"))
        registration = case.db.register(case.key, 3600).done()
        assert registration.problem().value and case.proxy.applied.wait(PATIENCE)
        if has_rival:
            case.store.put(case.key, "rival")
        case.proxy.cause(forward)
        await_problem(registration, "Another instance" if has_rival else "none")

    each(test)


def test_a_registration_replaces_its_own_key_if_that_has_outlasted_an_outage(each):
    def test(case):
        case.proxy.cause(FORBIDDEN, on=lambda exchange: exchange.command == "POST")
        case.db.register(case.key, 4).done()
        await_that(lambda: case.store.touch(case.key, 3600))
        first = case.store.get(case.key).etag
        await_that(lambda: (entry := case.store.get(case.key)) and entry.etag != first)

    each(test)


def test_a_registration_fails_at_once_without_its_permission(each):
    def test(case):
        case.proxy.cause(FORBIDDEN)
        answer = case.db.register(case.key, 15).answer
        return answer.type != "key-not-allowed" and str(answer)

    each(test)


class Follower:
    """A view and a watch of one prefix."""

    def __init__(self, db, prefix):
        self.view, self.watch, self.watched = db.view(prefix).done(), db.watch(prefix).done(), {}

    def await_state(self, expected):
        await_that(lambda: self.view.copy().value == expected)
        while self.watched != expected:
            match self.watch.next().value:
                case ["put", key, text]:
                    self.watched[key] = text
                case ["delete" | "expire", key, _]:
                    self.watched.pop(key, None)
                case ["reset", _, _]:
                    self.watched.clear()


def change_keys(store, prefix):
    """Returns the new state. A watch must fetch the large value by itself."""
    large = "ü" * 5000
    store.transaction().put(prefix + "changed", "new").delete(prefix + "deleted").put(prefix + "large", large).commit()
    return {prefix + "kept": "old", prefix + "changed": "new", prefix + "large": large}


def create_keys(store, prefix):
    state = {prefix + name: "old" for name in ("kept", "changed", "deleted")}
    for key, text in state.items():
        store.put(key, text)
    return state


@pytest.mark.parametrize("resumes", [True, False])
def test_views_and_watches_catch_up_after_an_outage(each, resumes):
    def forget_position(exchange):
        exchange.path = re.sub("since=[^&]*", "since=forgotten", exchange.path)
        forward(exchange)

    def test(case):
        before = create_keys(case.store, case.key)
        follower = Follower(case.db, case.key)
        follower.await_state(before)
        case.proxy.cause(hang_up, on=lambda exchange: True)
        for stream in case.proxy.streams:
            with contextlib.suppress(OSError):
                stream.shutdown(socket.SHUT_RDWR)
        assert follower.view.copy().value == before
        after = change_keys(case.store, case.key)
        case.proxy.cause(forward if resumes else forget_position, on=lambda exchange: True)
        follower.await_state(after)

    each(test)


def test_awkward_keys_and_values_keep_their_form(each):
    names = ["user#42", "a b+c", "..", ".", "a/../b", "/a//", "?%41+%2F&", "ü🔑\n", "a/increment", '"by":"1"']
    values = [b"", b"\xff\0", "\ufeffgrün".encode(), b'{"counter": 1}', b"data: x\n\n"]

    def test(case):
        # Only a key without a prefix can become a path such as "/..". The lock keeps the other clients away from it.
        with case.store.lock("awkward", wait=PATIENCE):
            for index, key in enumerate(names):
                value = values[index % len(values)]
                case.db.put(key, b64encode(value).decode()).done()
                assert case.store.get(key).value == value
                assert case.db.get(key).value == b64encode(value).decode()
                assert key in case.db.keys(key).value
                assert case.db.delete(key).value and not case.store.get(key)
                case.db.lock(key, 15, PATIENCE).done().release().done()

    each(test)


def test_an_update_keeps_the_numbers_that_it_does_not_touch(each):
    def test(case):
        untouched = {"id": 1234567890123456789, "more": [-(2**63), 2**53 + 1, 0.1]}
        case.store.put_json(case.key, untouched | {"visits": 0})
        case.db.update(case.key).done()
        assert case.store.get(case.key).json() == untouched | {"visits": 1}

    each(test)


def test_the_guide_says_what_each_client_can_do(each):
    section = (ROOT / "docs/how-to/call-from-a-program.md").read_text().split("## What each client can do")[1]
    rows = [line.strip("|").split("|") for line in section.split("\n## ")[0].splitlines() if line.startswith("| ")]
    columns = {"vertx": "Vert.x", "blocking": "Blocking", "typescript": "TypeScript"}

    def test(case):
        column = next(index for index, title in enumerate(rows[0]) if columns.get(case.name, "Python") in title)
        claims = {call: row[column].strip() == "yes" for row in rows[1:] for call in re.findall(r"`(\w+)`", row[0])}
        assert claims and claims == {call: case.db.has(call).value for call in claims}

    each(test)
