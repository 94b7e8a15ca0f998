openapi: 3.1.0
info:
  title: Trivet
  version: 2.1.0-SNAPSHOT
  license:
    name: Apache-2.0
    identifier: Apache-2.0
  description: |
    A fault-tolerant key-value store with linearizable keys. You can send any request to any node. Three APIs access the
    same data:

    * **Native** (`/v1`): values are raw bytes.
    * **JSON** (`/kv`, `/keys`): values are wrapped in JSON.
    * **Text** (`/api/kv`): values and responses are plain text.

    A key is 1 to 1,024 bytes of UTF-8 and may contain slashes. Everything after `/v1/kv/` is the key, percent-decoded
    once and not normalized. A plus sign is literal in a path, but means a space in a query. Unknown query parameters
    are rejected. So are `If-Match` and `If-None-Match` where they are not listed, except `If-None-Match` on a GET.
    A duration is an integer with a unit: `ms`, `s`, `m`, `h` or `d`. Several add up, as in `1h30m`.

    Errors are returned as `application/problem+json`. After a 4xx or 503, the request has changed nothing. After a 500
    or 504, the outcome is unknown. Retry a 504 within 30 s, with the value of `Trivet-Operation` as `Idempotency-Key`.
    The write is then applied at most once.
servers:
  - url: /
security:
  - {}
  - token: []
tags:
  - name: keys
    description: The native API
  - name: history
    description: Earlier versions of keys, and undo
  - name: locks
    description: Locks, semaphores and leader election
  - name: json
    description: The JSON API
  - name: text
    description: The text API
  - name: cluster
    description: The state of the cluster, as this node sees it
  - name: admin
    description: Admin commands
  - name: backups
    description: The requests of `trivet backup` and `trivet restore`
  - name: sites
    description: Linked sites
  - name: node
    description: The health and metrics of this node
