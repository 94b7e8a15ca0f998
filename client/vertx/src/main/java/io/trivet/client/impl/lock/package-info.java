/** Locks, elections and owned keys. Start reading at {@code LockManager}. */
package io.trivet.client.impl.lock;
