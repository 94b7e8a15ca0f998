/**
 * Delivers change notifications from partition leaders to watching clients.
 *
 * <p>On a worker, each lane's {@link WatchFeed} buffers the changes. On a gateway, {@link WatchHub} polls the feeds
 * and passes the changes to its watchers. Start with these two classes.
 */
package io.trivet.core.watch;
