openapi: 3.1.0
info:
  title: Trivet
  version: '1'
  license:
    name: Apache-2.0
    identifier: Apache-2.0
  description: |
    A fault-tolerant key-value store. Every node, controller or worker, answers every call; a client may talk to any.

    * **Native** (`/v1`): raw bytes in, raw bytes out.
    * **Envelope** (`/kv`, `/keys`): JSON in, JSON out.
    * **Text** (`/api/kv`): sentences for people.
    * **Views**: the cluster, its workers and partitions; probes and metrics.

    Keys have 1 to 1,024 bytes of UTF-8 and may hold slashes: whatever follows `/v1/kv/` is the key, percent-decoded once
    and not normalized. A plus is a plus there; in a query it is a space. An unknown query parameter is refused.

    Every key is linearizable. Whatever is not simply done is answered as `application/problem+json`, and each problem is
    one of three: it was *not done* (4xx and 503), or *nobody knows* (504, and 500). A write that was answered 504 may be
    sent again under the id in `Trivet-Operation`, as `Idempotency-Key`, within 30 s; it takes effect at most once.
servers:
  - url: /
security:
  - {}
  - token: []
tags:
  - name: keys
    description: The native face
  - name: envelope
    description: The envelope face
  - name: text
    description: The text face
  - name: cluster
    description: What the nodes know of the cluster
  - name: orders
    description: What an operator tells the cluster to do
  - name: node
    description: This node