paths:
  /v1/kv/{key}:
    parameters:
      - $ref: '#/components/parameters/Key'
    get:
      tags: [keys]
      operationId: getKey
      summary: Read a value
      description: HEAD returns the same headers without the value.
      parameters:
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/Worker'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/Session'
        - $ref: '#/components/parameters/Seen'
        - name: versions
          in: query
          description: Returns all versions of a conflict between linked sites as JSON, instead of the value
          schema: { type: string, const: '' }
          allowEmptyValue: true
        - name: wait
          in: query
          description: |
            Long poll for 100ms to 30s. With `If-None-Match` it waits for a change. Without that header it waits until
            the key exists.
          schema: { type: string }
          example: 30s
      responses:
        '200':
          description: The value, with the content type it was stored with
          headers:
            ETag: { $ref: '#/components/headers/ETag' }
            Last-Modified: { $ref: '#/components/headers/LastModified' }
            Trivet-Version: { $ref: '#/components/headers/Version' }
            Trivet-Fencing-Number: { $ref: '#/components/headers/FencingNumber' }
            Trivet-Clock: { $ref: '#/components/headers/Clock' }
            Trivet-Conflicts: { $ref: '#/components/headers/Conflicts' }
            Trivet-Replica: { $ref: '#/components/headers/Replica' }
            Trivet-Consistency: { $ref: '#/components/headers/Consistency' }
            Trivet-Operation: { $ref: '#/components/headers/Operation' }
            Trivet-Modified-At: { $ref: '#/components/headers/ModifiedAt' }
            Trivet-Expires-At: { $ref: '#/components/headers/ExpiresAt' }
          content:
            # Generators take the first type, so a generated client returns bytes.
            '*/*':
              schema: { type: string, format: binary }
              example: hello
            application/json:
              schema:
                anyOf: [{ $ref: '#/components/schemas/KeyVersions' }, { description: A value that was stored as JSON }]
        '304':
          description: The value matches If-None-Match
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchKey' }
        '412': { $ref: '#/components/responses/PreconditionFailed' }
        '503': { $ref: '#/components/responses/NotDone' }
    put:
      tags: [keys]
      operationId: putKey
      summary: Store a value
      description: |
        Stores the body unchanged, up to 1 MiB by default. The default content type is `application/octet-stream`.
        Without `ttl` the key never expires.
      parameters:
        - $ref: '#/components/parameters/Ttl'
        - $ref: '#/components/parameters/Acks'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/Session'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        content:
          # Generated clients send the first type as their Content-Type.
          application/octet-stream:
            schema: { type: string, format: binary }
          '*/*':
            schema: { type: string, format: binary }
            example: hello
      responses:
        '200':
          description: The value was replaced
          headers:
            ETag: { $ref: '#/components/headers/ETag' }
            Trivet-Version: { $ref: '#/components/headers/Version' }
            Trivet-Fencing-Number: { $ref: '#/components/headers/FencingNumber' }
            Trivet-Replica: { $ref: '#/components/headers/Replica' }
            Trivet-Replicas: { $ref: '#/components/headers/Replicas' }
            Trivet-Operation: { $ref: '#/components/headers/Operation' }
        '201':
          description: The key was created
          headers:
            ETag: { $ref: '#/components/headers/ETag' }
            Trivet-Version: { $ref: '#/components/headers/Version' }
            Trivet-Fencing-Number: { $ref: '#/components/headers/FencingNumber' }
            Trivet-Replica: { $ref: '#/components/headers/Replica' }
            Trivet-Replicas: { $ref: '#/components/headers/Replicas' }
            Trivet-Operation: { $ref: '#/components/headers/Operation' }
        '400': { $ref: '#/components/responses/Malformed' }
        '408': { $ref: '#/components/responses/TooSlow' }
        '409': { $ref: '#/components/responses/NeedsHome' }
        '412': { $ref: '#/components/responses/PreconditionFailed' }
        '413': { $ref: '#/components/responses/TooLarge' }
        '415': { $ref: '#/components/responses/Encoded' }
        '421': { $ref: '#/components/responses/NotAtHome' }
        '422': { $ref: '#/components/responses/Reused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/Unknown' }
        '507': { $ref: '#/components/responses/DiskFull' }
    delete:
      tags: [keys]
      operationId: deleteKey
      summary: Delete a key
      parameters:
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/Session'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '204':
          description: The key was deleted
          headers:
            Trivet-Fencing-Number: { $ref: '#/components/headers/FencingNumber' }
            Trivet-Replica: { $ref: '#/components/headers/Replica' }
            Trivet-Operation: { $ref: '#/components/headers/Operation' }
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchKey' }
        '412': { $ref: '#/components/responses/PreconditionFailed' }
        '421': { $ref: '#/components/responses/NotAtHome' }
        '422': { $ref: '#/components/responses/Reused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/Unknown' }
    post:
      tags: [keys]
      operationId: postKey
      summary: Increment a counter, or set a new time to live
      description: |
        Use either `increment` or `touch`. `increment` adds to a decimal value; a missing key counts as 0. Its `ttl`
        applies only if it creates the key. `touch` sets a new time to live and keeps the value and its ETag.
      parameters:
        - name: increment
          in: query
          description: The amount to add. An empty value means 1.
          schema: { type: integer, format: int64 }
          example: 5
          allowEmptyValue: true
        - name: touch
          in: query
          description: Sets the time to live to `ttl`
          schema: { type: string, const: '' }
          allowEmptyValue: true
        - $ref: '#/components/parameters/Ttl'
        - $ref: '#/components/parameters/Min'
        - $ref: '#/components/parameters/Max'
        - $ref: '#/components/parameters/Acks'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/Session'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200': { $ref: '#/components/responses/CounterUpdated' }
        '201': { $ref: '#/components/responses/CounterCreated' }
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchKey' }
        '409': { $ref: '#/components/responses/NotIncremented' }
        '412': { $ref: '#/components/responses/PreconditionFailed' }
        '421': { $ref: '#/components/responses/NotAtHome' }
        '422': { $ref: '#/components/responses/Reused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/Unknown' }
        '507': { $ref: '#/components/responses/DiskFull' }
  /v1/kv/{key}/increment:
    parameters:
      - $ref: '#/components/parameters/Key'
    post:
      tags: [keys]
      operationId: incrementKey
      summary: Increment a counter (short form for keys without a slash)
      description: |
        If the query contains `increment` or `touch`, this is `POST /v1/kv/{key}` for a key that ends in `/increment`.
      parameters:
        - name: by
          in: query
          description: The amount to add. The default is 1.
          schema: { type: integer, format: int64 }
          example: 5
        - name: increment
          in: query
          description: See `POST /v1/kv/{key}`
          schema: { type: integer, format: int64 }
        - name: touch
          in: query
          description: See `POST /v1/kv/{key}`
          schema: { type: string, const: '' }
          allowEmptyValue: true
        - $ref: '#/components/parameters/Ttl'
        - $ref: '#/components/parameters/Min'
        - $ref: '#/components/parameters/Max'
        - $ref: '#/components/parameters/Acks'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/Session'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200': { $ref: '#/components/responses/CounterUpdated' }
        '201': { $ref: '#/components/responses/CounterCreated' }
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchKey' }
        '409': { $ref: '#/components/responses/NotIncremented' }
        '412': { $ref: '#/components/responses/PreconditionFailed' }
        '421': { $ref: '#/components/responses/NotAtHome' }
        '422': { $ref: '#/components/responses/Reused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/Unknown' }
        '507': { $ref: '#/components/responses/DiskFull' }
  /v1/kv:
    get:
      tags: [keys]
      operationId: listKeys
      summary: List keys
      description: |
        Returns keys in byte order. By default, not even one page is a snapshot. A page holds up to about 1 MiB
        and may be shorter than `limit`. Continue until `next` is absent.
      parameters:
        - name: prefix
          in: query
          description: Only keys with this prefix
          schema: { type: string }
          example: users/
        - $ref: '#/components/parameters/Start'
        - $ref: '#/components/parameters/End'
        - $ref: '#/components/parameters/After'
        - $ref: '#/components/parameters/Limit'
        - name: reverse
          in: query
          description: Start with the highest key
          schema: { type: boolean, default: false }
        - name: delimiter
          in: query
          description: Keys that have this text after the prefix appear only as their folder
          schema: { type: string, minLength: 1 }
        - name: consistency
          in: query
          description: |
            `snapshot` returns all keys at one moment, up to 10,000 keys and `MAX_BATCH_SIZE`. It takes no `limit`,
            `after` or `conflicts`.
          schema: { type: string, enum: [linearizable, snapshot], default: linearizable }
        - name: values
          in: query
          description: Include the values
          schema: { type: boolean, default: false }
        - name: deleted
          in: query
          description: Also name the deleted keys that still have a history
          schema: { type: boolean, default: false }
        - name: conflicts
          in: query
          description: |
            Only keys that linked sites wrote concurrently. One request searches up to 1,000 keys, so a page may be
            empty and still have `next`.
          schema: { type: boolean, default: false }
        - $ref: '#/components/parameters/Timeout'
        - name: wait
          in: query
          description: |
            Waits from 100ms to 30s until the snapshot's ETag differs from `If-None-Match`. Without that header, the
            snapshot is returned at once. Other lists reject this parameter.
          schema: { type: string }
        - name: If-None-Match
          in: header
          description: The ETag of a snapshot that you already have. Other lists ignore this header.
          schema: { type: string }
      responses:
        '200':
          description: A page
          headers:
            ETag: { $ref: '#/components/headers/SnapshotETag' }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/KeyPage' }
              example:
                keys:
                  - key: users/1
                    version: 3
                    etag: '"AAAAAAABAAAAAAAAAAAAAw"'
                    size: 5
                    type: text/plain
                    modified_at: '2026-01-01T00:00:00Z'
                    value: { text: hello }
                next: AXVzZXJzLzE
        '304':
          description: The snapshot has an ETag from `If-None-Match`
          headers:
            ETag: { $ref: '#/components/headers/SnapshotETag' }
        '400': { $ref: '#/components/responses/Malformed' }
        '413': { $ref: '#/components/responses/TooLarge' }
        '503': { $ref: '#/components/responses/NotDone' }
    delete:
      tags: [keys]
      operationId: deletePrefix
      summary: Delete the keys with a prefix
      description: |
        Deletes the keys one by one, for half of the timeout and up to about 10,000 keys. Continue until `next` is absent.
        Keys that others write meanwhile may stay. After a 504, some keys may be deleted; repeat the request.
      parameters:
        - name: prefix
          in: query
          required: true
          schema: { type: string, minLength: 1 }
          example: tmp/
        - $ref: '#/components/parameters/Start'
        - $ref: '#/components/parameters/End'
        - $ref: '#/components/parameters/After'
        - $ref: '#/components/parameters/Timeout'
      responses:
        '200':
          description: The number of keys that this request has deleted
          content:
            application/json:
              schema:
                type: object
                required: [deleted]
                properties:
                  deleted: { type: integer }
                  next: { $ref: '#/components/schemas/Next' }
        '400': { $ref: '#/components/responses/Malformed' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/Unknown' }
  /v1/count:
    get:
      tags: [keys]
      operationId: countKeys
      summary: Count the keys with a prefix
      description: Counts for half of the timeout. Continue until `next` is absent, and add up the counts.
      parameters:
        - name: prefix
          in: query
          description: Only keys with this prefix
          schema: { type: string }
          example: users/
        - $ref: '#/components/parameters/Start'
        - $ref: '#/components/parameters/End'
        - $ref: '#/components/parameters/After'
        - name: histories
          in: query
          description: Add the histories to `bytes`, also those of deleted keys
          schema: { type: boolean, default: false }
        - $ref: '#/components/parameters/Timeout'
      responses:
        '200':
          description: The number of keys that this request has counted
          content:
            application/json:
              schema:
                type: object
                required: [count]
                properties:
                  count: { type: integer, format: int64 }
                  bytes: { type: integer, format: int64, description: The size of these keys and their values }
                  next: { $ref: '#/components/schemas/Next' }
        '400': { $ref: '#/components/responses/Malformed' }
        '503': { $ref: '#/components/responses/NotDone' }
  /v1/history/{key}:
    parameters:
      - $ref: '#/components/parameters/Key'
      - $ref: '#/components/parameters/Timeout'
    get:
      tags: [history]
      operationId: getHistory
      summary: Show the versions of a key
      responses:
        '200':
          description: The versions, also of a deleted key
          content:
            application/json:
              schema: { $ref: '#/components/schemas/History' }
        '400': { $ref: '#/components/responses/Malformed' }
        '409': { $ref: '#/components/responses/NoHistory' }
        '503': { $ref: '#/components/responses/NotDone' }
    delete:
      tags: [history]
      operationId: eraseHistory
      summary: Erase all earlier versions of a key
      description: Only an operator may do this. The present value stays. It also works on full disks.
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200':
          description: The key has no earlier versions any more
          content:
            application/json:
              schema: { $ref: '#/components/schemas/ErasedHistory' }
        '400': { $ref: '#/components/responses/Malformed' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/Unknown' }
  /v1/undo:
    get:
      tags: [history]
      operationId: planUndo
      summary: Plan an undo
      description: |
        Changes nothing. To run the plan, send a `revert` for each step that restores, revives or deletes, in a transaction
        or in batches. A page may be empty. Continue until `next` is absent, with the `to` of the first page.
      parameters:
        - name: key
          in: query
          description: The key. Give either this or `prefix`.
          schema: { type: string, minLength: 1 }
        - name: prefix
          in: query
          description: All keys with this prefix. One history rule must cover them.
          schema: { type: string }
          example: config/
        - name: to
          in: query
          description: A time such as 2030-01-31T12:00:00Z, or a duration before now. Without it, a key goes back one version.
          schema: { type: string }
          example: 10m
        - $ref: '#/components/parameters/After'
        - $ref: '#/components/parameters/Timeout'
      responses:
        '200':
          description: One step for each key that has changed
          content:
            application/json:
              schema: { $ref: '#/components/schemas/UndoPlan' }
        '400': { $ref: '#/components/responses/Malformed' }
        '409': { $ref: '#/components/responses/NoHistory' }
        '503': { $ref: '#/components/responses/NotDone' }
  /v1/history-rules:
    get:
      tags: [history]
      operationId: listHistoryRules
      summary: List the prefixes that keep a history
      responses:
        '200':
          description: The rules whose keys you may read
          content:
            application/json:
              schema: { $ref: '#/components/schemas/HistoryRules' }
        '503': { $ref: '#/components/responses/NotDone' }
    put:
      tags: [history]
      operationId: keepHistory
      summary: Make a prefix keep a history, or change its limits
      description: The prefix must overlap neither another rule nor a prefix that linked sites share. An existing rule keeps the limits that you omit. A new rule needs all workers. You can safely repeat this request.
      parameters:
        - name: versions
          in: query
          description: The most earlier versions of each key. A new rule has 10.
          schema: { type: integer, minimum: 1, maximum: 100 }
        - name: for
          in: query
          description: How long a version is kept after it was replaced, from 1m to 365d. A new rule has 7d.
          schema: { type: string }
        - $ref: '#/components/parameters/HistoryPrefix'
        - $ref: '#/components/parameters/Timeout'
      responses:
        '200':
          description: Every write from now on is recorded
          content:
            application/json:
              schema: { $ref: '#/components/schemas/HistoryRule' }
        '400': { $ref: '#/components/responses/Malformed' }
        '409': { $ref: '#/components/responses/CommandRefused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/CommandOutcomeUnknown' }
    delete:
      tags: [history]
      operationId: stopHistory
      summary: Stop keeping the history of a prefix
      parameters:
        - $ref: '#/components/parameters/HistoryPrefix'
        - $ref: '#/components/parameters/Timeout'
      responses:
        '204':
          description: The prefix has no rule any more
        '400': { $ref: '#/components/responses/Malformed' }
        '409': { $ref: '#/components/responses/CommandRefused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/CommandOutcomeUnknown' }
  /v1/locks/{name}:
    parameters:
      - name: name
        in: path
        required: true
        description: The lock's name, percent-encoded. The prefix and the name together are its key.
        schema: { type: string, minLength: 1 }
        example: nightly
      - $ref: '#/components/parameters/LockPrefix'
      - $ref: '#/components/parameters/Timeout'
    post:
      tags: [locks]
      operationId: acquireLock
      summary: Acquire a lock, a permit or a leadership
      description: |
        Waiters are served in the order of their arrival. A waiter that disconnects leaves the queue. To wait longer, or
        after a failure, repeat the request within 5 s with the same `Idempotency-Key`. You then keep your place.
      parameters:
        - name: lease
          in: query
          description: How long you hold the lock without a renewal, from 1s to 1d
          schema: { type: string, default: 15s }
        - name: wait
          in: query
          description: How long to wait for your turn, up to 30s
          schema: { type: string, default: 0s }
        - name: permits
          in: query
          description: The most holders at a time. If holders disagree, the lowest number counts.
          schema: { type: integer, minimum: 1, maximum: 1000, default: 1 }
        - name: owner
          in: query
          description: A text that others can read, such as your address
          schema: { type: string, maxLength: 512 }
        - name: Idempotency-Key
          in: header
          description: A UUID of any version, which becomes the lease id. Use a new UUID for each acquisition.
          schema: { type: string, format: uuid }
      responses:
        '200':
          description: You hold the lock
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Lease' }
        '400': { $ref: '#/components/responses/Malformed' }
        '409': { $ref: '#/components/responses/NotAcquired' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/Unknown' }
        '507': { $ref: '#/components/responses/DiskFull' }
    put:
      tags: [locks]
      operationId: renewLease
      summary: Renew a lease for its whole length
      description: Every 200 extends the lease, because `Idempotency-Key` is ignored. After a 504, send the request again.
      parameters:
        - $ref: '#/components/parameters/LeaseId'
      responses:
        '200':
          description: You still hold the lock
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Lease' }
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchLease' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/Unknown' }
    delete:
      tags: [locks]
      operationId: releaseLock
      summary: Release a lock
      description: If the lease still waits, it leaves the queue, and its waiting request gets 409 `lock-timeout`.
      parameters:
        - $ref: '#/components/parameters/LeaseId'
      responses:
        '204':
          description: The lease has ended
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchLease' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/Unknown' }
    get:
      tags: [locks]
      operationId: getLock
      summary: Show the holders and the waiters
      parameters:
        - name: wait
          in: query
          description: Waits from 100ms to 30s until the holders differ from those of the ETag in `If-None-Match`
          schema: { type: string }
        - $ref: '#/components/parameters/IfNoneMatch'
      responses:
        '200':
          description: The lock. A free lock has no holders.
          headers:
            ETag: { $ref: '#/components/headers/ETag' }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Lock' }
        '304':
          description: The holders have not changed during the wait
        '400': { $ref: '#/components/responses/Malformed' }
        '503': { $ref: '#/components/responses/NotDone' }
  /v1/locks:
    get:
      tags: [locks]
      operationId: listLocks
      summary: List the locks that are in use
      description: A page may be shorter than `limit`, or empty. Continue until `next` is absent.
      parameters:
        - $ref: '#/components/parameters/LockPrefix'
        - $ref: '#/components/parameters/After'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Timeout'
      responses:
        '200':
          description: A page
          content:
            application/json:
              schema:
                type: object
                required: [locks]
                properties:
                  locks: { type: array, items: { $ref: '#/components/schemas/Lock' } }
                  next: { $ref: '#/components/schemas/Next' }
        '400': { $ref: '#/components/responses/Malformed' }
        '503': { $ref: '#/components/responses/NotDone' }
  /v1/watch:
    get:
      tags: [keys]
      operationId: watch
      summary: Watch changes
      description: |
        Streams server-sent events:

        * `put`, `delete`, `expire`: the state of a key after a change.
        * `ready`: the stream covers all changes from here on.
        * `reset`: changes were missed; list the keys again.
        * `end`: the node is closing the stream; reconnect with the last id.

        Versions of a key may be skipped or repeated, but never arrive out of order. A block with only an `id` advances
        your position. Comments keep the connection alive.

        A node that has not been ready for 2 s ends its streams, and answers 503. With `Accept: text/event-stream`, it
        sends only the event `end` instead, because an `EventSource` gives up after an error status.
      parameters:
        - name: prefix
          in: query
          description: Only keys with this prefix
          schema: { type: string }
          example: users/
        - name: values
          in: query
          description: Include the values, except large ones
          schema: { type: boolean, default: false }
        - name: since
          in: query
          description: The same as Last-Event-ID, for clients that cannot send that header
          schema: { type: string }
        - name: heartbeat
          in: query
          description: Also send a comment at this interval, from 500ms to 30s, so that you notice a silent node sooner
          schema: { type: string }
          example: 1s
        - name: Last-Event-ID
          in: header
          description: Resume after this event id, which may come from any node
          schema: { type: string }
      responses:
        '200':
          description: The stream
          content:
            text/event-stream:
              schema: { type: string }
              example: |
                event: put
                data: {"key":"users/1","version":3,"etag":"\"AAAAAAABAAAAAAAAAAAAAw\"","size":5,"type":"text/plain","modified_at":"2026-01-01T00:00:00Z","fencing_number":3}
        '400': { $ref: '#/components/responses/Malformed' }
        '503': { $ref: '#/components/responses/NotDone' }
  /v1/batch:
    post:
      tags: [keys]
      operationId: batch
      summary: Run many operations in one request
      description: |
        Accepts up to 1,000 operations in 8 MiB. Each operation is atomic, but the batch is not. One malformed operation
        rejects the whole batch.

        Only operations on the same key run in order. After an unknown outcome, the remaining operations on that key are
        skipped. A response holds up to 8 MiB of values; a `get` that does not fit fails with 413.
      parameters:
        - name: Trivet-Renewal
          in: header
          description: |
            Lets the batch pass the queue of a busy node. The batch may then have only up to 16 touches and deletes, each
            with an ETag in `if_match`.
          schema: { type: string, enum: ['true'] }
        - $ref: '#/components/parameters/Timeout'
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/Batch' }
            example:
              operations:
                - { op: put, key: a, value: { text: hello }, ttl: 60s, if_none_match: '*' }
                - { op: get, key: b }
                - { op: delete, key: c }
      responses:
        '200':
          description: One result for each operation, in the order of the request
          content:
            application/json:
              schema: { $ref: '#/components/schemas/BatchResults' }
              example:
                results:
                  - status: 201
                    operation: 0190163d-8694-739b-aea5-966c26f8ad91
                    replica: w1
                    etag: '"AAAAAAABAAAAAAAAAAAAAw"'
                    version: 1
                    fencing_number: 3
                    key: a
                  - status: 200
                    replica: w2
                    etag: '"AAAAAAABAAAAAAAAAAAABA"'
                    version: 7
                    fencing_number: 7
                    size: 5
                    type: text/plain
                    modified_at: '2026-01-01T00:00:00Z'
                    value: { text: world }
                    operation: 0190163d-8694-739b-aea5-966c26f8ad92
                    key: b
                  - status: 404
                    operation: 0190163d-8694-739b-aea5-966c26f8ad93
                    problem:
                      type: urn:trivet:problem:no-such-key
                      title: Key not found
                      status: 404
                      detail: The key does not exist. Nothing was changed.
                    key: c
        '400': { $ref: '#/components/responses/Malformed' }
        '408': { $ref: '#/components/responses/TooSlow' }
        '413': { $ref: '#/components/responses/TooLarge' }
        '415': { $ref: '#/components/responses/Encoded' }
        '503': { $ref: '#/components/responses/NotDone' }
  /v1/txn:
    post:
      tags: [keys]
      operationId: transaction
      summary: Check, read and write several keys, all or nothing
      description: |
        If all conditions hold, all operations take effect at one moment. Otherwise nothing changes. Conditions and gets
        see the state before the writes. A transaction without writes ignores `Idempotency-Key`. Gets of shared keys
        whose home is another site can show half a transaction of that site.

        A transaction names at most 500 different keys, with at most one get and one write for each. The values of its
        puts may have 1 MiB together, and so may the values of its gets. The present values of the keys that it writes
        may have 8 MiB together.
      parameters:
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/Transaction' }
            example:
              conditions:
                - { key: plan, if_none_match: '*' }
              operations:
                - { op: put, key: plan, value: { text: v2 } }
                - { op: increment, key: runs }
                - { op: get, key: owner }
      responses:
        '200':
          description: The transaction was committed
          headers:
            Trivet-Operation: { $ref: '#/components/headers/Operation' }
          content:
            application/json:
              schema:
                type: object
                required: [results, replayed]
                properties:
                  results: { $ref: '#/components/schemas/TransactionResults' }
                  replayed: { $ref: '#/components/schemas/Replayed' }
              example:
                results:
                  - { status: 201, fencing_number: 3, etag: '"AAAAAAABAAAAAAAAAAAAAw"', version: 1, key: plan }
                  - { status: 200, fencing_number: 9, counter: 7, etag: '"AAAAAAABAAAAAAAAAAAABA"', version: 7, key: runs }
                  - { status: 404, key: owner }
                replayed: false
        '400': { $ref: '#/components/responses/Malformed' }
        '408': { $ref: '#/components/responses/TooSlow' }
        '409':
          description: The increment at `failed_operation` found no number, or would pass its `min` or `max`. Nothing was changed.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
        '412':
          description: The condition at `failed_condition` does not hold. Nothing was changed. `results` has the gets.
          content:
            application/problem+json:
              schema: { $ref: '#/components/schemas/Problem' }
        '413': { $ref: '#/components/responses/TooLarge' }
        '415': { $ref: '#/components/responses/Encoded' }
        '421': { $ref: '#/components/responses/NotAtHome' }
        '422': { $ref: '#/components/responses/Reused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/Unknown' }
        '507': { $ref: '#/components/responses/DiskFull' }
  /kv/{key}:
    parameters:
      - $ref: '#/components/parameters/Key'
    get:
      tags: [json]
      operationId: getJsonValue
      summary: Read a value with its metadata
      parameters:
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/Worker'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/Seen'
      responses:
        '200': { $ref: '#/components/responses/JsonValue' }
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchKey' }
        '503': { $ref: '#/components/responses/NotDone' }
    put:
      tags: [json]
      operationId: putJsonValue
      summary: Store a value
      parameters:
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody: { $ref: '#/components/requestBodies/JsonValue' }
      responses:
        '200': { $ref: '#/components/responses/JsonValueReplaced' }
        '201': { $ref: '#/components/responses/JsonValueCreated' }
        '400': { $ref: '#/components/responses/Malformed' }
        '408': { $ref: '#/components/responses/TooSlow' }
        '409': { $ref: '#/components/responses/VersionConflict' }
        '412': { $ref: '#/components/responses/PreconditionFailed' }
        '413': { $ref: '#/components/responses/TooLarge' }
        '415': { $ref: '#/components/responses/Encoded' }
        '421': { $ref: '#/components/responses/NotAtHome' }
        '422': { $ref: '#/components/responses/Reused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/Unknown' }
        '507': { $ref: '#/components/responses/DiskFull' }
    delete:
      tags: [json]
      operationId: deleteJsonValue
      summary: Delete a key
      parameters:
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200': { $ref: '#/components/responses/JsonValueDeleted' }
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchKey' }
        '412': { $ref: '#/components/responses/PreconditionFailed' }
        '421': { $ref: '#/components/responses/NotAtHome' }
        '422': { $ref: '#/components/responses/Reused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/Unknown' }
  /kv:
    get:
      tags: [json]
      operationId: getJsonValueByQuery
      summary: Read a value with its metadata
      parameters:
        - $ref: '#/components/parameters/KeyInQuery'
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/Worker'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/Seen'
      responses:
        '200': { $ref: '#/components/responses/JsonValue' }
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchKey' }
        '503': { $ref: '#/components/responses/NotDone' }
    put:
      tags: [json]
      operationId: putJsonValueByBody
      summary: Store a value under the key given in the body
      parameters:
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody: { $ref: '#/components/requestBodies/JsonValue' }
      responses:
        '200': { $ref: '#/components/responses/JsonValueReplaced' }
        '201': { $ref: '#/components/responses/JsonValueCreated' }
        '400': { $ref: '#/components/responses/Malformed' }
        '408': { $ref: '#/components/responses/TooSlow' }
        '409': { $ref: '#/components/responses/VersionConflict' }
        '412': { $ref: '#/components/responses/PreconditionFailed' }
        '413': { $ref: '#/components/responses/TooLarge' }
        '415': { $ref: '#/components/responses/Encoded' }
        '421': { $ref: '#/components/responses/NotAtHome' }
        '422': { $ref: '#/components/responses/Reused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/Unknown' }
        '507': { $ref: '#/components/responses/DiskFull' }
    delete:
      tags: [json]
      operationId: deleteJsonValueByQuery
      summary: Delete a key
      parameters:
        - $ref: '#/components/parameters/KeyInQuery'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200': { $ref: '#/components/responses/JsonValueDeleted' }
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchKey' }
        '412': { $ref: '#/components/responses/PreconditionFailed' }
        '421': { $ref: '#/components/responses/NotAtHome' }
        '422': { $ref: '#/components/responses/Reused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/Unknown' }
  /keys:
    get:
      tags: [json]
      operationId: keysOfWorker
      summary: List the keys on one worker, which may be out of date
      parameters:
        - name: worker
          in: query
          description: The worker's name. The default is the worker that receives the request.
          schema: { type: string }
          example: w2
        - $ref: '#/components/parameters/After'
        - name: limit
          in: query
          description: The maximum number of keys on a page
          schema: { type: integer, minimum: 1, maximum: 1000, default: 1000 }
        - $ref: '#/components/parameters/Timeout'
      responses:
        '200':
          description: A page
          content:
            application/json:
              schema:
                type: object
                required: [node_id, keys]
                properties:
                  node_id: { type: string }
                  keys: { type: array, items: { type: string } }
                  next: { $ref: '#/components/schemas/Next' }
              example: { node_id: w1, keys: [a, b] }
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchWorker' }
        '503': { $ref: '#/components/responses/NotDone' }
  /api/kv/{key}:
    parameters:
      - $ref: '#/components/parameters/Key'
    get:
      tags: [text]
      operationId: getText
      summary: Read a value as text
      description: This API cannot access the keys `workers` and `worker/...`.
      parameters:
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/Worker'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/Seen'
      responses:
        '200':
          description: The value
          content:
            text/plain:
              schema: { type: string }
              example: 'Value: hello (Source: w1)'
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchKey' }
        '503': { $ref: '#/components/responses/NotDone' }
    put:
      tags: [text]
      operationId: putText
      summary: Store text
      parameters:
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody: { $ref: '#/components/requestBodies/Text' }
      responses:
        '200': { $ref: '#/components/responses/TextReplaced' }
        '201': { $ref: '#/components/responses/TextCreated' }
        '400': { $ref: '#/components/responses/Malformed' }
        '408': { $ref: '#/components/responses/TooSlow' }
        '412': { $ref: '#/components/responses/PreconditionFailed' }
        '413': { $ref: '#/components/responses/TooLarge' }
        '415': { $ref: '#/components/responses/Encoded' }
        '421': { $ref: '#/components/responses/NotAtHome' }
        '422': { $ref: '#/components/responses/Reused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/Unknown' }
        '507': { $ref: '#/components/responses/DiskFull' }
    post:
      tags: [text]
      operationId: postText
      summary: Store text; like PUT, but never returns 201
      parameters:
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody: { $ref: '#/components/requestBodies/Text' }
      responses:
        '200':
          description: The text was stored, whether or not the key existed
          content:
            text/plain:
              schema: { type: string }
        '400': { $ref: '#/components/responses/Malformed' }
        '408': { $ref: '#/components/responses/TooSlow' }
        '412': { $ref: '#/components/responses/PreconditionFailed' }
        '413': { $ref: '#/components/responses/TooLarge' }
        '415': { $ref: '#/components/responses/Encoded' }
        '421': { $ref: '#/components/responses/NotAtHome' }
        '422': { $ref: '#/components/responses/Reused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/Unknown' }
        '507': { $ref: '#/components/responses/DiskFull' }
  /api/kv/workers:
    get:
      tags: [text]
      operationId: workersText
      summary: List the workers, one per line
      responses:
        '200':
          description: The workers
          content:
            text/plain:
              schema: { type: string }
              example: "w1: UP, 12 keys, leads 32 partitions, http://127.0.0.1:8001\n"
  /api/kv/worker/{id}:
    parameters:
      - $ref: '#/components/parameters/Id'
    get:
      tags: [text]
      operationId: entriesOfWorker
      summary: List the keys and values on one worker, which may be out of date
      parameters:
        - $ref: '#/components/parameters/After'
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/Timeout'
      responses:
        '200':
          description: A page
          content:
            application/json:
              schema:
                type: object
                required: [worker, entries]
                properties:
                  worker: { type: string }
                  entries:
                    type: array
                    items:
                      type: object
                      required: [key, version, value]
                      properties:
                        key: { type: string }
                        version: { $ref: '#/components/schemas/Version' }
                        value:
                          oneOf:
                            - type: string
                            - $ref: '#/components/schemas/Base64'
                  next: { $ref: '#/components/schemas/Next' }
              example: { worker: w1, entries: [{ key: a, version: 1, value: hello }] }
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchWorker' }
        '503': { $ref: '#/components/responses/NotDone' }
  /v1/whoami:
    get:
      tags: [node]
      operationId: whoAmI
      summary: Show your user and its permissions
      responses:
        '200':
          description: The user. The empty prefix covers all keys.
          content:
            application/json:
              schema:
                type: object
                required: [name, role, read, write, authenticated_by, users]
                properties:
                  name: { type: string }
                  role: { type: string, enum: [client, viewer, backup, site, operator] }
                  read: { type: array, items: { type: string } }
                  write: { type: array, items: { type: string } }
                  users:
                    type: array
                    description: All your users, in the order in which they are tried. The fields above describe the first.
                    items:
                      type: object
                      required: [name, role, read, write]
                      properties:
                        name: { type: string }
                        role: { type: string }
                        read: { type: array, items: { type: string } }
                        write: { type: array, items: { type: string } }
                  person: { type: string, description: The readable name of an OpenID Connect token's owner }
                  subject: { type: string, description: The subject of an OpenID Connect token }
                  groups: { type: array, items: { type: string }, description: The groups of an OpenID Connect token }
                  authenticated_by: { type: string }
                  expires_at: { type: string, format: date-time }
              example:
                name: shop
                role: client
                read: [shop/, prices/]
                write: [shop/]
                users: [{ name: shop, role: client, read: [shop/, prices/], write: [shop/] }]
                authenticated_by: token
                expires_at: '2030-01-31T00:00:00Z'
  /v1/routing:
    get:
      tags: [cluster]
      operationId: routing
      summary: Show where a client can send each key
      description: >-
        A key's partition is its unsigned XXH64 hash with seed 0, times the number of partitions, divided by 2^64.
        If `groups` is true and the key has a folder whose name starts with `@`, hash only the first such name.
        That name includes the `@`, but no slash.
        Before you use a URL, check that its `/health/ready` returns the node's `id` in the header `Trivet-Node`.
      responses:
        '200':
          description: The nodes, and the name of each partition's leader or else its preferred leader
          content:
            application/json:
              schema:
                type: object
                required: [nodes, leaders]
                properties:
                  nodes:
                    type: array
                    items:
                      type: object
                      required: [name, url, id]
                      properties:
                        name: { type: string }
                        url: { type: string }
                        id: { type: string }
                  leaders: { type: array, items: { type: string } }
                  groups: { type: boolean, description: Always true; keys with the same `@` folder share a partition }
              example:
                nodes: [{ name: w1, url: 'http://10.0.0.1:8000', id: 5f1c0e7a9b3d2c41 }]
                leaders: [w1, w1]
                groups: true
        '503': { $ref: '#/components/responses/NotDone' }
  /v1/cluster:
    get:
      tags: [cluster]
      operationId: cluster
      summary: Show the cluster
      responses:
        '200':
          description: The cluster
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Cluster' }
              example:
                cluster_id: 6f1f3c1e-7a51-4b62-9c39-1d36c1a0a6f5
                map_version: 3
                replicas: 3
                partitions: 128
                partitions_led: 128
                partitions_moving: 0
                progress:
                  moving: 8
                  waiting: 20
                  under_replicated: 0
                  unavailable: 0
                  done_per_second: 3.5
                  seconds_left: 8
                workers: { up: 4, suspect: 0, down: 0 }
                answered_by: c1
                active_controller: c1
                nodes:
                  - name: c1
                    role: controller
                    status: UP
                    heartbeat_age_ms: 0
                    url: http://127.0.0.1:8000
                    zone: default
                    version: 2.1.0-SNAPSHOT
                    map_version: 3
        '503': { $ref: '#/components/responses/NotDone' }
  /v1/activity:
    get:
      tags: [cluster]
      operationId: activity
      summary: Show the recent load
      description: >-
        The node asks all other nodes, and waits up to 2 s for them. It reuses their answers for 1 s.
        You see only the keys that you may read. Only operators with all keys see addresses and other users.
      responses:
        '200':
          description: The load of the last minute, and a series for the last 15 minutes
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Activity' }
  /v1/diagnosis:
    get:
      tags: [cluster]
      operationId: diagnosis
      summary: Check the cluster
      description: >-
        The node asks all other nodes for their facts, and waits up to 2 s for them. It reuses its result for 1 s.
        The status is 200 even if a check fails.
      responses:
        '200':
          description: The result of each check
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Diagnosis' }
              example:
                status: warning
                answered_by: c1
                checks:
                  - name: postgres-checksums
                    status: warning
                    summary: Data checksums are off on w1.
                    findings:
                      - status: warning
                        what: Data checksums are off on w1.
                        why: Damage on the disk goes unnoticed, so clients may get wrong values.
                        fix: Stop PostgreSQL, run "pg_checksums --enable" and start it again, one server at a time.
                round_trip_micros: { c1: { w1: 410 }, w1: { c1: 380 } }
  /v1/report:
    get:
      tags: [cluster]
      operationId: report
      summary: Describe this node for a bug report
      description: Needs an operator with all keys. The node answers alone, and the response has no keys, values or secrets.
      responses:
        '200':
          description: The node's settings, metrics and threads
          content:
            application/json:
              schema:
                type: object
                required: [name, version, java, settings, metrics, threads]
                properties:
                  name: { type: string }
                  version: { type: string, description: The release of Trivet }
                  java: { type: string, description: The version of Java }
                  settings:
                    type: object
                    description: The settings that were set, with `(hidden)` in place of each secret
                    additionalProperties: { type: string }
                  metrics: { type: string, description: The text of `/metrics` }
                  threads: { type: string, description: The stack of each thread }
              example:
                name: w1
                version: 2.1.0-SNAPSHOT
                java: 25.0.3+9-LTS
                settings: { NAME: w1, POSTGRES_PASSWORD: (hidden) }
                metrics: trivet_leaderships 32.0
                threads: '"main" prio=5 Id=1 WAITING'
  /v1/workers:
    get:
      tags: [cluster]
      operationId: workers
      summary: List the workers
      responses:
        '200':
          description: The workers
          content:
            application/json:
              schema:
                type: object
                required: [workers]
                properties:
                  workers: { type: array, items: { $ref: '#/components/schemas/Node' } }
              example:
                workers:
                  - name: w1
                    role: worker
                    status: UP
                    heartbeat_age_ms: 210
                    url: http://127.0.0.1:8001
                    zone: default
                    version: 2.1.0-SNAPSHOT
                    map_version: 3
                    number: 0
                    keys: 120
                    bytes: 4096
                    database: ok
                    commit_micros: 850
                    leader_count: 32
                    verified_count: 32
                    keys_to_repair: 0
                    membership: active
                    replicas: 96
                    map_voter: true
  /v1/workers/{id}:
    parameters:
      - $ref: '#/components/parameters/Id'
    get:
      tags: [cluster]
      operationId: worker
      summary: Show one worker and its partitions
      responses:
        '200':
          description: The worker. `partitions` and `partitions_led` are absent until it is in the cluster map.
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Node' }
              example:
                name: w1
                role: worker
                status: UP
                heartbeat_age_ms: 210
                url: http://127.0.0.1:8001
                zone: default
                version: 2.1.0-SNAPSHOT
                map_version: 3
                number: 0
                keys: 120
                bytes: 4096
                database: ok
                commit_micros: 850
                leader_count: 32
                verified_count: 32
                keys_to_repair: 0
                membership: active
                replicas: 96
                map_voter: true
        '404': { $ref: '#/components/responses/NoSuchWorker' }
        '503': { $ref: '#/components/responses/NotDone' }
    delete:
      tags: [admin]
      operationId: removeWorker
      summary: Remove a worker permanently
      description: |
        The worker must be down or fully drained. Its database can never rejoin. The command is refused if it would
        destroy a quorum.
      parameters:
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/MapVersion'
      responses:
        '202': { $ref: '#/components/responses/Accepted' }
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchWorker' }
        '409': { $ref: '#/components/responses/CommandRefused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/CommandOutcomeUnknown' }
  /v1/quotas:
    get:
      tags: [cluster]
      operationId: listQuotas
      summary: List the quotas that can apply to your keys, with their use
      responses:
        '200':
          description: The quotas in the order of their prefixes. Their use is about a second old.
          content:
            application/json:
              schema:
                type: object
                required: [quotas]
                properties:
                  quotas: { type: array, items: { $ref: '#/components/schemas/Quota' } }
        '503': { $ref: '#/components/responses/NotDone' }
    put:
      tags: [admin]
      operationId: setQuota
      summary: Limit the bytes or the keys of a prefix
      description: This request replaces both limits of the prefix. Give at least one limit. A limit that you omit does not apply.
      parameters:
        - $ref: '#/components/parameters/QuotaPrefix'
        - name: max_bytes
          in: query
          description: The limit for the keys, values and histories together
          schema: { type: integer, format: int64, minimum: 1 }
        - name: max_keys
          in: query
          description: The limit for the number of keys
          schema: { type: integer, format: int64, minimum: 1 }
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/MapVersion'
      responses:
        '202': { $ref: '#/components/responses/Accepted' }
        '400': { $ref: '#/components/responses/Malformed' }
        '409': { $ref: '#/components/responses/CommandRefused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/CommandOutcomeUnknown' }
    delete:
      tags: [admin]
      operationId: removeQuota
      summary: Remove the quota of a prefix
      parameters:
        - $ref: '#/components/parameters/QuotaPrefix'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/MapVersion'
      responses:
        '202': { $ref: '#/components/responses/Accepted' }
        '400': { $ref: '#/components/responses/Malformed' }
        '409': { $ref: '#/components/responses/CommandRefused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/CommandOutcomeUnknown' }
  /v1/workers/{id}/drain:
    parameters:
      - $ref: '#/components/parameters/Id'
    post:
      tags: [admin]
      operationId: drainWorker
      summary: Move all replicas off a worker while it keeps serving
      description: The drain is complete when `replicas` is 0 and `map_voter` is false in `/v1/workers/{id}`.
      parameters:
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/MapVersion'
      responses:
        '202': { $ref: '#/components/responses/Accepted' }
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchWorker' }
        '409': { $ref: '#/components/responses/CommandRefused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/CommandOutcomeUnknown' }
  /v1/workers/{id}/undrain:
    parameters:
      - $ref: '#/components/parameters/Id'
    post:
      tags: [admin]
      operationId: undrainWorker
      summary: Let a drained worker hold replicas again
      parameters:
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/MapVersion'
      responses:
        '202': { $ref: '#/components/responses/Accepted' }
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchWorker' }
        '409': { $ref: '#/components/responses/CommandRefused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/CommandOutcomeUnknown' }
  /v1/rebalance:
    post:
      tags: [admin]
      operationId: rebalance
      summary: Rebalance now
      description: Stops waiting for workers that are down, and rebuilds their replicas on other workers.
      parameters:
        - $ref: '#/components/parameters/Timeout'
      responses:
        '202': { $ref: '#/components/responses/Accepted' }
        '400': { $ref: '#/components/responses/Malformed' }
        '409': { $ref: '#/components/responses/CommandRefused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/CommandOutcomeUnknown' }
  /v1/users:
    get:
      tags: [admin]
      operationId: getUsers
      summary: Show the users that this node knows
      description: Needs an operator or the role `backup`, who may read all keys. Only an operator with all keys gets the hashes of the tokens.
      responses:
        '200':
          description: The users of the cluster override those of this node's file, name by name.
          content:
            application/json:
              schema:
                type: object
                required: [version, cluster, file]
                properties:
                  version: { type: integer, description: 0 until the first change }
                  cluster: { $ref: '#/components/schemas/ClusterUsers' }
                  file: { type: object, description: The content of `USERS_FILE` }
        '409': { $ref: '#/components/responses/CommandRefused' }
        '503': { $ref: '#/components/responses/NotDone' }
    put:
      tags: [admin]
      operationId: replaceUsers
      summary: Replace the users of the cluster
      description: Needs an operator with all keys, and an emergency operator in `USERS_FILE`. You can safely repeat the request.
      parameters:
        - name: version
          in: query
          required: true
          description: The version that you have read. After another change, you get 409 `command-outdated`.
          schema: { type: integer }
        - $ref: '#/components/parameters/Timeout'
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/ClusterUsers' }
      responses:
        '204': { description: The users are stored }
        '400': { $ref: '#/components/responses/Malformed' }
        '409': { $ref: '#/components/responses/CommandRefused' }
        '413': { $ref: '#/components/responses/TooLarge' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/CommandOutcomeUnknown' }
  /v1/upgrade/finalize:
    post:
      tags: [admin]
      operationId: finalizeUpgrade
      summary: Finalize an upgrade
      description: >-
        Raises the cluster version to the highest that the nodes support. You cannot return to the previous release
        afterwards. All workers must be up, and all nodes must run the new release. Without an upgrade, nothing changes.
      parameters:
        - $ref: '#/components/parameters/Timeout'
      responses:
        '202': { $ref: '#/components/responses/Accepted' }
        '400': { $ref: '#/components/responses/Malformed' }
        '409': { $ref: '#/components/responses/CommandRefused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/CommandOutcomeUnknown' }
  /v1/scrub:
    post:
      tags: [admin]
      operationId: scrub
      summary: Check and repair the next rows on all their replicas
      description: >-
        Scrubs one partition for about a second. Repeat the request at any node until the response has no `next`.
        Afterwards, `/v1/cluster` shows the `damage` of each worker. The default timeout is 30 s.
      parameters:
        - $ref: '#/components/parameters/ScrubAfter'
        - $ref: '#/components/parameters/Timeout'
      responses:
        '200': { $ref: '#/components/responses/ScrubStep' }
        '400': { $ref: '#/components/responses/Malformed' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/CommandOutcomeUnknown' }
  /v1/scrub/resolve:
    post:
      tags: [admin]
      operationId: scrubAndResolve
      summary: Scrub the next rows, and resolve the keys in doubt
      description: >-
        Like `/v1/scrub`, but this can lose data. Each key in doubt keeps its newest readable value, which may be
        outdated or deleted. A key without any readable value is deleted.
      parameters:
        - $ref: '#/components/parameters/ScrubAfter'
        - $ref: '#/components/parameters/Timeout'
      responses:
        '200': { $ref: '#/components/responses/ScrubStep' }
        '400': { $ref: '#/components/responses/Malformed' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/CommandOutcomeUnknown' }
  /rebalance:
    post:
      tags: [json]
      operationId: rebalanceJson
      summary: Rebalance now, like `/v1/rebalance`
      parameters:
        - $ref: '#/components/parameters/Timeout'
      responses:
        '202': { $ref: '#/components/responses/Accepted' }
        '400': { $ref: '#/components/responses/Malformed' }
        '409': { $ref: '#/components/responses/CommandRefused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/CommandOutcomeUnknown' }
  /v1/backup:
    get:
      tags: [backups]
      operationId: backUp
      summary: Stream one moment of the keys
      description: |
        The stream repeats keys that change meanwhile. `trivet backup` turns it into a backup file. Its bytes are
        described in docs/internals/backups.md. You need the role `backup` or `operator`, and may read the prefix.
      parameters:
        - name: prefix
          in: query
          description: Only keys with this prefix
          schema: { type: string }
      responses:
        '200':
          description: The stream. Its last frame says whether the backup is complete.
          content:
            application/vnd.trivet.backup-stream:
              schema: { type: string, format: binary }
        '400': { $ref: '#/components/responses/Malformed' }
        '503': { $ref: '#/components/responses/NotDone' }
  /v1/backup/done:
    post:
      tags: [backups]
      operationId: reportBackup
      summary: Report that a backup of all keys is stored
      description: Sets this node's metric `trivet_backup_last_success_timestamp_seconds`.
      responses:
        '204': { description: The metric is set }
  /v1/restore:
    post:
      tags: [backups]
      operationId: prepareRestore
      summary: Raise all fencing numbers before a restore
      description: |
        Afterwards, every write gets a fencing number above those of all earlier clusters. No key changes. Then write
        the keys with the batch operation `restore`. You can safely repeat this request.
      parameters:
        - name: plan_version
          in: query
          description: The field of this name in the backup's header. The homes of linked sites continue above it.
          schema: { type: integer, minimum: 0, maximum: 7000, default: 0 }
        - $ref: '#/components/parameters/Timeout'
      responses:
        '200':
          description: Every partition has stored the floor
          content:
            application/json:
              schema:
                type: object
                required: [fencing_floor, time]
                properties:
                  fencing_floor: { type: integer, format: int64, description: Later writes get higher numbers }
                  time: { type: string, format: date-time, description: "This node's clock, which decides the floor" }
        '400': { $ref: '#/components/responses/Malformed' }
        '409': { $ref: '#/components/responses/CommandRefused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/CommandOutcomeUnknown' }
  /v1/sites:
    get:
      tags: [sites]
      operationId: getSites
      summary: Show the plan and the links of this site
      responses:
        '200': { $ref: '#/components/responses/Sites' }
        '503': { $ref: '#/components/responses/NotDone' }
  /v1/sites/plan:
    put:
      tags: [sites]
      operationId: applySitePlan
      summary: Apply a plan at this site
      description: |
        The plan takes effect once it has been applied at each of its sites. Their URLs may differ. You can safely
        repeat this request.
      parameters:
        - name: site
          in: query
          description: The name of this cluster in the plan. Only the first request needs it.
          schema: { type: string }
          example: eu
        - name: keep_keys
          in: query
          description: Shares the keys that this site already has in new prefixes
          schema: { type: boolean, default: false }
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/SitePlan' }
            example:
              sites: { eu: ['https://eu.example:8000'], us: ['https://us.example:8000'] }
              prefixes: { profiles/: {}, locks/: { home: eu } }
      responses:
        '200': { $ref: '#/components/responses/Sites' }
        '400': { $ref: '#/components/responses/Malformed' }
        '409': { $ref: '#/components/responses/PlanRefused' }
        '413': { $ref: '#/components/responses/TooLarge' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/CommandOutcomeUnknown' }
    delete:
      tags: [sites]
      operationId: leaveSites
      summary: Stop sharing keys with other sites
      description: The shared keys stay here as ordinary keys. You can safely repeat this request.
      responses:
        '200': { $ref: '#/components/responses/Sites' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/CommandOutcomeUnknown' }
  /v1/sites/offer:
    get:
      tags: [sites]
      operationId: getSiteOffer
      summary: Show another site the plan of this site
      description: Only controllers call this. The format is internal.
      parameters:
        - $ref: '#/components/parameters/LinkFormat'
      responses:
        '200': { description: The plan in effect and the applied plan }
        '400': { $ref: '#/components/responses/Malformed' }
        '409': { $ref: '#/components/responses/LinkRefused' }
        '503': { $ref: '#/components/responses/NotDone' }
  /v1/sites/pull:
    post:
      tags: [sites]
      operationId: pullSharedKeys
      summary: Send another site the changes of the shared keys
      description: Only controllers call this. The format is internal.
      parameters:
        - $ref: '#/components/parameters/LinkFormat'
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: { type: string, format: binary }
      responses:
        '200': { description: Changed keys with their versions }
        '400': { $ref: '#/components/responses/Malformed' }
        '409': { $ref: '#/components/responses/LinkRefused' }
        '413': { $ref: '#/components/responses/TooLarge' }
        '503': { $ref: '#/components/responses/NotDone' }
  /v1/leave:
    post:
      tags: [admin]
      operationId: leave
      summary: Prepare this node for shutdown
      description: |
        The node stops being ready and hands over the partitions that it leads. It still forwards requests, and responds
        with `Connection: close`. Only a restart undoes this. A worker refuses while a quorum depends on it; retry
        later.
      parameters:
        - $ref: '#/components/parameters/Timeout'
      responses:
        '204': { description: You can now stop the node }
        '400': { $ref: '#/components/responses/Malformed' }
        '409': { $ref: '#/components/responses/CommandRefused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/CommandOutcomeUnknown' }
  /v1/recover:
    post:
      tags: [admin]
      operationId: recover
      summary: Recover from the permanent loss of a quorum
      description: |
        A last resort that discards all data held only by the lost workers. Partitions without a quorum continue from
        their surviving replicas. Partitions without a survivor restart empty. Start all survivors first, because a
        partition waits for each of its survivors.

        Without the correct `confirm` nothing changes, and the 409 response describes the possible loss.
      parameters:
        - $ref: '#/components/parameters/Timeout'
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/Recover' }
            example: { lost: [w1, w2], confirm: 6f1f3c1e-7a51-4b62-9c39-1d36c1a0a6f5 }
      responses:
        '202': { $ref: '#/components/responses/Accepted' }
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchWorker' }
        '408': { $ref: '#/components/responses/TooSlow' }
        '409': { $ref: '#/components/responses/NotConfirmed' }
        '413': { $ref: '#/components/responses/TooLarge' }
        '415': { $ref: '#/components/responses/Encoded' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/CommandOutcomeUnknown' }
  /v1/partitions:
    get:
      tags: [cluster]
      operationId: partitions
      summary: List the partitions with their replicas and leaders
      parameters:
        - name: state
          in: query
          description: Only partitions in this state; see the schema `Progress`
          schema: { enum: [moving, under_replicated, unavailable] }
        - $ref: '#/components/parameters/After'
        - name: limit
          in: query
          description: The maximum number of partitions on a page
          schema: { type: integer, minimum: 1, maximum: 1000, default: 1000 }
      responses:
        '200':
          description: A page
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Partitions' }
              example:
                map_version: 3
                partitions:
                  - { partition: 0, epoch: 0, voters: [w1, w2, w3], preferred_leader: w1, leader: w1 }
        '400': { $ref: '#/components/responses/Malformed' }
        '503': { $ref: '#/components/responses/NotDone' }
  /v1/mapping:
    get:
      tags: [cluster]
      operationId: mappingV1
      summary: Show where a key belongs, whether or not it exists
      parameters:
        - $ref: '#/components/parameters/KeyInQuery'
      responses:
        '200': { $ref: '#/components/responses/KeyLocation' }
        '400': { $ref: '#/components/responses/Malformed' }
        '503': { $ref: '#/components/responses/NotDone' }
  /mapping:
    get:
      tags: [json]
      operationId: mapping
      summary: Show where a key belongs
      parameters:
        - $ref: '#/components/parameters/KeyInQuery'
      responses:
        '200': { $ref: '#/components/responses/Mapping' }
        '400': { $ref: '#/components/responses/Malformed' }
        '503': { $ref: '#/components/responses/NotDone' }
  /map:
    get:
      tags: [json]
      operationId: map
      summary: The same as `/mapping`
      parameters:
        - $ref: '#/components/parameters/KeyInQuery'
      responses:
        '200': { $ref: '#/components/responses/Mapping' }
        '400': { $ref: '#/components/responses/Malformed' }
        '503': { $ref: '#/components/responses/NotDone' }
  /nodes:
    get:
      tags: [json]
      operationId: nodes
      summary: List the workers and their health
      responses:
        '200': { $ref: '#/components/responses/Nodes' }
  /workers:
    get:
      tags: [json]
      operationId: workersJson
      summary: The same as `/nodes`
      responses:
        '200': { $ref: '#/components/responses/Nodes' }
  /status:
    get:
      tags: [node]
      operationId: status
      summary: Show this node
      responses:
        '200':
          description: The state of this node
          content:
            application/json:
              schema:
                type: object
                required: [node_id, role, ready, keys, partitions_led, rebalancing, workers]
                properties:
                  node_id: { type: string }
                  role: { enum: [worker, controller] }
                  ready: { type: boolean }
                  keys: { type: integer }
                  partitions_led: { type: integer }
                  store: { type: string }
                  map_version: { type: integer }
                  rebalancing: { type: boolean }
                  workers: { $ref: '#/components/schemas/Counts' }
                  cluster_id: { type: string, format: uuid }
              example:
                node_id: w1
                role: worker
                ready: true
                keys: 120
                partitions_led: 32
                store: well
                map_version: 3
                rebalancing: false
                workers: { up: 4, suspect: 0, down: 0 }
                cluster_id: 6f1f3c1e-7a51-4b62-9c39-1d36c1a0a6f5
  /health:
    get:
      tags: [node]
      operationId: health
      summary: Check readiness and count the workers
      security: [{}]
      responses:
        '200':
          description: The node is ready
          content:
            application/json:
              schema:
                type: object
                required: [status, workers_count]
                properties:
                  status: { enum: [UP, DOWN] }
                  workers_count: { type: integer }
              example: { status: UP, workers_count: 4 }
        '503':
          description: The node is not ready
          content:
            application/json:
              schema:
                type: object
                required: [status, workers_count]
                properties:
                  status: { enum: [UP, DOWN] }
                  workers_count: { type: integer }
              example: { status: DOWN, workers_count: 4 }
  /health/live:
    get:
      tags: [node]
      operationId: live
      summary: Check liveness; restart the node if this fails
      security: [{}]
      responses:
        '200': { $ref: '#/components/responses/Healthy' }
        '503': { $ref: '#/components/responses/Unhealthy' }
  /health/ready:
    get:
      tags: [node]
      operationId: ready
      summary: Check whether this node can serve requests
      security: [{}]
      responses:
        '200': { $ref: '#/components/responses/Healthy' }
        '503': { $ref: '#/components/responses/Unhealthy' }
  /metrics:
    get:
      tags: [node]
      operationId: metrics
      summary: Metrics for Prometheus
      responses:
        '200':
          description: All metrics
          content:
            text/plain:
              schema: { type: string }
  /openapi.yaml:
    get:
      tags: [node]
      operationId: openApi
      summary: This document
      security: [{}]
      responses:
        '200':
          description: This document
          content:
            application/yaml:
              schema: { type: string }
components:
  securitySchemes:
    token:
      type: http
      scheme: bearer
      description: |
        Required if the node has a token or users, unless a client certificate names the user. A request without valid
        credentials gets 401. A request that the user's role or key prefixes do not allow gets 403.
        With `OIDC_ISSUER`, the token may be a JSON Web Token. A token that cannot be verified at the moment gets 503.
  parameters:
    Key:
      name: key
      in: path
      required: true
      description: The key, percent-encoded; 1 to 1,024 bytes of UTF-8. Slashes need no encoding.
      schema: { type: string, minLength: 1 }
      example: users/1
    KeyInQuery:
      name: key
      in: query
      required: true
      description: The key, percent-encoded. A plus sign means a space.
      schema: { type: string, minLength: 1 }
      example: users/1
    Id:
      name: id
      in: path
      required: true
      description: A worker's name or number
      schema: { type: string }
      example: w1
    Consistency:
      name: consistency
      in: query
      description: |
        `linearizable` sees every acknowledged write. `session` never returns an older value than you have
        seen. `local` reads one worker's database; the value may be stale or never acknowledged.
        At `/v1/kv/{key}`, `causal` means `Trivet-Session: new`, unless you send that header.
      schema: { enum: [linearizable, session, causal, local], default: linearizable }
    Worker:
      name: worker
      in: query
      description: |
        The worker to read from with `consistency=local`. The default is the worker that receives the request.
      schema: { type: string }
      example: w2
    Timeout:
      name: timeout
      in: query
      description: The time limit, from 100ms to 30s
      schema: { type: string, pattern: '^([0-9]{1,15}(ms|s|m|h|d))+$', default: 5s }
      example: 500ms
    MapVersion:
      name: map_version
      in: query
      description: |
        The `map_version` that you have read from `/v1/cluster`. If another command may have been stored since then,
        you get 409 with the type `command-outdated`. So a delayed request cannot undo a later command.
      schema: { type: integer, minimum: 0 }
    Ttl:
      name: ttl
      in: query
      description: The time to live, from 1ms to 36500d
      schema: { type: string, pattern: '^([0-9]{1,15}(ms|s|m|h|d))+$' }
      example: 60s
    Min:
      name: min
      in: query
      description: An increment that would lower the counter below this number gets 409. It must not be above `max`.
      schema: { type: integer, format: int64 }
    Max:
      name: max
      in: query
      description: An increment that would raise the counter above this number gets 409
      schema: { type: integer, format: int64 }
    QuotaPrefix:
      name: prefix
      in: query
      required: true
      description: The quota applies to all keys that start with this text
      schema: { type: string, minLength: 1 }
      example: shop/
    HistoryPrefix:
      name: prefix
      in: query
      required: true
      description: The prefix of the rule
      schema: { type: string, minLength: 1 }
      example: config/
    LockPrefix:
      name: prefix
      in: query
      description: The start of the lock's key, which decides the permission. It ends with a slash.
      schema: { type: string, default: locks/ }
    LeaseId:
      name: lease_id
      in: query
      required: true
      schema: { type: string, format: uuid }
    Acks:
      name: acks
      in: query
      description: |
        By default a write waits for a majority of the replicas. With `all` it also waits for the others, until the
        timeout. The write succeeds even if they are late; check `Trivet-Replicas`.
      schema: { const: all }
    Start:
      name: start
      in: query
      description: Only this whole key and those above it. It must not be above `end`. In a deletion, it must start with the prefix.
      schema: { type: string, minLength: 1 }
    End:
      name: end
      in: query
      description: Only the keys below this whole key. In a deletion, it must start with the prefix.
      schema: { type: string, minLength: 1 }
    After:
      name: after
      in: query
      description: The `next` value of the previous page
      schema: { $ref: '#/components/schemas/Next' }
    Limit:
      name: limit
      in: query
      description: The maximum number of entries on a page. The default is 100.
      schema: { type: integer, minimum: 1, maximum: 1000 }
    IfMatch:
      name: If-Match
      in: header
      description: Requires one of these ETags; `*` requires that the key exists. If all ETags are weak, you get 400.
      schema: { type: string }
      example: '"AAAAAAABAAAAAAAAAAAAAw"'
    IfNoneMatch:
      name: If-None-Match
      in: header
      description: Requires an ETag other than these; `*` requires that the key does not exist.
      schema: { type: string }
      example: '*'
    Seen:
      name: Trivet-Seen
      in: header
      description: With `consistency=session`, the last ETag that you have seen for this key
      schema: { type: string }
    Session:
      name: Trivet-Session
      in: header
      description: |
        `new` starts a causal session across linked sites. The response has a token in the same header. Send that token
        with the next request, to any site. Separate the tokens of concurrent requests with commas.
      schema: { type: string }
      example: eu.1:42
    IdempotencyKey:
      name: Idempotency-Key
      in: header
      description: |
        A version 7 UUID, at most 30 s old. Identical requests with the same UUID are applied at most once and get the
        same result. A different request gets 422. Generate the UUID yourself, or retry with the one from
        `Trivet-Operation`.
      schema: { type: string, format: uuid }
      example: 0190163d-8694-739b-aea5-966c26f8ad91
    LinkFormat:
      name: format
      in: query
      required: true
      description: The format of the request's body and of the response.
      schema: { type: integer, minimum: 1 }
    ScrubAfter:
      name: after
      in: query
      description: The field `next` of the previous step
      schema: { type: string }
  headers:
    ETag:
      description: An opaque tag that changes each time the value is written
      schema: { type: string }
      example: '"AAAAAAABAAAAAAAAAAAAAw"'
    SnapshotETag:
      description: Only for a snapshot. An opaque hash of its keys, their ETags and its folders.
      schema: { type: string }
    LastModified:
      description: The time of the last change, by the leader's clock
      schema: { type: string }
    Version:
      description: Starts at 1 and increases with each change of the value or its expiry
      schema: { type: integer }
    FencingNumber:
      description: |
        Grows with each change of this key, even across deletion and expiry. A read reports the last change, and a
        retry gets the number of the original write. Only a recovery from a lost quorum can lower the number.
      schema: { type: integer, format: int64, minimum: 1 }
    Clock:
      description: The vector clock, as JSON
      schema: { type: string }
      example: '{"local":7}'
    Conflicts:
      description: The number of further versions, if linked sites have written the key concurrently
      schema: { type: integer, minimum: 1 }
    Replica:
      description: The worker that answered
      schema: { type: string }
      example: w1
    Replicas:
      description: With `acks=all`, how many of the replicas have stored the write
      schema: { type: string }
      example: 2/3
    Consistency:
      description: The consistency level of the read
      schema: { enum: [linearizable, session, local] }
    Operation:
      description: The idempotency key of this operation. To retry, send it as `Idempotency-Key` within 30 s.
      schema: { type: string, format: uuid }
    ModifiedAt:
      description: The time of the last write, to the millisecond
      schema: { type: string, format: date-time }
    ExpiresAt:
      description: The expiry time; absent if the key never expires
      schema: { type: string, format: date-time }
    Location:
      description: The path that shows the progress
      schema: { type: string }
      example: /v1/cluster
    RetryAfter:
      description: Seconds to wait before you retry
      schema: { type: integer }
  requestBodies:
    JsonValue:
      required: true
      content:
        application/json:
          schema: { $ref: '#/components/schemas/JsonValuePut' }
          example: { key: a, value: hello, version: 1 }
    Text:
      content:
        text/plain:
          schema: { type: string }
          example: hello
  responses:
    CounterUpdated:
      description: The new value of the counter; empty after a touch
      headers:
        ETag: { $ref: '#/components/headers/ETag' }
        Trivet-Version: { $ref: '#/components/headers/Version' }
        Trivet-Fencing-Number: { $ref: '#/components/headers/FencingNumber' }
        Trivet-Replica: { $ref: '#/components/headers/Replica' }
        Trivet-Replicas: { $ref: '#/components/headers/Replicas' }
        Trivet-Operation: { $ref: '#/components/headers/Operation' }
      content:
        text/plain:
          schema: { type: string, pattern: '^-?[0-9]+$' }
          example: '42'
    CounterCreated:
      description: The counter was created with this value
      headers:
        ETag: { $ref: '#/components/headers/ETag' }
        Trivet-Version: { $ref: '#/components/headers/Version' }
        Trivet-Fencing-Number: { $ref: '#/components/headers/FencingNumber' }
        Trivet-Replica: { $ref: '#/components/headers/Replica' }
        Trivet-Replicas: { $ref: '#/components/headers/Replicas' }
        Trivet-Operation: { $ref: '#/components/headers/Operation' }
      content:
        text/plain:
          schema: { type: string, pattern: '^-?[0-9]+$' }
          example: '1'
    JsonValue:
      description: The value. JSON appears unchanged, text as a string, and binary data as `{"base64"}`.
      content:
        application/json:
          schema: { $ref: '#/components/schemas/JsonValue' }
          example:
            key: a
            value: hello
            type: text/plain
            version: 1
            clock: { local: 1 }
            etag: '"AAAAAAABAAAAAAAAAAAAAw"'
            source: w1
    JsonValueReplaced:
      description: The value was replaced
      content:
        application/json:
          schema: { $ref: '#/components/schemas/JsonValueStored' }
          example:
            key: a
            value: hello
            version: 1
            etag: '"AAAAAAABAAAAAAAAAAAAAw"'
            clock: { local: 1 }
            primary: w1
            replicas: [w1, w2, w3]
            synchronous: [w1, w2]
            asynchronous: [w3]
    JsonValueCreated:
      description: The key was created
      content:
        application/json:
          schema: { $ref: '#/components/schemas/JsonValueStored' }
          example:
            key: a
            value: hello
            version: 1
            etag: '"AAAAAAABAAAAAAAAAAAAAw"'
            clock: { local: 1 }
            primary: w1
            replicas: [w1, w2, w3]
            synchronous: [w1, w2]
            asynchronous: [w3]
    JsonValueDeleted:
      description: The key was deleted
      content:
        application/json:
          schema:
            type: object
            required: [key, deleted, primary]
            properties:
              key: { type: string }
              deleted: { const: true }
              primary: { type: string }
          example: { key: a, deleted: true, primary: w1 }
    TextReplaced:
      description: The value was replaced
      content:
        text/plain:
          schema: { type: string }
          example: 'Stored successfully. {Synchronous Replicas: [w1, w2]}, {Asynchronous Replica: w3}'
    TextCreated:
      description: The key was created
      content:
        text/plain:
          schema: { type: string }
          example: 'Stored successfully. {Synchronous Replicas: [w1, w2]}, {Asynchronous Replica: w3}'
    KeyLocation:
      description: The key's partition and its replicas
      content:
        application/json:
          schema: { $ref: '#/components/schemas/KeyLocation' }
          example:
            key: a
            partition: 41
            preferred_leader: w2
            leader: w2
            replicas: [w2, w3, w4]
            addresses:
              w2: http://127.0.0.1:8002
              w3: http://127.0.0.1:8003
              w4: http://127.0.0.1:8004
    Mapping:
      description: The key's partition and its replicas
      content:
        application/json:
          schema: { $ref: '#/components/schemas/Mapping' }
          example:
            key: a
            partition: 41
            primary: w2
            leader: w2
            replicas: [w2, w3, w4]
            addresses:
              w2: http://127.0.0.1:8002
              w3: http://127.0.0.1:8003
              w4: http://127.0.0.1:8004
    Nodes:
      description: The workers
      content:
        application/json:
          schema: { $ref: '#/components/schemas/WorkerList' }
          example:
            workers:
              - node_id: w1
                status: UP
                address: http://127.0.0.1:8001
                last_heartbeat_ms: 210
                keys: 120
                partitions_led: 32
                partitions: 96
    Healthy:
      description: All checks passed
      headers:
        Trivet-Node: { schema: { type: string }, description: For readiness only; the node's id in `/v1/routing` }
      content:
        application/json:
          schema: { $ref: '#/components/schemas/Report' }
          example: { status: UP, checks: [{ name: cluster, status: UP }] }
    Unhealthy:
      description: A check failed; its `text` gives the reason
      headers:
        Trivet-Node: { schema: { type: string }, description: For readiness only; the node's id in `/v1/routing` }
      content:
        application/json:
          schema: { $ref: '#/components/schemas/Report' }
          example: { status: DOWN, checks: [{ name: postgres, status: DOWN, text: PostgreSQL is not available yet }] }
    Accepted:
      description: The command is recorded in the cluster map and is being carried out
      headers:
        Location: { $ref: '#/components/headers/Location' }
      content:
        application/json:
          schema: { $ref: '#/components/schemas/Accepted' }
          example:
            map_version: 12
            progress: { moving: 0, waiting: 96, under_replicated: 0, unavailable: 0, done_per_second: 0 }
    Sites:
      description: The plan and the links of this site
      content:
        application/json:
          schema: { $ref: '#/components/schemas/Sites' }
    PlanRefused:
      description: The plan does not fit this site. Nothing was changed.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
    LinkRefused:
      description: |
        The sites follow different plans, or this site lacks the requested format. In the second case, the type is
        `unknown-link-format`, and the field `formats` lists the formats of this site.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
    NotAtHome:
      description: Another site is the home of this key. Nothing was changed.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
    NoHistory:
      description: No history rule covers the keys or the time. Nothing was changed.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
    NeedsHome:
      description: A shared prefix without a home does not allow this request. Nothing was changed.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
    CommandRefused:
      description: The command was refused, and `detail` gives the reason. Nothing was changed.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
          example:
            type: urn:trivet:problem:command-refused
            title: Command refused
            status: 409
            detail: w1 still holds 96 partitions. Drain it first.
    NotConfirmed:
      description: The command needs confirmation or was refused; see `detail`. Nothing was changed.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
          example:
            type: urn:trivet:problem:not-confirmed
            title: Confirmation required
            status: 409
            detail: Recovering without w1, w2 can lose data. Nothing was changed.
            risk: Recovering without w1, w2 can lose data.
            confirm: 6f1f3c1e-7a51-4b62-9c39-1d36c1a0a6f5
    CommandOutcomeUnknown:
      description: The command may or may not have been accepted. It is safe to repeat.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
    Malformed:
      description: The request is invalid; see `detail`. Nothing was changed.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
          example:
            type: urn:trivet:problem:unknown-parameter
            title: Unknown query parameter
            status: 400
            detail: "Unknown query parameter 'tll'. This endpoint accepts acks, timeout, ttl."
    NoSuchKey:
      description: The key, or the worker named in `worker`, does not exist
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
          example:
            type: urn:trivet:problem:no-such-key
            title: Key not found
            status: 404
            detail: The key does not exist.
    NoSuchWorker:
      description: The worker does not exist
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
          example:
            type: urn:trivet:problem:no-such-worker
            title: Worker not found
            status: 404
            detail: Worker 'w9' does not exist. See /v1/workers for a list.
    TooSlow:
      description: The request body did not arrive in time. Nothing was changed.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
    NotAcquired:
      description: Others hold the lock or wait for it (`lock-timeout`), or its key has an ordinary value (`not-a-lock`)
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
    NoSuchLease:
      description: The lease has expired or was released. Nothing was changed.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
    DiskFull:
      description: |
        The disks or a quota are too full for this write (`disk-full`). This request has changed nothing. Do not retry it until
        somebody has deleted keys or enlarged the disks.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
    NotIncremented:
      description: |
        The sum would pass `min` or `max` (`limit-exceeded`), or the value or the sum is not a 64-bit decimal integer
        (`not-a-number`). Nothing was changed. If a counter at its limit expires, `Retry-After` says when.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
    VersionConflict:
      description: The requested version is not the next one. Nothing was changed.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
          example:
            type: urn:trivet:problem:version-conflict
            title: Version conflict
            status: 409
            detail: The key is at version 4, so the next version must be 5. Nothing was changed.
            version: 4
            etag: '"AAAAAAABAAAAAAAAAAAAAw"'
    PreconditionFailed:
      description: If-Match or If-None-Match failed. The response has the current ETag. Nothing was changed.
      headers:
        ETag: { $ref: '#/components/headers/ETag' }
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
    ScrubStep:
      description: The result of this step
      content:
        application/json:
          schema:
            type: object
            required: [rows, keys_in_doubt, unchecked, unrepairable, partitions_done, partitions]
            properties:
              rows: { type: integer, format: int64, description: "The leader's rows in this step, including deleted keys" }
              keys_in_doubt: { type: integer, format: int64 }
              unchecked: { type: array, items: { type: string }, description: The workers that were late or busy }
              unrepairable: { type: array, items: { type: string }, description: The workers with rows that cannot be repaired }
              partitions_done: { type: integer }
              partitions: { type: integer }
              next: { type: string, description: Absent after the last step }
    TooLarge:
      description: The request body or the snapshot is too large. Nothing was changed.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
    Encoded:
      description: Content-Encoding is not supported. Nothing was changed.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
    Reused:
      description: The idempotency key belongs to a different request. Nothing was changed.
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
    NotDone:
      description: |
        This request was not applied and never will be. Retry later. An earlier request with the same Idempotency-Key
        may still have been applied.
      headers:
        Retry-After: { $ref: '#/components/headers/RetryAfter' }
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
          example:
            type: urn:trivet:problem:overloaded
            title: Overloaded
            status: 503
            detail: The cluster is overloaded. Nothing was changed. Retry in a second, or use another node.
            outcome: not-done
    Unknown:
      description: |
        The write may or may not take effect. Retry with the same idempotency key; it is applied at most once.
      headers:
        Trivet-Operation: { $ref: '#/components/headers/Operation' }
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
          example:
            type: urn:trivet:problem:outcome-unknown
            title: Outcome unknown
            status: 504
            detail: The write was started but not confirmed, so it may or may not take effect.
            outcome: unknown
            operation: 0190163d-8694-739b-aea5-966c26f8ad91
  schemas:
    ClusterUsers:
      type: object
      required: [users, removed]
      properties:
        users:
          type: array
          description: Entries as in the users file, which docs/reference/users.md describes
          items: { type: object }
        removed:
          type: array
          description: Names that are refused even if a users file lists them
          items: { type: string }
    Problem:
      description: An error, in the format of RFC 9457
      type: object
      required: [type, title, status, detail]
      properties:
        type: { $ref: '#/components/schemas/ProblemType' }
        title: { type: string }
        status: { type: integer }
        detail: { type: string, description: The cause and the next step }
        home: { type: string, description: The site that may write the key }
        home_urls: { type: array, items: { type: string } }
        sign_in:
          type: object
          description: In a 401, the OpenID Connect provider at which people sign in
          properties:
            issuer: { type: string }
            client_id: { type: string }
            scope: { type: string }
        quota: { type: string, description: The prefix whose quota is full }
        limit: { type: string, description: The name of the limit that has refused the request }
        outcome:
          enum: [not-done, unknown]
          description: In 5xx responses, whether the request may have taken effect
        operation: { type: string, format: uuid, description: The idempotency key of the operation }
        etag: { type: string, description: The current ETag of the key }
        version: { type: integer, description: The current version of the key; 0 if it does not exist }
        newest_time_ms: { type: integer, description: The Unix time of the newest idempotency key that this key has seen }
        map_version: { type: integer, description: The current version of the cluster map }
        confirm: { type: string, description: The value to send as `confirm` }
        risk: { type: string, description: What the unconfirmed command could lose }
        subject: { type: string, description: The owner of a valid OpenID Connect token that matches no user }
        index: { type: integer, description: The position of the malformed operation or condition }
        failed_condition: { type: integer, description: The position of the condition that has stopped a transaction }
        failed_operation: { type: integer, description: The position of the increment or revert that has stopped a transaction }
        results: { $ref: '#/components/schemas/TransactionResults' }
        replayed: { $ref: '#/components/schemas/Replayed' }
        expires_in_ms: { type: integer, description: The time until a counter at its limit expires }
        lease_id: { type: string, format: uuid, description: The Idempotency-Key with which you keep your place at a lock }
    ProblemType:
      description: Stable identifiers that programs can rely on
      enum:
        - urn:trivet:problem:malformed-request
        - urn:trivet:problem:malformed-key
        - urn:trivet:problem:malformed-parameter
        - urn:trivet:problem:unknown-parameter
        - urn:trivet:problem:malformed-header
        - urn:trivet:problem:malformed-content
        - urn:trivet:problem:unsupported-condition
        - urn:trivet:problem:malformed-idempotency-key
        - urn:trivet:problem:idempotency-key-too-old
        - urn:trivet:problem:idempotency-key-from-the-future
        - urn:trivet:problem:unauthenticated
        - urn:trivet:problem:role-not-allowed
        - urn:trivet:problem:key-not-allowed
        - urn:trivet:problem:host-not-allowed
        - urn:trivet:problem:origin-not-allowed
        - urn:trivet:problem:no-such-key
        - urn:trivet:problem:no-such-path
        - urn:trivet:problem:no-such-worker
        - urn:trivet:problem:no-such-lease
        - urn:trivet:problem:method-not-allowed
        - urn:trivet:problem:content-too-slow
        - urn:trivet:problem:not-a-number
        - urn:trivet:problem:limit-exceeded
        - urn:trivet:problem:lock-timeout
        - urn:trivet:problem:not-a-lock
        - urn:trivet:problem:not-at-home
        - urn:trivet:problem:no-history
        - urn:trivet:problem:needs-home
        - urn:trivet:problem:plan-refused
        - urn:trivet:problem:unknown-link-format
        - urn:trivet:problem:site-behind
        - urn:trivet:problem:version-conflict
        - urn:trivet:problem:command-refused
        - urn:trivet:problem:command-outdated
        - urn:trivet:problem:upgrade-not-finalized
        - urn:trivet:problem:not-confirmed
        - urn:trivet:problem:precondition-failed
        - urn:trivet:problem:content-too-large
        - urn:trivet:problem:uri-too-long
        - urn:trivet:problem:unsupported-content-encoding
        - urn:trivet:problem:unknown-expectation
        - urn:trivet:problem:idempotency-key-reused
        - urn:trivet:problem:headers-too-large
        - urn:trivet:problem:internal-error
        - urn:trivet:problem:overloaded
        - urn:trivet:problem:unavailable
        - urn:trivet:problem:outcome-unknown
        - urn:trivet:problem:disk-full
    Etag:
      type: string
      description: As in the ETag header, including the quotes
    Version:
      type: integer
      minimum: 1
    Next:
      type: string
      description: An opaque token to send as `after`; absent on the last page
    Text:
      type: object
      required: [text]
      properties:
        text: { type: string }
    Base64:
      type: object
      required: [base64]
      properties:
        base64: { type: string, contentEncoding: base64 }
    Value:
      description: Responses use `text` for valid UTF-8, and `base64` otherwise
      oneOf:
        - $ref: '#/components/schemas/Text'
        - $ref: '#/components/schemas/Base64'
    KeyPage:
      type: object
      required: [keys]
      properties:
        keys: { type: array, items: { $ref: '#/components/schemas/KeyItem' } }
        deleted: { type: array, items: { type: string }, description: Absent if the page has no deleted key }
        history_bytes:
          type: object
          additionalProperties: { type: integer }
          description: With `deleted=true`, the size of the history of each key that has one.
        folders: { type: array, items: { type: string }, description: Absent if the page has no folder }
        next: { $ref: '#/components/schemas/Next' }
    KeyItem:
      type: object
      required: [key, version, etag, size, type, modified_at]
      properties:
        key: { type: string }
        version: { $ref: '#/components/schemas/Version' }
        etag: { $ref: '#/components/schemas/Etag' }
        fencing_number: { type: integer, format: int64 }
        size: { type: integer, description: The size of the value in bytes }
        type: { type: string }
        modified_at: { type: string, format: date-time }
        expires_at: { type: string, format: date-time }
        conflicts:
          type: integer
          description: The number of further versions, if there are any and the request has `conflicts` or `values`
        value: { $ref: '#/components/schemas/Value' }
    HistoryRule:
      type: object
      required: [prefix, versions, for_ms, since]
      properties:
        prefix: { type: string }
        versions: { type: integer }
        for_ms: { type: integer, format: int64 }
        since: { type: string, format: date-time, description: The earliest time to which an undo can go now }
    Quota:
      description: The fields of the use are absent while the state is `counting`.
      type: object
      required: [prefix, state]
      properties:
        prefix: { type: string }
        state: { type: string, description: '`ok`, `nearly-full` (from 80 %), `full` or `counting`' }
        max_bytes: { type: integer, format: int64, description: Absent if the size has no limit }
        max_keys: { type: integer, format: int64, description: Absent if the number of keys has no limit }
        bytes: { type: integer, format: int64, description: 'The size of the keys, values and histories' }
        history_bytes: { type: integer, format: int64, description: The part of `bytes` that the histories take }
        keys: { type: integer, format: int64 }
        deleted_keys: { type: integer, format: int64, description: The deleted keys that wait to be purged. They are not part of `keys`. }
        deleted_bytes: { type: integer, format: int64, description: The part of `bytes` that waits to be purged }
        used_percent: { type: integer, format: int64, description: The use of the limit that is closest. It can exceed 100. }
    HistoryRules:
      type: object
      required: [rules]
      properties:
        rules: { type: array, items: { $ref: '#/components/schemas/HistoryRule' } }
    History:
      type: object
      required: [key, rule, complete_since, truncated, versions]
      properties:
        key: { type: string }
        rule: { $ref: '#/components/schemas/HistoryRule' }
        complete_since: { type: string, format: date-time, description: No change after this time is missing }
        truncated: { type: boolean, description: 'Whether older versions were pushed out, have aged or were erased' }
        versions:
          description: The present state comes first. A version in which the key is absent has no `version`. A lock, or a value above 32 KiB, has no `value`.
          type: array
          items:
            type: object
            required: [change, time, fencing_number]
            properties:
              change:
                enum: [put, increment, touch, delete, expire, undo, earlier]
                description: The value `earlier` marks the state before the first recorded change
              time: { type: string, format: date-time }
              user: { type: string, description: "The user, and after a sign-in also the person, as in `shop (ann)`" }
              transaction: { $ref: '#/components/schemas/PastTransaction' }
              fencing_number: { type: integer, format: int64, description: Names the version in a revert }
              version: { $ref: '#/components/schemas/Version' }
              etag: { $ref: '#/components/schemas/Etag' }
              type: { type: string }
              size: { type: integer }
              modified_at: { type: string, format: date-time, description: The same as `time` }
              expires_at: { type: string, format: date-time }
              value: { $ref: '#/components/schemas/Value' }
    PastTransaction:
      type: object
      required: [id, writes]
      properties:
        id: { type: string, format: uuid }
        writes: { type: integer, description: The number of keys that it has changed }
    ErasedHistory:
      type: object
      properties:
        had_history: { type: boolean, description: 'False if there was nothing to erase, as for a misspelt key. A retry may also get false.' }
    UndoPlan:
      type: object
      required: [steps]
      properties:
        to: { type: string, format: date-time }
        next: { $ref: '#/components/schemas/Next' }
        skipped: { type: integer, description: 'The number of steps on this page with `skip` or `unknown`. These keys have changed, and will not be undone.' }
        time_unclear: { type: boolean, description: 'The clocks have jumped, so the plan may lack changes, or take back too many' }
        steps:
          type: array
          items:
            type: object
            required: [key, action, from, to, changed_at, transactions]
            properties:
              key: { type: string }
              action:
                enum: [restore, revive, delete, none, skip, unknown]
                description: Only the first three need a revert. With `unknown`, the history lacks the earlier state.
              reason: { enum: [expired, lock, truncated, too-large] }
              from: { type: integer, format: int64, description: The field of this name for the revert }
              to: { type: integer, format: int64, description: The field of this name for the revert }
              size: { type: integer, description: The size of the restored value }
              changed_at: { type: string, format: date-time, description: The time of the newest change }
              user: { type: string, description: The author of the newest change }
              expires_at: { type: string, format: date-time, description: The expiry of the present value. A process may own such a key. }
              time_unclear: { type: boolean, description: 'A clock was wrong, so the step may choose the wrong version' }
              loses_value: { type: boolean, description: The present value is too large for the history }
              transactions:
                description: The transactions whose writes to this key the step takes back
                type: array
                items: { $ref: '#/components/schemas/PastTransaction' }
    Lease:
      type: object
      required: [name, lease_id, fencing_number, permit]
      properties:
        name: { type: string }
        lease_id: { type: string, format: uuid }
        fencing_number: { type: integer, format: int64, description: Above the numbers of all earlier holders }
        permit: { type: integer, description: 'The permit of a semaphore, counted from 0' }
        waited_ms: { type: integer, description: The lease has started at least this long after you sent the request }
    Lock:
      type: object
      required: [name, holders, waiters]
      properties:
        name: { type: string }
        holders:
          type: array
          items:
            type: object
            required: [lease_id, owner, fencing_number, permit, expires_at]
            properties:
              lease_id: { type: string, format: uuid }
              owner: { type: string }
              fencing_number: { type: integer, format: int64 }
              permit: { type: integer }
              expires_at: { type: string, format: date-time }
        waiters:
          type: array
          description: In the order in which they will be served
          items:
            type: object
            required: [lease_id, owner]
            properties:
              lease_id: { type: string, format: uuid }
              owner: { type: string }
    Batch:
      type: object
      required: [operations]
      additionalProperties: false
      properties:
        operations:
          type: array
          minItems: 1
          maxItems: 1000
          items: { $ref: '#/components/schemas/BatchOperation' }
    BatchOperation:
      type: object
      required: [op, key]
      additionalProperties: false
      properties:
        op:
          enum: [get, put, delete, increment, touch, restore, revert]
          description: A restore is a put of a value from a backup. It takes `version` and `expires_at` instead of `ttl`.
        key: { type: string, minLength: 1 }
        value: { $ref: '#/components/schemas/Value' }
        type:
          type: string
          description: The content type of a put. Defaults to text/plain for text and application/octet-stream for base64.
        ttl: { type: string, description: 'The time to live of a put, a touch or a new counter' }
        by: { type: integer, format: int64, description: The amount of an increment. The default is 1. }
        min: { type: integer, format: int64, description: The lower limit of an increment }
        max: { type: integer, format: int64, description: The upper limit of an increment }
        from: { type: integer, format: int64, description: A revert gets 412 unless the key has this fencing number and a history rule }
        to: { type: integer, format: int64, description: 'The fencing number of the version that a revert restores, or 0 to delete' }
        version:
          type: integer
          format: int64
          minimum: 1
          description: The version after a restore. If the key has reached this version, it gets its next version.
        expires_at: { type: string, format: date-time, description: When a restored key expires }
        if_match: { type: string, description: The If-Match header of a write }
        if_none_match: { type: string, description: The If-None-Match header of a write }
        idempotency_key: { type: string, format: uuid, description: The Idempotency-Key header of a write }
    BatchResults:
      type: object
      required: [results]
      properties:
        results:
          type: array
          items:
            type: object
            required: [status, key]
            properties:
              status: { type: integer, description: The HTTP status of this operation }
              key: { type: string }
              operation: { type: string, format: uuid, description: The idempotency key of the operation }
              replica: { type: string }
              etag: { $ref: '#/components/schemas/Etag' }
              version: { $ref: '#/components/schemas/Version' }
              fencing_number: { type: integer, format: int64, description: As in the header Trivet-Fencing-Number }
              counter: { type: integer, format: int64, description: The sum after an increment }
              size: { type: integer, description: The size of the value in bytes }
              modified_at: { type: string, format: date-time }
              type: { type: string }
              value: { $ref: '#/components/schemas/Value' }
              expires_at: { type: string, format: date-time }
              problem: { $ref: '#/components/schemas/Problem' }
    Transaction:
      description: At least one condition or operation
      type: object
      additionalProperties: false
      properties:
        conditions:
          type: array
          maxItems: 500
          items:
            oneOf:
              - $ref: '#/components/schemas/KeyCondition'
              - $ref: '#/components/schemas/LockCondition'
        operations:
          type: array
          maxItems: 1000
          items: { $ref: '#/components/schemas/TransactionOperation' }
    KeyCondition:
      description: A key and exactly one test
      type: object
      required: [key]
      minProperties: 2
      maxProperties: 2
      additionalProperties: false
      properties:
        key: { type: string, minLength: 1 }
        if_match: { type: string, description: 'The key has this ETag, or exists at all with `*`' }
        if_none_match: { type: string, description: 'The key does not have this ETag, or is absent with `*`' }
        version: { type: integer, format: int64, minimum: 0, description: The current version; 0 for an absent key }
    LockCondition:
      description: The lease holds the lock
      type: object
      required: [lock, lease]
      additionalProperties: false
      properties:
        lock: { type: string, minLength: 1, description: The name of the lock }
        lease: { type: string, format: uuid, description: The `lease_id` of the acquisition }
        fencing_number:
          type: integer
          format: int64
          minimum: 1
          description: >-
            The number of the acquisition. Always send it: without it, the condition also holds if a delayed request has
            given the lease its lock again.
        prefix: { type: string, default: locks/, description: The prefix with which the lock was acquired }
    TransactionOperation:
      type: object
      required: [op, key]
      additionalProperties: false
      properties:
        op: { enum: [get, put, delete, increment, revert] }
        key: { type: string, minLength: 1 }
        value: { $ref: '#/components/schemas/Value' }
        type:
          type: string
          description: The content type of a put. Defaults to text/plain for text and application/octet-stream for base64.
        ttl: { type: string, description: The time to live of a put or a new counter }
        by: { type: integer, format: int64, description: The amount of an increment. The default is 1. }
        min: { type: integer, format: int64, description: The lower limit of an increment }
        max: { type: integer, format: int64, description: The upper limit of an increment }
        from: { type: integer, format: int64, description: A revert gets 412 unless the key has this fencing number and a history rule }
        to: { type: integer, format: int64, description: 'The fencing number of the version that a revert restores, or 0 to delete' }
    TransactionResults:
      description: One result for each operation, in the order of the request
      type: array
      items:
        type: object
        required: [key]
        properties:
          key: { type: string }
          status:
            enum: [200, 201, 204, 404]
            description: |
              A get or a delete of an absent key has 404. The status is missing for the writes in a 412. In a replay, it
              is missing for each get, and for each write whose key has forgotten its result.
          etag: { $ref: '#/components/schemas/Etag' }
          version: { $ref: '#/components/schemas/Version' }
          fencing_number: { type: integer, format: int64, description: As in the header Trivet-Fencing-Number }
          counter: { type: integer, format: int64, description: The sum after an increment }
          size: { type: integer, description: The size of the value in bytes }
          modified_at: { type: string, format: date-time }
          type: { type: string }
          value: { $ref: '#/components/schemas/Value' }
          expires_at: { type: string, format: date-time }
    Replayed:
      description: Whether this is the outcome of an earlier transaction with the same idempotency key
      type: boolean
    Accepted:
      type: object
      required: [map_version, progress]
      properties:
        map_version: { type: integer, description: The version of the cluster map that records the command }
        progress: { $ref: '#/components/schemas/Progress' }
    Progress:
      description: The progress of rebalancing
      type: object
      required: [moving, waiting, under_replicated, unavailable, done_per_second]
      properties:
        moving: { type: integer, description: Partitions that are moving to other workers }
        waiting: { type: integer, description: Partitions that are waiting to move }
        under_replicated: { type: integer, description: Partitions with fewer live replicas than configured }
        unavailable: { type: integer, description: Partitions without a quorum of live replicas; their keys get 503 }
        done_per_second: { type: number, description: The rate of completed moves over the last minute }
        seconds_left: { type: integer, description: The estimated time for all moves; absent if unknown }
    KeyVersions:
      type: object
      required: [etag, clock, versions]
      properties:
        etag: { $ref: '#/components/schemas/Etag' }
        clock: { $ref: '#/components/schemas/Clock' }
        versions:
          type: array
          description: The latest version comes first
          items:
            type: object
            required: [site, count, modified_at, type, value]
            properties:
              site: { type: string, description: The id of the site that wrote this version }
              count: { type: integer, format: int64, description: "That site's entry in the clock after the write" }
              modified_at: { type: string, format: date-time }
              expires_at: { type: string, format: date-time }
              type: { type: string }
              value: { $ref: '#/components/schemas/Value' }
    SharedPrefixes:
      type: object
      maxProperties: 100
      additionalProperties:
        type: object
        properties:
          home: { type: string, description: The only site that may write the prefix }
    SitePlan:
      type: object
      required: [sites, prefixes]
      properties:
        sites:
          type: object
          maxProperties: 5
          additionalProperties: { type: array, minItems: 1, maxItems: 10, items: { type: string, format: uri } }
        prefixes: { $ref: '#/components/schemas/SharedPrefixes' }
    Sites:
      type: object
      required: [state, links]
      properties:
        state: { enum: [none, waiting, active] }
        reason: { type: string, description: Why the sites do not agree on the applied plan }
        site: { type: string, description: The name of this site }
        proposal: { $ref: '#/components/schemas/SitePlan' }
        plan:
          type: object
          description: The plan in effect
          properties:
            version: { type: integer }
            sites: { type: array, items: { type: string } }
            prefixes: { $ref: '#/components/schemas/SharedPrefixes' }
        links:
          type: array
          items:
            type: object
            required: [site, state, lag_ms]
            properties:
              site: { type: string, description: The site from which this site pulls }
              state: { enum: [up, catching-up, down] }
              lag_ms: { type: integer, format: int64, description: This site has all that the other had so long ago }
              error: { type: string }
    Recover:
      type: object
      required: [lost]
      additionalProperties: false
      properties:
        lost:
          type: array
          minItems: 1
          maxItems: 1000
          items: { type: string }
          description: Names or numbers of workers
        confirm: { type: string, description: The cluster id. By sending it you accept the data loss. }
    JsonValuePut:
      type: object
      required: [value]
      additionalProperties: false
      properties:
        key: { type: string, minLength: 1, description: Required if the path has no key }
        value:
          description: Any JSON. A string is stored as text/plain and anything else verbatim as application/json.
        version: { type: integer, minimum: 1, description: The current version plus 1; any other number gets 409 }
    JsonValue:
      type: object
      required: [key, value, type, version, clock, etag, source]
      properties:
        key: { type: string }
        value: { description: The value }
        type: { type: string }
        version: { $ref: '#/components/schemas/Version' }
        clock: { $ref: '#/components/schemas/Clock' }
        etag: { $ref: '#/components/schemas/Etag' }
        source: { type: string, description: The worker that answered }
        size: { type: integer, description: The size of the value in bytes }
        fencing_number: { type: integer, format: int64, description: As in the header Trivet-Fencing-Number }
        modified_at: { type: string, format: date-time }
        expires_at: { type: string, format: date-time }
    JsonValueStored:
      type: object
      required: [key, value, version, etag, primary, replicas, synchronous, asynchronous]
      properties:
        key: { type: string }
        value: { description: The value }
        version: { $ref: '#/components/schemas/Version' }
        etag: { $ref: '#/components/schemas/Etag' }
        clock:
          description: May be absent, for example if the key has already been overwritten
          $ref: '#/components/schemas/Clock'
        primary: { type: string, description: The leader that handled the write }
        replicas: { type: array, items: { type: string } }
        synchronous: { type: array, items: { type: string }, description: Replicas known to have stored the write }
        asynchronous: { type: array, items: { type: string }, description: Replicas that have not confirmed it yet }
    WorkerList:
      type: object
      required: [workers]
      properties:
        workers:
          type: array
          items:
            type: object
            required: [node_id, status, address, keys, partitions_led]
            properties:
              node_id: { type: string }
              status: { $ref: '#/components/schemas/Status' }
              address: { type: string }
              last_heartbeat_ms:
                type: integer
                description: The age of the last heartbeat; absent if none has arrived
              keys: { type: integer }
              partitions_led: { type: integer }
              partitions: { type: integer }
    Clock:
      type: object
      description: The newest write of each site that the key has seen
      additionalProperties: { type: integer }
    Status:
      enum: [UP, SUSPECT, DOWN]
    Counts:
      type: object
      required: [up, suspect, down]
      properties:
        up: { type: integer, description: Workers whose heartbeats arrive }
        suspect: { type: integer }
        down: { type: integer }
        serving:
          type: integer
          description: Workers that are up, have started, have not left, and can use their database
    Node:
      type: object
      required: [name, role, status, url, zone, version, map_version]
      properties:
        name: { type: string }
        role: { enum: [worker, controller] }
        controller: { type: boolean, description: 'Present if the node runs a controller, also beside a worker' }
        status: { $ref: '#/components/schemas/Status' }
        heartbeat_age_ms: { type: integer, description: The age of the last heartbeat; absent if none has arrived }
        url: { type: string }
        zone: { type: string }
        version: { type: string, description: The release of Trivet; empty if no heartbeat has arrived }
        lowest_cluster_version: { type: integer, description: The lowest cluster version that the release supports }
        highest_cluster_version: { type: integer, description: The highest cluster version that the release supports }
        map_version: { type: integer, description: The newest cluster map that the node has seen }
        leaving: { type: boolean, description: Present once the node has been asked to leave or to stop }
        disk: { type: string, description: "Present while the worker is short of disk space: `low`, `full` or `exhausted`" }
        damage:
          type: object
          description: Present if the worker knows of damage, or keeps a damaged database. Each count stops at 10,000.
          required: [rows, unrepairable_rows, keys_in_doubt, description]
          properties:
            rows: { type: integer, description: Damaged rows that were found in its database in the last day }
            unrepairable_rows: { type: integer, description: Damaged rows that only a refill can repair }
            keys_in_doubt: { type: integer, description: Keys that it cannot serve as leader }
            description: { type: string, description: "These counts as a text, and the next step" }
        catching_up: { type: boolean, description: Present while the worker is still getting the writes that it has missed }
        impairment: { type: string, description: "Present while the worker avoids leading; names the reason, such as a wrong clock" }
        number:
          type: integer
          description: The number in the cluster map. Only workers have this field and the following ones.
        keys: { type: integer }
        bytes: { type: integer }
        database: { type: string, description: Either `ok` or a description of the problem }
        commit_micros: { type: integer, description: The commit latency of the database in microseconds }
        leader_count: { type: integer, description: The number of partitions that the worker leads }
        verified_count:
          type: integer
          description: How many of those it has checked against the other replicas since it became leader
        keys_to_repair:
          type: integer
          description: Keys of those partitions that other replicas are known to have missed
        membership: { enum: [active, draining, removed] }
        replicas: { type: integer, description: The number of replicas on the worker }
        map_voter: { type: boolean, description: Whether the worker holds a replica of the cluster map }
        partitions: { type: array, items: { type: integer } }
        partitions_led: { type: array, items: { type: integer } }
    Cluster:
      type: object
      required:
        - cluster_id
        - map_version
        - replicas
        - partitions
        - partitions_led
        - partitions_moving
        - progress
        - workers
        - answered_by
        - nodes
      properties:
        verdict:
          type: object
          description: The meaning of the other fields, as `trivet status` shows it. A later release may add values for the texts.
          required: [health, under_replicated, findings]
          properties:
            health: { type: string, description: '`healthy`, `degraded`, `damaged` or `unavailable`' }
            under_replicated: { type: integer, description: 'Unlike the number in `progress`, this includes an estimate for workers that are starting or suspect' }
            findings:
              type: array
              description: The problems of the nodes that are not down
              items:
                type: object
                required: [node, kind, needs_operator, summary, detail]
                properties:
                  node: { type: string }
                  kind: { type: string, description: '`impairment`, `disk`, `disk-exhausted` or `damage`' }
                  needs_operator: { type: boolean, description: Whether it makes requests fail or endangers data until somebody acts }
                  summary: { type: string, description: 'A text that follows the name of the node, such as "is low on disk space"' }
                  detail: { type: string, description: The next step }
        cluster_id: { type: string, format: uuid }
        map_version: { type: integer }
        replicas: { type: integer, description: The configured number of replicas per partition }
        partitions: { type: integer }
        partitions_led: { type: integer, description: The number of available partitions with a known leader }
        partitions_moving: { type: integer }
        progress: { $ref: '#/components/schemas/Progress' }
        unavailable_because:
          type: string
          description: >-
            Names what has no quorum, and the workers that it needs. If that is only the cluster map,
            `progress.unavailable` is 0.
        workers: { $ref: '#/components/schemas/Counts' }
        answered_by: { type: string }
        active_controller: { type: string, description: The controller that currently manages the cluster map }
        cluster_version: { type: integer, description: Selects the formats that the nodes write }
        groups: { type: boolean, description: Always true; keys with the same `@` folder share a partition }
        upgrade:
          type: object
          description: Present while a node supports a higher cluster version
          required: [to_cluster_version]
          properties:
            to_cluster_version: { type: integer }
            obstacle: { type: string, description: Why you cannot finalize the upgrade yet; absent once you can }
        last_recovery_map_version:
          type: integer
          description: The cluster map created by the last `/v1/recover`; absent if there was none
        nodes: { type: array, items: { $ref: '#/components/schemas/Node' } }
    Activity:
      type: object
      required: [answered_by, missing, findings, total, keys, prefixes, users, addresses, nodes, step_seconds, series]
      properties:
        answered_by: { type: string }
        missing:
          type: array
          description: The nodes whose requests are not counted
          items:
            type: object
            properties:
              node: { type: string }
              reason: { type: string }
        findings:
          type: array
          items:
            type: object
            properties:
              kind: { type: string, enum: [slow_node, slow_disk, flood, user_flood, user_share] }
              node: { type: string, description: Present for a slow node or disk }
              description: { type: string, description: It names a user only if you may read all keys. }
        total: { $ref: '#/components/schemas/RequestLoad' }
        keys: { type: array, items: { $ref: '#/components/schemas/RequestLoad' } }
        prefixes: { type: array, items: { $ref: '#/components/schemas/RequestLoad' } }
        users: { type: array, items: { $ref: '#/components/schemas/RequestLoad' } }
        watches:
          type: object
          description: The open watches and long polls of each user
          additionalProperties: { type: integer }
        addresses: { type: array, items: { $ref: '#/components/schemas/RequestLoad' } }
        nodes:
          type: array
          items:
            allOf:
              - $ref: '#/components/schemas/RequestRates'
              - type: object
                properties:
                  name: { type: string }
                  cpu_percent: { type: integer, description: 100 is one core. PostgreSQL is not included. }
                  delay_micros: { type: integer, description: The 75th percentile of the wait for the main event loop }
                  commit_micros: { type: integer, description: The 75th percentile of the sampled commit times }
                  heap_used_bytes: { type: integer, format: int64 }
                  heap_max_bytes: { type: integer, format: int64 }
                  disk_free_bytes: { type: integer, format: int64 }
                  disk_size_bytes: { type: integer, format: int64 }
        step_seconds: { type: integer }
        series:
          type: array
          description: The complete steps, with the oldest first
          items:
            allOf:
              - $ref: '#/components/schemas/RequestRates'
              - type: object
                properties:
                  time: { type: integer, format: int64, description: The start of the step in seconds since 1970 }
    RequestLoad:
      type: object
      description: A list of loads has the 30 names with the largest share of any of these figures.
      required: [requests, bytes, written_bytes, micros]
      properties:
        name: { type: string }
        requests: { type: integer, format: int64, description: A request counts once for each of its keys. }
        bytes: { type: integer, format: int64, description: 'The bodies of the requests and responses, and the events of watches' }
        written_bytes: { type: integer, format: int64, description: The bodies of the requests alone }
        micros: { type: integer, format: int64, description: The sum of the latencies }
    RequestRates:
      type: object
      description: The percentiles leave out lists, batches and long polls. They are absent without other requests.
      properties:
        requests_per_second: { type: number }
        errors_per_second: { type: number, description: Responses with a status of 500 or above }
        kinds:
          type: object
          description: The requests per second for read, write, list, batch, transaction and lock
          additionalProperties: { type: number }
        p50_micros: { type: integer }
        p99_micros: { type: integer }
        failovers: { type: integer, description: The number of partitions that have failed over }
    Diagnosis:
      type: object
      required: [status, answered_by, checks, round_trip_micros]
      properties:
        status: { type: string, enum: [ok, warning, problem], description: The worst status of all checks }
        answered_by: { type: string }
        checks:
          type: array
          items:
            type: object
            required: [name, status, summary, findings]
            properties:
              name: { type: string }
              status: { type: string, enum: [ok, warning, problem, skipped] }
              summary: { type: string }
              findings:
                type: array
                items:
                  type: object
                  required: [status, what, why, fix]
                  properties:
                    status: { type: string, enum: [warning, problem] }
                    what: { type: string }
                    why: { type: string }
                    fix: { type: string }
        round_trip_micros:
          type: object
          description: The fastest of five round trips, by the names of the sender and the receiver
          additionalProperties: { type: object, additionalProperties: { type: integer } }
        disks:
          type: object
          description: The disk of each worker that measures it, by the worker's name
          additionalProperties:
            type: object
            properties:
              free_bytes: { type: integer }
              size_bytes: { type: integer }
    Partitions:
      type: object
      required: [map_version, partitions]
      properties:
        map_version: { type: integer }
        partitions:
          type: array
          items:
            type: object
            required: [partition, epoch, voters, preferred_leader]
            properties:
              partition: { type: integer }
              epoch: { type: integer }
              voters: { type: array, items: { type: string } }
              next_voters: { type: array, items: { type: string }, description: The voters after the current move }
              preferred_leader: { type: string, description: The worker that should lead according to the cluster map }
              leader: { type: string, description: The worker that currently reports itself as leader }
        next: { $ref: '#/components/schemas/Next' }
    KeyLocation:
      type: object
      required: [key, partition, preferred_leader, replicas, addresses]
      properties:
        key: { type: string }
        partition: { type: integer }
        preferred_leader: { type: string }
        leader: { type: string }
        replicas: { type: array, items: { type: string } }
        addresses: { type: object, additionalProperties: { type: string } }
    Mapping:
      type: object
      required: [key, partition, primary, replicas, addresses]
      properties:
        key: { type: string }
        partition: { type: integer }
        primary: { type: string }
        leader: { type: string }
        replicas: { type: array, items: { type: string } }
        addresses: { type: object, additionalProperties: { type: string } }
    Report:
      type: object
      required: [status, checks]
      properties:
        status: { enum: [UP, DOWN] }
        checks:
          type: array
          items:
            type: object
            required: [name, status]
            properties:
              name: { type: string }
              status: { enum: [UP, DOWN] }
              text: { type: string }
