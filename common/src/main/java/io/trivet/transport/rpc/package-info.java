/**
 * Everything that processes say to one another: who is addressed how ({@link io.trivet.transport.message.EventBusAddresses}), what is asked and
 * answered ({@link io.trivet.transport.message.RpcRequest}, {@link io.trivet.transport.message.RpcResponse}), and how it travels
 * ({@link io.trivet.transport.rpc.RpcEndpoint}).
 */
package io.trivet.transport.rpc;
