/**
 * Batched request-response messaging over the event bus. Start with {@code RpcEndpoint}. An outgoing message passes
 * through {@code BatchFlusher}, {@code RpcChannel}, {@code BatchWriter}, {@code SendQueue} and {@code RelayTransport}.
 */
package io.trivet.transport.rpc;
