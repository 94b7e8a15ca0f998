/** Starts a node, and connects it with the HTTP API. Start with {@code GatewayServer}. */
package io.trivet.server;
