/** The keys, sessions and transactions of Consul's HTTP API. Rules such as S3 are in docs/internals/consul.md. */
package io.trivet.consul;
