"""Does everyday tasks with the client that OtherLanguagesIT generates. The argument is the URL of a node."""
import sys

import openapi_client as api

client = api.ApiClient(api.Configuration(host=sys.argv[1]))
keys, locks = api.KeysApi(client), api.LocksApi(client)

KEY = "generated//../a b+%?#é"
keys.put_key(KEY, body=b"\xff\0")
assert keys.get_key(KEY) == b"\xff\0"
keys.post_key(KEY, touch="", ttl="1h")
[listed] = keys.list_keys(prefix="generated/", consistency="snapshot").keys
assert listed.key == KEY and listed.expires_at
keys.delete_key(KEY, if_match=listed.etag)
assert keys.count_keys(prefix="generated/").count == 0
assert keys.post_key("generated/counter", increment=2) == "2"

put = {"op": "put", "key": KEY, "value": {"text": "[1]"}, "type": "application/json"}
keys.transaction(api.Transaction.from_dict({"conditions": [{"key": KEY, "version": 0}], "operations": [put]}))
assert keys.get_key(KEY) == b"[1]"
assert keys.batch(api.Batch.from_dict({"operations": [put]})).results[0].status == 200

lease = locks.acquire_lock("generated", lease="1h")
locks.renew_lease(name="generated", lease_id=lease.lease_id)
assert len(locks.get_lock("generated").holders) == 1
locks.release_lock(name="generated", lease_id=lease.lease_id)
