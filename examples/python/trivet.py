"""Calls Trivet with only Python's standard library. Run it with: python3 trivet.py"""
import contextlib, http.client, itertools, json, os, secrets, threading, time
import urllib.error, urllib.parse, urllib.request, uuid

URLS = os.environ.get("TRIVET_URL", "http://localhost:8000").split(",")
AUTH = {"Authorization": "Bearer " + os.environ["TRIVET_TOKEN"]} if "TRIVET_TOKEN" in os.environ else {}


def uuid7():
    millis = time.time_ns() // 1_000_000
    return uuid.UUID(int=millis << 80 | 7 << 76 | secrets.randbits(12) << 64 | 2 << 62 | secrets.randbits(62))


def call(method, path, body=None, key=None, wait=0):
    """Returns the status and the body. Every attempt has the same idempotency key, so a write counts once."""
    headers = {**AUTH, "Idempotency-Key": str(key)} if key else AUTH
    deadline = time.monotonic() + wait + 20
    for url in itertools.cycle(URLS):
        try:
            request = urllib.request.Request(url + path, body, headers, method=method)
            with urllib.request.urlopen(request, timeout=wait + 2) as response:
                return response.status, response.read().decode()
        except urllib.error.HTTPError as error:
            if error.code < 500:
                return error.code, error.read().decode()
        except (OSError, http.client.HTTPException):
            pass  # The node is down or paused.
        if time.monotonic() > deadline:
            raise TimeoutError(f"The outcome of {method} {path} is unknown.")
        time.sleep(0.1)


def watch(prefix):
    """Yields each event's name and data, and resumes at another node. List the keys again after "reset"."""
    headers = dict(AUTH)
    for url in itertools.cycle(URLS):
        query = urllib.parse.urlencode({"prefix": prefix, "values": "true", "heartbeat": "1s"})
        try:
            with urllib.request.urlopen(urllib.request.Request(f"{url}/v1/watch?{query}", None, headers), timeout=5) as stream:
                for line in stream:
                    field, _, value = line.decode().partition(": ")
                    if field == "event":
                        event = value.strip()
                    elif field == "data" and value.endswith("\n"):
                        yield event, json.loads(value)
                    elif field == "id" and value.endswith("\n"):
                        headers["Last-Event-ID"] = value.strip()
        except (OSError, http.client.HTTPException) as error:
            if getattr(error, "code", 500) < 500:
                raise
        time.sleep(0.5)


@contextlib.contextmanager
def lock(name, seconds=15):
    """Waits for the lock, renews it in the background, and releases it at the end."""
    path, lease_id = "/v1/locks/" + urllib.parse.quote(name, safe=""), uuid.uuid4()
    status, body = 409, "lock-timeout"
    while status == 409 and "lock-timeout" in body:  # The same id keeps our place in the queue.
        status, body = call("POST", f"{path}?lease={seconds}s&wait=5s", key=lease_id, wait=5)
    if status != 200:
        raise RuntimeError(body)
    released = threading.Event()

    def renew():
        while not released.wait(seconds / 4) and call("PUT", f"{path}?lease_id={lease_id}")[0] == 200:
            pass

    threading.Thread(target=renew, daemon=True).start()
    try:
        yield json.loads(body)
    finally:
        released.set()
        call("DELETE", f"{path}?lease_id={lease_id}")


if __name__ == "__main__":
    print("Visits:", call("POST", "/v1/kv/example/visits?increment=1", key=uuid7())[1])

    for event, data in watch("example/python/"):
        if event == "ready":
            call("PUT", "/v1/kv/example/python/greeting", b"hello", key=uuid7())
        elif event == "put":
            print("Changed:", data["key"], data["value"]["text"])
            break

    with lock("example") as lease:
        # This process can freeze and lose the lock. So pass the number to the resource that you protect.
        print("Fencing number:", lease["fencing_number"])
