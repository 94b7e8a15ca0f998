/** Watches and views. Start reading at {@code WatchLoop}. */
package io.trivet.client.impl.watch;
