/** Serves /v1/locks, and lets requests wait for their turn. See docs/internals/locks.md. */
package io.trivet.http.lock;
