/** Clients of {@code CONSUL_PORT}, and the checks of what they have seen. */
package io.trivet.system.consul;
