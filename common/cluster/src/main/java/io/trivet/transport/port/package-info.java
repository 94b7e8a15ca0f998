/** Protects the ports of Hazelcast and of the event bus with TLS and with limits. */
package io.trivet.transport.port;