paths:
  /v1/kv/{key}:
    parameters:
      - $ref: '#/components/parameters/Key'
    get:
      tags: [keys]
      operationId: getKey
      summary: Read a value
      description: HEAD answers the same without the value.
      parameters:
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/Worker'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/Seen'
        - name: wait
          in: query
          description: |
            How long the answer is held back while it would be 304, or 404 without `If-None-Match`: an integer with a
            unit, from 100ms to 30s
          schema: { type: string }
          example: 30s
      responses:
        '200':
          description: The value as it was stored, with the type it was stored with
          headers:
            ETag: { $ref: '#/components/headers/ETag' }
            Last-Modified: { $ref: '#/components/headers/LastModified' }
            Trivet-Version: { $ref: '#/components/headers/Version' }
            Trivet-Clock: { $ref: '#/components/headers/Clock' }
            Trivet-Replica: { $ref: '#/components/headers/Replica' }
            Trivet-Consistency: { $ref: '#/components/headers/Consistency' }
            Trivet-Operation: { $ref: '#/components/headers/Operation' }
            Trivet-Expires-At: { $ref: '#/components/headers/ExpiresAt' }
          content:
            '*/*':
              example: hello
        '304':
          description: The client has this value already, as If-None-Match says
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchKey' }
        '412': { $ref: '#/components/responses/PreconditionFailed' }
        '503': { $ref: '#/components/responses/NotDone' }
    put:
      tags: [keys]
      operationId: putKey
      summary: Store a value
      description: |
        The content is stored as it comes, whatever it is, up to 1 MiB; without a Content-Type as
        `application/octet-stream`. Without `ttl` the value stays until it is written over.
      parameters:
        - $ref: '#/components/parameters/Ttl'
        - $ref: '#/components/parameters/Acks'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        content:
          '*/*':
            example: hello
      responses:
        '200':
          description: There was a value, and it was replaced
          headers:
            ETag: { $ref: '#/components/headers/ETag' }
            Trivet-Version: { $ref: '#/components/headers/Version' }
            Trivet-Replica: { $ref: '#/components/headers/Replica' }
            Trivet-Replicas: { $ref: '#/components/headers/Replicas' }
            Trivet-Operation: { $ref: '#/components/headers/Operation' }
        '201':
          description: There was none, and now there is
          headers:
            ETag: { $ref: '#/components/headers/ETag' }
            Trivet-Version: { $ref: '#/components/headers/Version' }
            Trivet-Replica: { $ref: '#/components/headers/Replica' }
            Trivet-Replicas: { $ref: '#/components/headers/Replicas' }
            Trivet-Operation: { $ref: '#/components/headers/Operation' }
        '400': { $ref: '#/components/responses/Malformed' }
        '408': { $ref: '#/components/responses/TooSlow' }
        '412': { $ref: '#/components/responses/PreconditionFailed' }
        '413': { $ref: '#/components/responses/TooLarge' }
        '415': { $ref: '#/components/responses/Encoded' }
        '422': { $ref: '#/components/responses/Reused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/Unknown' }
    delete:
      tags: [keys]
      operationId: deleteKey
      summary: Delete a key
      parameters:
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '204':
          description: It was there, and is gone
          headers:
            Trivet-Replica: { $ref: '#/components/headers/Replica' }
            Trivet-Operation: { $ref: '#/components/headers/Operation' }
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchKey' }
        '412': { $ref: '#/components/responses/PreconditionFailed' }
        '422': { $ref: '#/components/responses/Reused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/Unknown' }
    post:
      tags: [keys]
      operationId: postKey
      summary: Count up, or let a key live longer
      description: |
        With `increment`: adds to a decimal value, of which an absent one is 0, and answers the new value. Its time to
        live stays. With `touch` and `ttl`: gives the key a new time to live; value and ETag stay. Exactly one of the two.
      parameters:
        - name: increment
          in: query
          description: What to add; 1 if nothing is given
          schema: { type: integer, format: int64, default: 1 }
          example: 5
          allowEmptyValue: true
        - name: touch
          in: query
          description: Give a new time to live, in `ttl`
          schema: { type: string, const: '' }
          allowEmptyValue: true
        - $ref: '#/components/parameters/Ttl'
        - $ref: '#/components/parameters/Acks'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200': { $ref: '#/components/responses/Counted' }
        '201': { $ref: '#/components/responses/CountedFirst' }
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchKey' }
        '409': { $ref: '#/components/responses/NotANumber' }
        '412': { $ref: '#/components/responses/PreconditionFailed' }
        '422': { $ref: '#/components/responses/Reused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/Unknown' }
  /v1/kv/{key}/increment:
    parameters:
      - $ref: '#/components/parameters/Key'
    post:
      tags: [keys]
      operationId: incrementKey
      summary: Count up; the short form, for keys without a slash
      description: |
        Where the query has `increment` or `touch`, `/increment` is the end of the key, and this is `POST /v1/kv/{key}`.
      parameters:
        - name: by
          in: query
          description: What to add
          schema: { type: integer, format: int64, default: 1 }
          example: 5
        - name: increment
          in: query
          description: As of `POST /v1/kv/{key}`
          schema: { type: integer, format: int64 }
        - name: touch
          in: query
          description: As of `POST /v1/kv/{key}`
          schema: { type: string, const: '' }
          allowEmptyValue: true
        - $ref: '#/components/parameters/Ttl'
        - $ref: '#/components/parameters/Acks'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200': { $ref: '#/components/responses/Counted' }
        '201': { $ref: '#/components/responses/CountedFirst' }
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchKey' }
        '409': { $ref: '#/components/responses/NotANumber' }
        '412': { $ref: '#/components/responses/PreconditionFailed' }
        '422': { $ref: '#/components/responses/Reused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/Unknown' }
  /v1/kv:
    get:
      tags: [keys]
      operationId: listKeys
      summary: List keys
      description: |
        Keys in byte order, a page at a time. Each is as its leader has it when it is asked; there is no snapshot across
        keys or pages. A page has about 1 MiB at most, and may be shorter than asked for: go on while there is a `next`.
      parameters:
        - name: prefix
          in: query
          description: Only keys that begin with this
          schema: { type: string }
          example: users/
        - $ref: '#/components/parameters/After'
        - $ref: '#/components/parameters/Limit'
        - name: values
          in: query
          description: Whether values are wanted, too
          schema: { type: boolean, default: false }
        - $ref: '#/components/parameters/Timeout'
      responses:
        '200':
          description: A page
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
        '400': { $ref: '#/components/responses/Malformed' }
        '503': { $ref: '#/components/responses/NotDone' }
  /v1/watch:
    get:
      tags: [keys]
      operationId: watch
      summary: Changes as they happen
      description: |
        Server-sent events: `put`, `delete` and `expire` with the state of a key after a change; `ready` when from there
        on every change is told; `reset` when changes are missing, and the keys are to be listed anew; `end` as the last.
        Events are states: versions in between may be left out, and a state may be told twice, but of one key never an
        older one after a newer one. A block with an `id` alone says how far has been told. The stream does not end by
        itself; a comment is its sign of life.
      parameters:
        - name: prefix
          in: query
          description: Only keys that begin with this
          schema: { type: string }
          example: users/
        - name: values
          in: query
          description: Whether values are wanted, too; large ones are left out all the same
          schema: { type: boolean, default: false }
        - name: since
          in: query
          description: The same as Last-Event-ID, for clients that cannot send that field
          schema: { type: string }
        - name: Last-Event-ID
          in: header
          description: The last id of a former stream, of any node, to go on from there
          schema: { type: string }
      responses:
        '200':
          description: The stream
          content:
            text/event-stream:
              schema: { type: string }
              example: |
                event: put
                data: {"key":"users/1","version":3,"etag":"\"AAAAAAABAAAAAAAAAAAAAw\"","size":5,"type":"text/plain","modified_at":"2026-01-01T00:00:00Z"}
        '400': { $ref: '#/components/responses/Malformed' }
        '503': { $ref: '#/components/responses/NotDone' }
  /v1/batch:
    post:
      tags: [keys]
      operationId: batch
      summary: Many operations in one request
      description: |
        Up to 1,000 operations in up to 8 MiB. Each is atomic by itself and answered by itself, in the order of the
        request; only operations on the same key are done in that order. After an operation whose outcome is unknown, the
        batch does nothing more to that key. A batch of which one operation is malformed is refused as a whole. The values
        of an answer have at most 8 MiB together: a `get` beyond that is 413, and the key is to be read again.
      parameters:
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
          description: An answer for each operation
          content:
            application/json:
              schema: { $ref: '#/components/schemas/BatchAnswer' }
              example:
                results:
                  - status: 201
                    operation: 0190163d-8694-739b-aea5-966c26f8ad91
                    replica: w1
                    etag: '"AAAAAAABAAAAAAAAAAAAAw"'
                    version: 1
                    key: a
                  - status: 200
                    replica: w2
                    etag: '"AAAAAAABAAAAAAAAAAAABA"'
                    version: 7
                    type: text/plain
                    value: { text: world }
                    operation: 0190163d-8694-739b-aea5-966c26f8ad92
                    key: b
                  - status: 404
                    operation: 0190163d-8694-739b-aea5-966c26f8ad93
                    problem:
                      type: urn:trivet:problem:no-such-key
                      title: There is no such key
                      status: 404
                      detail: There is no such key, so nothing was changed.
                    key: c
        '400': { $ref: '#/components/responses/Malformed' }
        '408': { $ref: '#/components/responses/TooSlow' }
        '413': { $ref: '#/components/responses/TooLarge' }
        '415': { $ref: '#/components/responses/Encoded' }
        '503': { $ref: '#/components/responses/NotDone' }
  /kv/{key}:
    parameters:
      - $ref: '#/components/parameters/Key'
    get:
      tags: [envelope]
      operationId: getEnvelope
      summary: Read a value, and where it was read
      parameters:
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/Worker'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/Seen'
      responses:
        '200': { $ref: '#/components/responses/Envelope' }
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchKey' }
        '503': { $ref: '#/components/responses/NotDone' }
    put:
      tags: [envelope]
      operationId: putEnvelope
      summary: Store a value, and tell where it is
      parameters:
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody: { $ref: '#/components/requestBodies/Envelope' }
      responses:
        '200': { $ref: '#/components/responses/EnvelopeReplaced' }
        '201': { $ref: '#/components/responses/EnvelopeCreated' }
        '400': { $ref: '#/components/responses/Malformed' }
        '408': { $ref: '#/components/responses/TooSlow' }
        '409': { $ref: '#/components/responses/VersionConflict' }
        '412': { $ref: '#/components/responses/PreconditionFailed' }
        '413': { $ref: '#/components/responses/TooLarge' }
        '415': { $ref: '#/components/responses/Encoded' }
        '422': { $ref: '#/components/responses/Reused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/Unknown' }
    delete:
      tags: [envelope]
      operationId: deleteEnvelope
      summary: Delete a key
      parameters:
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200': { $ref: '#/components/responses/EnvelopeDeleted' }
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchKey' }
        '412': { $ref: '#/components/responses/PreconditionFailed' }
        '422': { $ref: '#/components/responses/Reused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/Unknown' }
  /kv:
    get:
      tags: [envelope]
      operationId: getEnvelopeByQuery
      summary: Read a value, and where it was read
      parameters:
        - $ref: '#/components/parameters/KeyInQuery'
        - $ref: '#/components/parameters/Consistency'
        - $ref: '#/components/parameters/Worker'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/Seen'
      responses:
        '200': { $ref: '#/components/responses/Envelope' }
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchKey' }
        '503': { $ref: '#/components/responses/NotDone' }
    put:
      tags: [envelope]
      operationId: putEnvelopeByContent
      summary: Store a value under the key in the content, and tell where it is
      parameters:
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody: { $ref: '#/components/requestBodies/Envelope' }
      responses:
        '200': { $ref: '#/components/responses/EnvelopeReplaced' }
        '201': { $ref: '#/components/responses/EnvelopeCreated' }
        '400': { $ref: '#/components/responses/Malformed' }
        '408': { $ref: '#/components/responses/TooSlow' }
        '409': { $ref: '#/components/responses/VersionConflict' }
        '412': { $ref: '#/components/responses/PreconditionFailed' }
        '413': { $ref: '#/components/responses/TooLarge' }
        '415': { $ref: '#/components/responses/Encoded' }
        '422': { $ref: '#/components/responses/Reused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/Unknown' }
    delete:
      tags: [envelope]
      operationId: deleteEnvelopeByQuery
      summary: Delete a key
      parameters:
        - $ref: '#/components/parameters/KeyInQuery'
        - $ref: '#/components/parameters/Timeout'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IfNoneMatch'
        - $ref: '#/components/parameters/IdempotencyKey'
      responses:
        '200': { $ref: '#/components/responses/EnvelopeDeleted' }
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchKey' }
        '412': { $ref: '#/components/responses/PreconditionFailed' }
        '422': { $ref: '#/components/responses/Reused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/Unknown' }
  /keys:
    get:
      tags: [envelope]
      operationId: keysOfWorker
      summary: The keys that one worker stores, right or wrong
      parameters:
        - name: worker
          in: query
          description: The worker's name; without it, the worker that is asked
          schema: { type: string }
          example: w2
        - $ref: '#/components/parameters/After'
        - name: limit
          in: query
          description: How many keys make a page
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
      summary: Read a value in a sentence
      description: The keys `workers` and `worker/...` cannot be used on this face.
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
      summary: Store a text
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
        '422': { $ref: '#/components/responses/Reused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/Unknown' }
    post:
      tags: [text]
      operationId: postText
      summary: Store a text, as PUT does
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
        '422': { $ref: '#/components/responses/Reused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/Unknown' }
  /api/kv/workers:
    get:
      tags: [text]
      operationId: workersText
      summary: The workers, a line for each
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
      summary: Every key and value that one worker stores, right or wrong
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
  /v1/cluster:
    get:
      tags: [cluster]
      operationId: cluster
      summary: The cluster at a glance
      responses:
        '200':
          description: As this node sees it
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
                progress: { moving: 8, waiting: 20, under_replicated: 0, unavailable: 0, done_per_second: 3.5, seconds_left: 8 }
                workers: { up: 4, suspect: 0, down: 0 }
                answered_by: c1
                kept_by: c1
                nodes:
                  - name: c1
                    role: controller
                    status: UP
                    heard_ms_ago: 0
                    url: http://127.0.0.1:8000
                    zone: default
                    version: 0.1.0
                    map_version: 3
        '503': { $ref: '#/components/responses/NotDone' }
  /v1/workers:
    get:
      tags: [cluster]
      operationId: workers
      summary: The workers
      responses:
        '200':
          description: As this node sees them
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
                    heard_ms_ago: 210
                    url: http://127.0.0.1:8001
                    zone: default
                    version: 0.1.0
                    map_version: 3
                    number: 0
                    keys: 120
                    bytes: 4096
                    store: well
                    store_micros: 850
                    leads: 32
                    verified: 32
                    behind: 0
                    plan: active
                    replicas: 96
                    map_voter: true
  /v1/workers/{id}:
    parameters:
      - $ref: '#/components/parameters/Id'
    get:
      tags: [cluster]
      operationId: worker
      summary: One worker, and its partitions
      responses:
        '200':
          description: As this node sees it; `partitions` and `partitions_led` once there is a map
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Node' }
              example:
                name: w1
                role: worker
                status: UP
                heard_ms_ago: 210
                url: http://127.0.0.1:8001
                zone: default
                version: 0.1.0
                map_version: 3
                number: 0
                keys: 120
                bytes: 4096
                store: well
                store_micros: 850
                leads: 32
                verified: 32
                behind: 0
                plan: active
                replicas: 96
                map_voter: true
        '404': { $ref: '#/components/responses/NoSuchWorker' }
        '503': { $ref: '#/components/responses/NotDone' }
    delete:
      tags: [orders]
      operationId: removeWorker
      summary: This worker is gone for good
      description: |
        Of one that is down, or that has been drained and holds nothing any more. Its database is never taken back.
        Refused if a quorum would be gone for good with it.
      parameters:
        - $ref: '#/components/parameters/Timeout'
      responses:
        '202': { $ref: '#/components/responses/Accepted' }
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchWorker' }
        '409': { $ref: '#/components/responses/OrderRefused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/OrderUnknown' }
  /v1/workers/{id}/drain:
    parameters:
      - $ref: '#/components/parameters/Id'
    post:
      tags: [orders]
      operationId: drainWorker
      summary: Move everything away from this worker, which goes on serving meanwhile
      description: It is done when `replicas` of `/v1/workers/{id}` is 0, and `map_voter` false.
      parameters:
        - $ref: '#/components/parameters/Timeout'
      responses:
        '202': { $ref: '#/components/responses/Accepted' }
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchWorker' }
        '409': { $ref: '#/components/responses/OrderRefused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/OrderUnknown' }
  /v1/workers/{id}/undrain:
    parameters:
      - $ref: '#/components/parameters/Id'
    post:
      tags: [orders]
      operationId: undrainWorker
      summary: Let a worker that was drained have partitions again
      parameters:
        - $ref: '#/components/parameters/Timeout'
      responses:
        '202': { $ref: '#/components/responses/Accepted' }
        '400': { $ref: '#/components/responses/Malformed' }
        '404': { $ref: '#/components/responses/NoSuchWorker' }
        '409': { $ref: '#/components/responses/OrderRefused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/OrderUnknown' }
  /v1/rebalance:
    post:
      tags: [orders]
      operationId: rebalance
      summary: Look now at what is to be moved
      description: Waits no longer for workers that are down, but makes their replicas anew.
      parameters:
        - $ref: '#/components/parameters/Timeout'
      responses:
        '202': { $ref: '#/components/responses/Accepted' }
        '400': { $ref: '#/components/responses/Malformed' }
        '409': { $ref: '#/components/responses/OrderRefused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/OrderUnknown' }
  /rebalance:
    post:
      tags: [envelope]
      operationId: rebalanceEnvelope
      summary: The same as `/v1/rebalance`
      parameters:
        - $ref: '#/components/parameters/Timeout'
      responses:
        '202': { $ref: '#/components/responses/Accepted' }
        '400': { $ref: '#/components/responses/Malformed' }
        '409': { $ref: '#/components/responses/OrderRefused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/OrderUnknown' }
  /v1/leave:
    post:
      tags: [orders]
      operationId: leave
      summary: The asked process makes ready to be ended
      description: |
        It is not ready from now on, hands over what it leads, and goes on passing requests to the others; then end it.
        Answers to later requests carry `Connection: close`.
        A worker without which something would not be served refuses, and goes on as before: ask again later. It does
        not come back by itself: to have it serve again, start it anew.
      parameters:
        - $ref: '#/components/parameters/Timeout'
      responses:
        '204': { description: Nothing rests on this process any more }
        '400': { $ref: '#/components/responses/Malformed' }
        '409': { $ref: '#/components/responses/OrderRefused' }
        '503': { $ref: '#/components/responses/NotDone' }
        '504': { $ref: '#/components/responses/OrderUnknown' }
  /v1/recover:
    post:
      tags: [orders]
      operationId: recover
      summary: The last resort when a quorum is gone for good
      description: |
        Some workers never come back, and what no survivor has is given up: wherever a quorum is gone, the survivors go
        on by themselves, and where nobody survives, others begin anew, empty. All survivors have to be up: what one of
        them holds that is silent stays as it is until that one is heard. Without the right `confirm` nothing is done,
        and the 409 tells what would be given up and what to send.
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
        '504': { $ref: '#/components/responses/OrderUnknown' }
  /v1/partitions:
    get:
      tags: [cluster]
      operationId: partitions
      summary: Who has each partition, who leads it, and where it is going
      parameters:
        - name: state
          in: query
          description: |
            Only those that are on their way to other workers (`moving`), have fewer copies on live workers than they
            should (`under_replicated`), or have no quorum of live workers (`unavailable`)
          schema: { enum: [moving, under_replicated, unavailable] }
        - $ref: '#/components/parameters/After'
        - name: limit
          in: query
          description: How many partitions make a page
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
                  - { partition: 0, epoch: 0, voters: [w1, w2, w3], primary: w1, leader: w1 }
        '400': { $ref: '#/components/responses/Malformed' }
        '503': { $ref: '#/components/responses/NotDone' }
  /v1/mapping:
    get:
      tags: [cluster]
      operationId: mappingV1
      summary: Where a key is, whether or not it exists
      parameters:
        - $ref: '#/components/parameters/KeyInQuery'
      responses:
        '200': { $ref: '#/components/responses/Mapping' }
        '400': { $ref: '#/components/responses/Malformed' }
        '503': { $ref: '#/components/responses/NotDone' }
  /mapping:
    get:
      tags: [envelope]
      operationId: mapping
      summary: Where a key is
      parameters:
        - $ref: '#/components/parameters/KeyInQuery'
      responses:
        '200': { $ref: '#/components/responses/Mapping' }
        '400': { $ref: '#/components/responses/Malformed' }
        '503': { $ref: '#/components/responses/NotDone' }
  /map:
    get:
      tags: [envelope]
      operationId: map
      summary: Where a key is
      parameters:
        - $ref: '#/components/parameters/KeyInQuery'
      responses:
        '200': { $ref: '#/components/responses/Mapping' }
        '400': { $ref: '#/components/responses/Malformed' }
        '503': { $ref: '#/components/responses/NotDone' }
  /nodes:
    get:
      tags: [envelope]
      operationId: nodes
      summary: The workers, and how each does
      responses:
        '200': { $ref: '#/components/responses/Nodes' }
  /workers:
    get:
      tags: [envelope]
      operationId: workersEnvelope
      summary: The same as `/nodes`
      responses:
        '200': { $ref: '#/components/responses/Nodes' }
  /status:
    get:
      tags: [node]
      operationId: status
      summary: This node at a glance
      responses:
        '200':
          description: What it knows of itself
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
      summary: Whether this node can serve, and how many workers there are
      security: [{}]
      responses:
        '200':
          description: It can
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
          description: It cannot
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
      summary: Whether this process should go on
      security: [{}]
      responses:
        '200': { $ref: '#/components/responses/Well' }
        '503': { $ref: '#/components/responses/Unwell' }
  /health/ready:
    get:
      tags: [node]
      operationId: ready
      summary: Whether requests that are sent here are answered
      security: [{}]
      responses:
        '200': { $ref: '#/components/responses/Well' }
        '503': { $ref: '#/components/responses/Unwell' }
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
      description: Where the setting TOKEN is set. Without it the answer is 401.
  parameters:
    Key:
      name: key
      in: path
      required: true
      description: The key, percent-encoded; 1 to 1,024 bytes of UTF-8. It may hold slashes, encoded or not.
      schema: { type: string, minLength: 1 }
      example: users/1
    KeyInQuery:
      name: key
      in: query
      required: true
      description: The key, percent-encoded; a plus is a plus
      schema: { type: string, minLength: 1 }
      example: users/1
    Id:
      name: id
      in: path
      required: true
      description: A worker's name, or its number
      schema: { type: string }
      example: w1
    Consistency:
      name: consistency
      in: query
      description: |
        `linearizable` sees every write that was answered before. `session` (also `causal`) sees at least what its client
        has seen. `local` sees what one worker stores: perhaps an old value, perhaps one that was never acknowledged.
      schema: { enum: [linearizable, session, causal, local], default: linearizable }
    Worker:
      name: worker
      in: query
      description: With `consistency=local`, whose store; without it, that of the worker that is asked
      schema: { type: string }
      example: w2
    Timeout:
      name: timeout
      in: query
      description: How long to wait for the answer; an integer with a unit, from 100ms to 30s
      schema: { type: string, pattern: '^[0-9]{1,15}(ms|s|m|h|d)$', default: 5s }
      example: 500ms
    Ttl:
      name: ttl
      in: query
      description: How long the value is to live; an integer with a unit, from 1ms to 36500d
      schema: { type: string, pattern: '^[0-9]{1,15}(ms|s|m|h|d)$' }
      example: 60s
    Acks:
      name: acks
      in: query
      description: |
        `all`: answer when every replica has the write, or at the timeout. It is made either way; `Trivet-Replicas` says
        how many have it. Without this, a majority is waited for.
      schema: { const: all }
    After:
      name: after
      in: query
      description: The `next` of the page before, as it was
      schema: { $ref: '#/components/schemas/Next' }
    Limit:
      name: limit
      in: query
      description: How many entries make a page
      schema: { type: integer, minimum: 1, maximum: 1000, default: 100 }
    IfMatch:
      name: If-Match
      in: header
      description: Only if the key has one of these ETags; `*` for any value. Weak tags never match.
      schema: { type: string }
      example: '"AAAAAAABAAAAAAAAAAAAAw"'
    IfNoneMatch:
      name: If-None-Match
      in: header
      description: Only if the key has none of these ETags; `*` for no value at all
      schema: { type: string }
      example: '*'
    Seen:
      name: Trivet-Seen
      in: header
      description: With `consistency=session`, the last ETag that the client has seen of this key
      schema: { type: string }
    IdempotencyKey:
      name: Idempotency-Key
      in: header
      description: |
        A UUID of version 7, made within the last 30 s. The same request under the same id takes effect once, and gets
        the same answer; another request under it is 422. `Trivet-Operation` of any answer can be used.
      schema: { type: string, format: uuid }
      example: 0190163d-8694-739b-aea5-966c26f8ad91
  headers:
    ETag:
      description: Changes exactly when the value is written; opaque
      schema: { type: string }
      example: '"AAAAAAABAAAAAAAAAAAAAw"'
    LastModified:
      description: When the key was changed last, by the clock of the worker that did it
      schema: { type: string }
    Version:
      description: 1 when the key comes into being, one more with each change of value or expiry
      schema: { type: integer }
    Clock:
      description: The vector clock, as JSON
      schema: { type: string }
      example: '{"local":7}'
    Replica:
      description: The worker that answered
      schema: { type: string }
      example: w1
    Replicas:
      description: With `acks=all`, how many replicas have the write, of how many
      schema: { type: string }
      example: 2/3
    Consistency:
      description: What the read promises
      schema: { enum: [linearizable, session, local] }
    Operation:
      description: The id of the operation, usable as `Idempotency-Key` within 30 s
      schema: { type: string, format: uuid }
    ExpiresAt:
      description: When the key will be gone; not there if it stays
      schema: { type: string, format: date-time }
    Location:
      description: Where to look how far it is
      schema: { type: string }
      example: /v1/cluster
    RetryAfter:
      description: Seconds to wait before the next try
      schema: { type: integer }
  requestBodies:
    Envelope:
      required: true
      content:
        application/json:
          schema: { $ref: '#/components/schemas/EnvelopePut' }
          example: { key: a, value: hello, version: 1 }
    Text:
      content:
        text/plain:
          schema: { type: string }
          example: hello
  responses:
    Counted:
      description: The new value of the counter; nothing after a touch
      headers:
        ETag: { $ref: '#/components/headers/ETag' }
        Trivet-Version: { $ref: '#/components/headers/Version' }
        Trivet-Replica: { $ref: '#/components/headers/Replica' }
        Trivet-Replicas: { $ref: '#/components/headers/Replicas' }
        Trivet-Operation: { $ref: '#/components/headers/Operation' }
      content:
        text/plain:
          schema: { type: string, pattern: '^-?[0-9]+$' }
          example: '42'
    CountedFirst:
      description: The key is new, and this is the counter's value
      headers:
        ETag: { $ref: '#/components/headers/ETag' }
        Trivet-Version: { $ref: '#/components/headers/Version' }
        Trivet-Replica: { $ref: '#/components/headers/Replica' }
        Trivet-Replicas: { $ref: '#/components/headers/Replicas' }
        Trivet-Operation: { $ref: '#/components/headers/Operation' }
      content:
        text/plain:
          schema: { type: string, pattern: '^-?[0-9]+$' }
          example: '1'
    Envelope:
      description: The value. JSON shows as it is, text as a string, other bytes as `{"base64"}`
      content:
        application/json:
          schema: { $ref: '#/components/schemas/Envelope' }
          example:
            key: a
            value: hello
            type: text/plain
            version: 1
            clock: { local: 1 }
            etag: '"AAAAAAABAAAAAAAAAAAAAw"'
            source: w1
    EnvelopeReplaced:
      description: There was a value, and it was replaced
      content:
        application/json:
          schema: { $ref: '#/components/schemas/EnvelopeStored' }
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
    EnvelopeCreated:
      description: There was none, and now there is
      content:
        application/json:
          schema: { $ref: '#/components/schemas/EnvelopeStored' }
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
    EnvelopeDeleted:
      description: It was there, and is gone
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
      description: There was a value, and it was replaced
      content:
        text/plain:
          schema: { type: string }
          example: 'Stored successfully. {Synchronous Replicas: [w1, w2]}, {Asynchronous Replica: w3}'
    TextCreated:
      description: There was none, and now there is
      content:
        text/plain:
          schema: { type: string }
          example: 'Stored successfully. {Synchronous Replicas: [w1, w2]}, {Asynchronous Replica: w3}'
    Mapping:
      description: Its partition, and the workers that have it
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
      description: As this node sees them
      content:
        application/json:
          schema: { $ref: '#/components/schemas/EnvelopeNodes' }
          example:
            workers:
              - node_id: w1
                status: UP
                address: http://127.0.0.1:8001
                last_heartbeat_ms: 210
                keys: 120
                partitions_led: 32
                partitions: 96
    Well:
      description: Yes
      content:
        application/json:
          schema: { $ref: '#/components/schemas/Report' }
          example: { status: UP, checks: [{ name: map, status: UP }] }
    Unwell:
      description: No; the checks that failed say why
      content:
        application/json:
          schema: { $ref: '#/components/schemas/Report' }
          example: { status: DOWN, checks: [{ name: postgres, status: DOWN, text: its PostgreSQL cannot be used yet }] }
    Accepted:
      description: A map that holds the order was chosen, and it is being carried out
      headers:
        Location: { $ref: '#/components/headers/Location' }
      content:
        application/json:
          schema: { $ref: '#/components/schemas/Accepted' }
          example:
            map_version: 12
            progress: { moving: 0, waiting: 96, under_replicated: 0, unavailable: 0, done_per_second: 0 }
    OrderRefused:
      description: It must not be done, and the detail says why. Nothing was changed
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
          example:
            type: urn:trivet:problem:order-refused
            title: The cluster must not be changed like that
            status: 409
            detail: w1 still holds 96 partitions. Drain it first.
    NotConfirmed:
      description: It has to be confirmed, or must not be done. The detail says what it would cost, or why not. Nothing was changed
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
          example:
            type: urn:trivet:problem:not-confirmed
            title: This has to be confirmed
            status: 409
            detail: Without w1, w2 the survivors would go on with what they have.
            confirm: 6f1f3c1e-7a51-4b62-9c39-1d36c1a0a6f5
    OrderUnknown:
      description: Nobody knows whether the order was taken. To give it again does no harm
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
    Malformed:
      description: The request cannot be understood; the detail says what is wrong with it. Nothing was done
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
          example:
            type: urn:trivet:problem:unknown-parameter
            title: There is no such query parameter
            status: 400
            detail: "There is no query parameter 'tll' here: this call takes acks, timeout, ttl."
    NoSuchKey:
      description: There is no such key (or, with `worker`, no such worker)
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
          example:
            type: urn:trivet:problem:no-such-key
            title: There is no such key
            status: 404
            detail: There is no such key.
    NoSuchWorker:
      description: There is no such worker
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
          example:
            type: urn:trivet:problem:no-such-worker
            title: There is no such worker
            status: 404
            detail: "There is no worker 'w9': /v1/workers lists them."
    TooSlow:
      description: The content did not arrive in time. Nothing was done
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
    NotANumber:
      description: The value is no decimal number within 64 bits, or would be none. Nothing was written
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
    VersionConflict:
      description: The key has another version, which is told. Nothing was written
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
          example:
            type: urn:trivet:problem:version-conflict
            title: The key has another version
            status: 409
            detail: The key is at version 4, so a write becomes version 5; nothing was written. Read the key, and decide anew.
            version: 4
            etag: '"AAAAAAABAAAAAAAAAAAAAw"'
    PreconditionFailed:
      description: If-Match or If-None-Match does not hold. The present ETag is told. Nothing was written
      headers:
        ETag: { $ref: '#/components/headers/ETag' }
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
    TooLarge:
      description: The content is too large. Nothing was done
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
    Encoded:
      description: Encoded content is not taken. Nothing was done
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
    Reused:
      description: The id in Idempotency-Key was used for another request. Nothing was done
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
    NotDone:
      description: >-
        It was not done by this request, and will not be. Send it again after a while. What became of an earlier one with
        the same Idempotency-Key it does not say
      headers:
        Retry-After: { $ref: '#/components/headers/RetryAfter' }
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
          example:
            type: urn:trivet:problem:overloaded
            title: There is too much to do
            status: 503
            detail: There is too much to do, so this request was not done. Send it again after a while, or to another node.
            outcome: not-done
    Unknown:
      description: Nobody knows whether it was done. Send it again under the same id, and it takes effect once only
      headers:
        Trivet-Operation: { $ref: '#/components/headers/Operation' }
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/Problem' }
          example:
            type: urn:trivet:problem:outcome-unknown
            title: Nobody knows whether it happened
            status: 504
            detail: The write was begun, and whether it took effect is not known.
            outcome: unknown
            operation: 0190163d-8694-739b-aea5-966c26f8ad91
  schemas:
    Problem:
      description: RFC 9457
      type: object
      required: [type, title, status, detail]
      properties:
        type: { $ref: '#/components/schemas/ProblemType' }
        title: { type: string }
        status: { type: integer }
        detail: { type: string, description: What is wrong, and what to do }
        outcome:
          enum: [not-done, unknown]
          description: Of 5xx, whether anything may have been done by this request
        operation: { type: string, format: uuid }
        etag: { type: string, description: The present ETag of the key }
        version: { type: integer, description: The present version of the key; 0 when it is absent }
        confirm: { type: string, description: What to send as `confirm` to have it done }
        index: { type: integer, description: Which operation of a batch is malformed }
    ProblemType:
      description: Stable names; a program may rely on them
      enum:
        - urn:trivet:problem:malformed-request
        - urn:trivet:problem:malformed-key
        - urn:trivet:problem:malformed-parameter
        - urn:trivet:problem:unknown-parameter
        - urn:trivet:problem:malformed-header
        - urn:trivet:problem:malformed-content
        - urn:trivet:problem:unsupported-condition
        - urn:trivet:problem:malformed-operation-id
        - urn:trivet:problem:operation-id-too-old
        - urn:trivet:problem:operation-id-from-the-future
        - urn:trivet:problem:unauthenticated
        - urn:trivet:problem:foreign-host
        - urn:trivet:problem:foreign-origin
        - urn:trivet:problem:no-such-key
        - urn:trivet:problem:no-such-path
        - urn:trivet:problem:no-such-worker
        - urn:trivet:problem:method-not-allowed
        - urn:trivet:problem:content-too-slow
        - urn:trivet:problem:not-a-number
        - urn:trivet:problem:version-conflict
        - urn:trivet:problem:order-refused
        - urn:trivet:problem:not-confirmed
        - urn:trivet:problem:precondition-failed
        - urn:trivet:problem:content-too-large
        - urn:trivet:problem:uri-too-long
        - urn:trivet:problem:unsupported-content-encoding
        - urn:trivet:problem:unknown-expectation
        - urn:trivet:problem:operation-id-reused
        - urn:trivet:problem:headers-too-large
        - urn:trivet:problem:internal-error
        - urn:trivet:problem:overloaded
        - urn:trivet:problem:unavailable
        - urn:trivet:problem:outcome-unknown
    Etag:
      type: string
      description: As in the ETag field, quotes included
    Version:
      type: integer
      minimum: 1
    Next:
      type: string
      description: There is a next page; opaque, for `after`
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
      description: Text where it is UTF-8
      oneOf:
        - $ref: '#/components/schemas/Text'
        - $ref: '#/components/schemas/Base64'
    KeyPage:
      type: object
      required: [keys]
      properties:
        keys: { type: array, items: { $ref: '#/components/schemas/KeyItem' } }
        next: { $ref: '#/components/schemas/Next' }
    KeyItem:
      type: object
      required: [key, version, etag, size, type, modified_at]
      properties:
        key: { type: string }
        version: { $ref: '#/components/schemas/Version' }
        etag: { $ref: '#/components/schemas/Etag' }
        size: { type: integer, description: Of the value in bytes }
        type: { type: string }
        modified_at: { type: string, format: date-time }
        expires_at: { type: string, format: date-time }
        value: { $ref: '#/components/schemas/Value' }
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
        op: { enum: [get, put, delete] }
        key: { type: string, minLength: 1 }
        value: { $ref: '#/components/schemas/Value' }
        type: { type: string, description: 'Of a put; text/plain for text and application/octet-stream for base64 otherwise' }
        ttl: { type: string, description: Of a put }
        if_match: { type: string, description: As the field of that name; of a put or delete }
        if_none_match: { type: string, description: As the field of that name; of a put or delete }
        id: { type: string, format: uuid, description: As in Idempotency-Key; of a put or delete }
    BatchAnswer:
      type: object
      required: [results]
      properties:
        results:
          type: array
          items:
            type: object
            required: [status, key]
            properties:
              status: { type: integer, description: What a request by itself would have been answered }
              key: { type: string }
              operation: { type: string, format: uuid }
              replica: { type: string }
              etag: { $ref: '#/components/schemas/Etag' }
              version: { $ref: '#/components/schemas/Version' }
              type: { type: string }
              value: { $ref: '#/components/schemas/Value' }
              expires_at: { type: string, format: date-time }
              problem: { $ref: '#/components/schemas/Problem' }
    Accepted:
      type: object
      required: [map_version, progress]
      properties:
        map_version: { type: integer, description: Of the map that holds the order }
        progress: { $ref: '#/components/schemas/Progress' }
    Progress:
      description: How far the cluster is from what is planned for it, in partitions
      type: object
      required: [moving, waiting, under_replicated, unavailable, done_per_second]
      properties:
        moving: { type: integer, description: On their way to other workers }
        waiting: { type: integer, description: To be moved when it is their turn }
        under_replicated: { type: integer, description: With fewer copies on live workers than there should be }
        unavailable: { type: integer, description: Without a quorum of live workers }
        done_per_second: { type: number, description: How many were moved, over the last minute }
        seconds_left: { type: integer, description: Until all are moved; not there while nothing can be said }
    Recover:
      type: object
      required: [lost]
      additionalProperties: false
      properties:
        lost: { type: array, minItems: 1, maxItems: 1000, items: { type: string }, description: Names or numbers of workers }
        confirm: { type: string, description: The id of the cluster, as a sign that the cost is known }
    EnvelopePut:
      type: object
      required: [value]
      additionalProperties: false
      properties:
        key: { type: string, minLength: 1, description: Where the path has none }
        value: { description: 'Any JSON. A string is stored as text/plain, all else as application/json, as it was written' }
        version: { type: integer, minimum: 1, description: The version that this write is to become; 409 if it would not }
    Envelope:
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
        expires_at: { type: string, format: date-time }
    EnvelopeStored:
      type: object
      required: [key, value, version, etag, primary, replicas, synchronous, asynchronous]
      properties:
        key: { type: string }
        value: { description: The value }
        version: { $ref: '#/components/schemas/Version' }
        etag: { $ref: '#/components/schemas/Etag' }
        clock:
          description: Left out when the key was written again in the meantime
          $ref: '#/components/schemas/Clock'
        primary: { type: string, description: The worker that led the write }
        replicas: { type: array, items: { type: string } }
        synchronous: { type: array, items: { type: string }, description: Known to have it }
        asynchronous: { type: array, items: { type: string }, description: On their way to it }
    EnvelopeNodes:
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
              last_heartbeat_ms: { type: integer, description: Not there if it was never heard }
              keys: { type: integer }
              partitions_led: { type: integer }
              partitions: { type: integer }
    Clock:
      type: object
      description: How many writes each site has made
      additionalProperties: { type: integer }
    Status:
      enum: [UP, SUSPECT, DOWN]
    Counts:
      type: object
      required: [up, suspect, down]
      properties:
        up: { type: integer }
        suspect: { type: integer }
        down: { type: integer }
    Node:
      type: object
      required: [name, role, status, url, zone, version, map_version]
      properties:
        name: { type: string }
        role: { enum: [worker, controller] }
        status: { $ref: '#/components/schemas/Status' }
        heard_ms_ago: { type: integer, description: Not there if it was never heard }
        url: { type: string }
        zone: { type: string }
        version: { type: string, description: Of the software }
        map_version: { type: integer, description: Of the newest map that it has seen }
        number: { type: integer, description: 'Of a worker, as the map has it; so is all that follows' }
        keys: { type: integer }
        bytes: { type: integer }
        store: { type: string, description: How its database does; `well` when there is nothing to say }
        store_micros: { type: integer, description: How long a commit takes }
        leads: { type: integer, description: How many partitions it leads }
        verified: { type: integer, description: How many of those it has verified }
        behind: { type: integer, description: How many keys other members are known to miss }
        plan: { enum: [active, draining, removed] }
        replicas: { type: integer, description: How many partitions it is a member of }
        map_voter: { type: boolean, description: Whether it is one of those that keep the map }
        partitions: { type: array, items: { type: integer } }
        partitions_led: { type: array, items: { type: integer } }
    Cluster:
      type: object
      required: [cluster_id, map_version, replicas, partitions, partitions_led, partitions_moving, progress, workers, answered_by, nodes]
      properties:
        cluster_id: { type: string, format: uuid }
        map_version: { type: integer }
        replicas: { type: integer, description: How many workers each partition is to have }
        partitions: { type: integer }
        partitions_led: { type: integer, description: How many have a leader, as far as this node has heard }
        partitions_moving: { type: integer }
        progress: { $ref: '#/components/schemas/Progress' }
        unavailable_because: { type: string, description: 'Which partitions are not served, and for whom they wait' }
        workers: { $ref: '#/components/schemas/Counts' }
        answered_by: { type: string }
        kept_by: { type: string, description: The controller that keeps the map }
        recovered_in_map: { type: integer, description: 'The version of the map in which an operator gave up a lost quorum, if that was ever done' }
        nodes: { type: array, items: { $ref: '#/components/schemas/Node' } }
    Partitions:
      type: object
      required: [map_version, partitions]
      properties:
        map_version: { type: integer }
        partitions:
          type: array
          items:
            type: object
            required: [partition, epoch, voters, primary]
            properties:
              partition: { type: integer }
              epoch: { type: integer }
              voters: { type: array, items: { type: string } }
              next_voters: { type: array, items: { type: string }, description: Where it is going }
              primary: { type: string, description: Who is to lead it }
              leader: { type: string, description: Who says that it leads it }
        next: { $ref: '#/components/schemas/Next' }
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
