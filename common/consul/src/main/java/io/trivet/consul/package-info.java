/** The keys, sessions and transactions of Consul's HTTP API. See docs/internals/consul.md. */
package io.trivet.consul;
