/**
 * The server that workers and controllers have in common: a gateway, the HTTP API, and the RPC clients that connect
 * them to the cluster. Start with {@link io.trivet.server.GatewayServer}.
 */
package io.trivet.server;
