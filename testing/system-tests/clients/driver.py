"""The driver of both Python clients; see conftest.py. Its argument is "blocking" or "asyncio"."""

import asyncio
import inspect
import json
import os
import ssl
import statistics
import sys
import threading
import time
from base64 import b64decode, b64encode

import urllib3

import trivet

IS_ASYNC = sys.argv[1] == "asyncio"
OUTCOMES = {
    trivet.NotDoneError: "not-done",
    trivet.OutcomeUnknownError: "unknown",
    asyncio.CancelledError: "cancelled",
    ValueError: "illegal",
    BaseException: "crashed",
}
results, tasks = {}, {}


async def finish(result):
    return await result if inspect.isawaitable(result) else result


async def get(db, key):
    entry = await finish(db.get(key))
    return entry and b64encode(entry.value).decode()


async def keys(db, prefix):
    return [key async for key in db.keys(prefix)] if IS_ASYNC else list(db.keys(prefix))


async def commit(transaction, id=None):
    return (await finish(transaction.commit(idempotency_key=id))).replayed


async def next_event(watch):
    event = await finish(watch.poll(120))
    return [event.type, event.key, event.entry and event.entry.text]


def suspend(db, seconds):
    time.time = lambda: time.time_ns() / 1e9 + seconds


async def measure(db, key):
    """Returns the median times of the client's get, and of a bare request with the client's library."""
    headers = {"Authorization": f"Bearer {os.environ['TRIVET_TOKEN']}"}
    tls = ssl.create_default_context(cafile=os.environ["TRIVET_CACERT"])
    if IS_ASYNC:
        import aiohttp

        http = aiohttp.ClientSession(db.urls[0], connector=aiohttp.TCPConnector(ssl=tls), headers=headers)
    else:
        http = urllib3.connection_from_url(db.urls[0], ssl_context=tls, headers=headers)

    async def bare_get():
        response = await finish(http.request("GET", f"/v1/kv/{key}"))
        assert response.status == 200
        await finish(response.read())

    times = {lambda: finish(db.get(key)): [], bare_get: []}
    for _ in range(700):
        for call, seconds in times.items():
            start = time.perf_counter()
            await call()
            seconds.append(time.perf_counter() - start)
    await finish(http.close())
    return [statistics.median(seconds[200:]) for seconds in times.values()]


VERBS = {
    "connect": lambda _, urls, timeout: (trivet.AsyncTrivet if IS_ASYNC else trivet.Trivet)(urls, timeout=timeout),
    "has": lambda db, name: any(each.replace("_", "") == name.lower() for each in dir(db)),
    "url": lambda db: db.urls[0],
    "get": get,
    "keys": keys,
    "put": lambda db, key, value, id=None: db.put(key, b64decode(value), idempotency_key=id),
    "delete": lambda db, key, id=None: db.delete(key, idempotency_key=id),
    "touch": lambda db, key, id=None: db.touch(key, 3600, idempotency_key=id),
    "increment": lambda target, key, id=None: target.increment(key, idempotency_key=id),
    "update": lambda db, key: db.update(key, lambda old: old | {"visits": old["visits"] + 1}),
    "if_held": lambda transaction, lease: transaction.if_held(results[lease]),
    "commit": commit,
    "lock": lambda db, name, seconds, wait: db.lock(name, lease=seconds, wait=wait),
    "put_owned": lambda db, key, seconds: db.put_owned(key, "me", lease=seconds),
    "register": lambda db, key, seconds: db.register(key, "me", lease=seconds),
    "held": lambda lease: lease.held,
    "number": lambda lease: lease.fencing_number,
    "await_loss": lambda lease: lease.lost.wait(),
    "problem": lambda registration: registration.error and str(registration.error),
    "copy": lambda view: {key: entry.text for key, entry in view.snapshot.items()},
    "watch": lambda db, prefix: db.watch(prefix, existing=True),
    "next": next_event,
    "suspend": suspend,
    "measure": measure,
}


async def serve(id, on, verb, arguments):
    tasks[id] = asyncio.current_task()
    try:
        target = tasks[on] if verb == "cancel" else results.get(on)
        run = VERBS.get(verb, lambda target, *arguments: getattr(target, verb)(*arguments))
        results[id] = await finish(run(target, *arguments))
        answer = {"outcome": "done", "value": results[id]}
    except BaseException as failure:
        error = failure.__cause__ if isinstance(failure, trivet.BatchError) else failure
        outcome = next(name for kind, name in OUTCOMES.items() if isinstance(error, kind))
        type, key = getattr(error, "type", None), getattr(error, "idempotency_key", None)
        answer = {"outcome": outcome, "message": repr(error), "type": type, "key": key}
    line = json.dumps({"id": id, **answer}, default=lambda other: None)
    with printing:
        print(line, flush=True)


printing = threading.Lock()
loop = asyncio.new_event_loop()
threading.Thread(target=loop.run_forever, daemon=True).start()
for line in sys.stdin:
    request = serve(**json.loads(line))
    if IS_ASYNC:
        asyncio.run_coroutine_threadsafe(request, loop)
    else:
        threading.Thread(target=asyncio.run, args=[request], daemon=True).start()
