/** HTTP itself: parsing, access control, limits, routing and responses. Start with {@code HttpExchange}. */
package io.trivet.http.server;
