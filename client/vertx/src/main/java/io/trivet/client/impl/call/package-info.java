/** Routing, retries and connections. Start reading at {@code CallDispatcher}. */
package io.trivet.client.impl.call;
