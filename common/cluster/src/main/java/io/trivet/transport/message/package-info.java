/**
 * The messages that nodes exchange, with their addresses and encodings. Start with {@code RpcRequest} for the messages
 * and {@code RpcCodec} for their bytes.
 */
package io.trivet.transport.message;
