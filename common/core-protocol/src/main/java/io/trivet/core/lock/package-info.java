/** The holders and waiters of a lock, and the rules by which a leader changes them. See docs/internals/locks.md. */
package io.trivet.core.lock;
